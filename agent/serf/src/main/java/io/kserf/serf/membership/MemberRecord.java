package io.kserf.serf.membership;

import io.kserf.serf.FailureCause;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.serf.membership.TagDecoder.DecodedTags;
import io.kserf.swim.table.Identity;

/**
 * What this instance stores about a member at one moment: its public data, and the times that later
 * intents and the reaper are compared with.
 *
 * @param statusTime Lamport time of the newest intent that was applied; older ones are ignored
 * @param goneAtNanos when it failed or left; meaningful in these two states only
 * @param failureCause of its last failure
 * @param isUnreachable as membership has reported; false once the member is gone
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

  /** It has failed or left just now. */
  MemberRecord gone(MemberStatus newStatus, long nowNanos, FailureCause cause) {
    return new MemberRecord(identity, newStatus, statusTime, nowNanos, cause, false);
  }
}
