package io.kserf.healing.permission;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.healing.evidence.Evidence;
import io.kserf.healing.evidence.Timings;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Durations;
import io.kserf.operator.common.util.Instants;
import io.kserf.operator.common.util.Listing;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of {@link Permissions#permit} that decides whether a machine may be turned off. It is
 * asked immediately before every request to do so.
 *
 * @param byPolicy what the policy's mode, pauses and limits say
 */
record FenceGate(FenceState state, Permission byPolicy, Leadership leadership, Instant now) {
  /** More fences of one node than this within a day would be a reboot loop. */
  private static final int MAX_PER_DAY = 2;

  /** Returns the first condition that does not hold. */
  Permission check() {
    if (state.hasRenewed()) {
      return new Held(HoldReason.NOT_DOWN, "the node has just renewed its Lease");
    }
    if (state.hasDeviceReturned()) {
      return new Held(
          HoldReason.MAY_BE_BACK,
          "a device that was silent or off reports the machine as on, so the delay has started again");
    }
    if (state.verdict().isEmpty()) {
      return new Held(
          HoldReason.OUTDATED_EVIDENCE, "the policy has no recent diagnosis: see its conditions");
    }
    var verdict = state.verdict().get();
    var health = verdict.node();
    if (health.diagnosis() != Diagnosis.NODE_DOWN) {
      return new Held(HoldReason.NOT_DOWN, "the node may be alive: " + health.finding().evidence());
    }
    if (block() instanceof Held held) {
      return held;
    }
    var after = Durations.parse(state.fence().getSpec().after());
    if (!health.wasConfirmedAfter(verdict.waitingSince(), after)
        || !Instants.isOlder(state.delayStart(), after, now)) {
      return new Held(
          HoldReason.DELAY, "the node has not been down for %d s yet".formatted(after.toSeconds()));
    }
    // A shutdown taint can make the node count as down while its machine is starting again.
    var rebootTimeout = verdict.policy().getSpec().evidence().rebootTimeout();
    if (health.member() == Evidence.MemberState.ABSENT
        && !health.isAwayFor(Durations.parse(rebootTimeout), now)) {
      return new Held(
          HoldReason.MAY_BE_BACK,
          "the machine has shut down, and has %s to come back".formatted(rebootTimeout));
    }
    if (isControlPlane() && !state.quorum().isKept()) {
      return lackOfQuorum(HoldReason.QUORUM);
    }
    if (!health.finding().isLeaseOverdue()) {
      return new Held(HoldReason.LEASE_NOT_OVERDUE, "the node's Lease is not overdue yet");
    }
    boolean needsProbe =
        verdict.policy().getSpec().evidence().probePort() != 0
            && !state.fence().getSpec().fence().methods().isEmpty();
    if (needsProbe && !health.isProbed()) {
      return new Held(HoldReason.MAY_BE_BACK, "no agent can probe the machine, so it may be back");
    }
    return health.isDown(now) && leadership.isExclusive()
        ? Permission.ALLOWED
        : Permissions.OUTDATED;
  }

  /** Returns the first rule that forbids the fence and restarts the delay when it ends. */
  Permission block() {
    if (state.verdict().isEmpty() || byPolicy instanceof Held) {
      return byPolicy;
    }
    var node = state.node();
    if (NodeExemption.isPaused(node) || NodeExemption.isCordonedByOthers(node)) {
      return new Held(
          HoldReason.CORDONED,
          "a user or another tool has cordoned or paused the node, so its power is not switched");
    }
    if (isControlPlane() && !state.fence().getSpec().fence().allowControlPlane()) {
      return new Held(
          HoldReason.NEEDS_USER,
          "a control plane node is turned off only with fence.allowControlPlane");
    }
    if (state.quorumLossTime() != null
        && Instants.isOlder(state.quorumLossTime(), Timings.BRIEF_QUORUM_LOSS, now)) {
      return lackOfQuorum(HoldReason.NEEDS_USER);
    }
    if (leadership.node().equals(Optional.of(ResourceNames.nameOf(node)))) {
      return new Held(
          HoldReason.NEEDS_USER,
          "the leading operator runs on this node, and could not turn it on again");
    }
    if (state.fence().statusOrEmpty().phase() != Phase.REQUESTED) {
      return Permission.ALLOWED; // The limits have admitted this fence.
    }
    if (others().filter(this::hasTurnedOffThisNodeToday).count() >= MAX_PER_DAY) {
      return new Held(
          HoldReason.NEEDS_USER,
          "the machine was turned off %d times within a day, so it needs a repair"
              .formatted(MAX_PER_DAY));
    }
    var fenced = others().filter(this::countsAsFenced).map(ResourceNames::nameOf).sorted().toList();
    return fenced.size() < maxFenced()
        ? Permission.ALLOWED
        : new Held(
            HoldReason.FENCE_LIMIT,
            "limits.maxFenced is %d, and these SerfFences have not finished: %s"
                .formatted(maxFenced(), Listing.ofFirst(3, fenced, ", ")));
  }

  /**
   * Other fences may be about to take the last places below the limit. Each fence adds its
   * finalizer before it lists the others, so at least one of two sees the other.
   */
  Permission contention() {
    long taken = others().filter(other -> countsAsFenced(other) || isStarting(other)).count();
    return state.verdict().isPresent() && taken < maxFenced()
        ? Permission.ALLOWED
        : new Held(HoldReason.FENCE_LIMIT, "another fence is starting");
  }

  private int maxFenced() {
    return state.verdict().orElseThrow().policy().getSpec().limits().maxFenced();
  }

  private boolean isControlPlane() {
    return ClusterNode.isControlPlane(state.node());
  }

  private Stream<SerfFence> others() {
    return state.fences().stream()
        .filter(other -> !ResourceNames.nameOf(other).equals(ResourceNames.nameOf(state.fence())));
  }

  private boolean hasTurnedOffThisNodeToday(SerfFence other) {
    return other.getSpec().node().equals(state.fence().getSpec().node())
        && other.statusOrEmpty().turnedOff()
        && Instants.ageOf(other.getSpec().startTime(), now).toDays() == 0;
  }

  private boolean countsAsFenced(SerfFence other) {
    var status = other.statusOrEmpty();
    boolean isOver =
        status.phase() == Phase.DONE
            || other.isTakenOver()
            || (status.phase() == Phase.ON
                && Instants.isOlder(status.phaseTime(), Timings.BOOT_TIME, now));
    return (status.turnedOff() || status.phase() == Phase.TURNING_OFF) && !isOver;
  }

  private static boolean isStarting(SerfFence other) {
    return other.statusOrEmpty().phase() == Phase.REQUESTED
        && other.hasFinalizer(SerfFence.FINALIZER)
        && !other.isTakenOver();
  }

  private Held lackOfQuorum(HoldReason reason) {
    var quorum = state.quorum();
    var message =
        "etcd might lose its quorum, because only %d of %d control plane nodes have a ready API server without this node"
            .formatted(quorum.readyOthers(), quorum.members());
    return new Held(
        reason,
        quorum.failures().isEmpty() ? message : message + ": " + quorum.failures().getFirst());
  }
}
