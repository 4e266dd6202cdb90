package io.kserf.healing.evidence;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.healing.evidence.Evidence.MemberState;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.util.Instants;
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
  private @Nullable String bootId;

  /** When the node was first seen, or came back; null if it has been Ready since. */
  private @Nullable Instant startingSince;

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

  void observeReadiness(Node node, Instant now) {
    if (ClusterNode.isReady(node)) {
      startingSince = null;
    } else if (ClusterNode.isUnheardOf(node) || !ClusterNode.bootId(node).equals(bootId)) {
      startingSince = now;
    }
    bootId = ClusterNode.bootId(node);
  }

  boolean isStarting(Instant now) {
    return Instants.isWithin(startingSince, Timings.BOOT_TIME, now);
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
