package io.kserf.healing.evidence;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.GrayFailures.UnhealthyCondition;
import io.kserf.healing.evidence.Evidence.MemberState;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.util.Instants;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * When one operator has last observed each signal of one Node. A time is null until that has
 * happened. Not thread-safe.
 */
final class NodeHistory {
  private static final UnhealthyCondition NOT_READY =
      new UnhealthyCondition("Ready", Condition.Status.FALSE);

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

  /** When the node last joined or came back. */
  private @Nullable Instant startedAt;

  /** The types of the conditions that have shown no fault at some time since then. */
  private final Set<String> cleared = new HashSet<>();

  /** The types of the conditions that may still have their values from before the start. */
  private final Set<String> inherited = new HashSet<>();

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

  /**
   * Records the Node's conditions, and returns the types of those whose fault belongs to its start.
   * A node is not Ready at first, and a monitor may report a fault until a driver has been
   * installed.
   */
  Set<String> observeStartup(Node node, List<UnhealthyCondition> named, Instant now) {
    var lastBootId = bootId;
    bootId = ClusterNode.bootId(node);
    if (lastBootId == null) {
      startedAt =
          ClusterNode.isReady(node)
              ? Instant.parse(node.getMetadata().getCreationTimestamp())
              : now;
    } else if (!bootId.equals(lastBootId) || ClusterNode.isUnheardOf(node)) {
      startedAt = now;
      cleared.clear();
      named.forEach(condition -> inherited.add(condition.type()));
    }
    if (!Instants.isWithin(startedAt, Timings.BOOT_TIME, now)) {
      return Set.of();
    }
    var initial = new HashSet<String>();
    for (var unhealthy : Stream.concat(Stream.of(NOT_READY), named.stream()).toList()) {
      var condition = ReportedCondition.of(node, unhealthy.type());
      if (condition.matches(unhealthy)) {
        initial.add(unhealthy.type());
        inherited.remove(unhealthy.type());
      } else if (!inherited.contains(unhealthy.type())
          && !condition.isAbsent()
          && !condition.status().equals("Unknown")) {
        cleared.add(unhealthy.type());
      }
    }
    initial.removeAll(cleared);
    return initial;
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
