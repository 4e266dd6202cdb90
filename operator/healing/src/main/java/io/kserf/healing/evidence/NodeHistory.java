package io.kserf.healing.evidence;

import io.kserf.healing.evidence.Evidence.MemberState;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * When one operator has last observed each signal of one Node. A time is null until that has
 * happened. Not thread-safe.
 */
final class NodeHistory {
  final String uid;
  final Instant firstSeen;

  /** True while the member is that of an earlier Node of the same name. */
  boolean ignoresMember;

  MemberState member = MemberState.ABSENT;
  Instant memberSince;
  @Nullable Instant confirmedAt;
  @Nullable Instant lastAgentAnswer;
  @Nullable Instant lastPortSilence;
  @Nullable Instant lastKubeletCheck;

  /** When the kubelet accepted a connection without answering; null if it has answered since. */
  @Nullable Instant lastKubeletHang;

  private @Nullable Instant gapEnd;

  NodeHistory(String uid, Instant now, boolean isNewNode) {
    this.uid = uid;
    firstSeen = now;
    memberSince = now;
    ignoresMember = isNewNode;
  }

  /** Records the state that most agents report, and returns whether it is a new loss. */
  boolean observeMember(MemberState state, Instant now) {
    ignoresMember &= state != MemberState.ALIVE;
    if (ignoresMember || state == member) {
      return false;
    }
    member = state;
    memberSince = now;
    return state.isLost();
  }

  /** Records that all evidence was current at this time. */
  void confirm(Instant at) {
    if (confirmedAt == null || at.isAfter(confirmedAt.plus(Timings.MAX_GAP))) {
      gapEnd = at;
    }
    if (confirmedAt == null || at.isAfter(confirmedAt)) {
      confirmedAt = at;
    }
  }

  /** Returns the end of the last gap in the observation, once. */
  Optional<Instant> takeGapEnd() {
    var end = Optional.ofNullable(gapEnd);
    gapEnd = null;
    return end;
  }
}
