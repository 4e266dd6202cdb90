package io.kserf.serf.membership;

import io.kserf.serf.FailureCause;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.serf.membership.TagDecoder.DecodedTags;
import io.kserf.swim.membership.JoinTarget;
import io.kserf.swim.table.Identity;

/**
 * An immutable entry of the member table: the member's public data, and the times that intents and
 * the reaper need.
 *
 * @param statusTime the Lamport time of the newest applied intent. Older intents are ignored
 * @param goneAtNanos when the member failed or left; meaningless in any other status
 * @param failureCause the cause of the last failure
 * @param isUnreachable as reported by the SWIM layer; false once the member has failed or left
 */
public record MemberRecord(
    Identity identity,
    MemberStatus status,
    long statusTime,
    long goneAtNanos,
    FailureCause failureCause,
    boolean isUnreachable) {

  String name() {
    return identity.name();
  }

  JoinTarget joinTarget() {
    return new JoinTarget(name(), identity.address());
  }

  public SerfMember member() {
    DecodedTags decodedTags = DecodedTags.of(identity);
    return new SerfMember(
        identity.name(),
        identity.address(),
        decodedTags.tags(),
        status,
        status == MemberStatus.FAILED ? failureCause : FailureCause.UNKNOWN,
        decodedTags.versions(),
        isUnreachable && status == MemberStatus.ALIVE);
  }

  MemberRecord with(Identity newIdentity) {
    return new MemberRecord(
        newIdentity, status, statusTime, goneAtNanos, failureCause, isUnreachable);
  }

  MemberRecord with(MemberStatus newStatus) {
    return new MemberRecord(
        identity, newStatus, statusTime, goneAtNanos, failureCause, isUnreachable);
  }

  MemberRecord withStatusTime(long lamportTime) {
    return new MemberRecord(
        identity, status, lamportTime, goneAtNanos, failureCause, isUnreachable);
  }

  MemberRecord withUnreachable(boolean unreachable) {
    return new MemberRecord(identity, status, statusTime, goneAtNanos, failureCause, unreachable);
  }

  /** Returns the record of this member after it has failed or left. */
  MemberRecord gone(MemberStatus newStatus, long nowNanos, FailureCause cause) {
    return new MemberRecord(identity, newStatus, statusTime, nowNanos, cause, false);
  }
}
