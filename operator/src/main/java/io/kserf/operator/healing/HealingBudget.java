package io.kserf.operator.healing;

import io.kserf.api.v1alpha1.healing.BlockedBy;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingLimits;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.conditions.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The limits of a policy: which healings may start and continue. Pure. A node counts as unhealthy
 * from the moment that it is unreachable until its healing is over. So a zone that fails one node
 * after another is seen as a storm before the first step, and a node that is back but not yet
 * stable does not let the next healing start. Degraded nodes never hold up the healing of a node
 * that is down.
 */
final class HealingBudget {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final int MAX_DEGRADED_PER_HOUR = 3;

  private final SerfHealingPolicy policy;
  private final HealingLimits limits;
  private final int selected;
  private final Instant now;
  private final List<SerfHealing> healings;
  private final Map<String, Integer> unhealthyByZone = new HashMap<>();
  private final int unhealthy;
  private final int degraded;

  /**
   * Why the healing of a node does not start or continue.
   *
   * @param message with the numbers, in one line
   */
  record Blocker(BlockedBy rule, String message) {
    static final Blocker OBSERVING =
        new Blocker(BlockedBy.OBSERVING, "the policy is now in Observe mode");

    /** Whether this step has to wait. A SerfFence applies the cooldown itself. */
    boolean holds(HealingStep step) {
      return rule != BlockedBy.COOLDOWN || hasCooldown(step);
    }
  }

  /**
   * @param selected the number of nodes that the policy selects
   * @param nodes includes all nodes that are unhealthy or are being healed
   * @param healings the healings of all policies, including finished ones
   */
  HealingBudget(
      SerfHealingPolicy policy,
      int selected,
      List<NodeHealth> nodes,
      List<SerfHealing> healings,
      Instant now) {
    this.policy = policy;
    this.limits = policy.getSpec().limits();
    this.selected = selected;
    this.now = now;
    this.healings = new ArrayList<>(healings);
    var beingHealed =
        own()
            .filter(HealingBudget::isActiveForDownNode)
            .map(healing -> healing.getSpec().node().uid())
            .collect(Collectors.toSet());
    nodes.stream()
        .filter(node -> node.mayBeDown() || beingHealed.contains(node.uid()))
        .forEach(node -> unhealthyByZone.merge(node.zone(), 1, Integer::sum));
    unhealthy = unhealthyByZone.values().stream().mapToInt(Integer::intValue).sum();
    degraded =
        (int)
            nodes.stream()
                .filter(
                    node ->
                        node.isUnhealthy()
                            && !node.mayBeDown()
                            && !beingHealed.contains(node.uid()))
                .count();
  }

  private static boolean isActiveForDownNode(SerfHealing healing) {
    return HealingPlanner.isActive(healing) && healing.getSpec().diagnosis() == Diagnosis.NODE_DOWN;
  }

  private Stream<SerfHealing> own() {
    return healings.stream().filter(healing -> HealingPlanner.belongsTo(healing, policy));
  }

  int unhealthy() {
    return unhealthy + degraded;
  }

  /** A percentage is rounded up, so that one node of a small cluster may be healed. */
  int maxUnhealthy() {
    var text = limits.maxUnhealthy().getStrVal();
    return text == null
        ? limits.maxUnhealthy().getIntVal()
        : Math.max(1, Math.ceilDiv(selected * Integer.parseInt(text.replace("%", "")), 100));
  }

  /**
   * Whether more nodes are unhealthy than the limit allows. In that case a user must decide what to
   * do.
   */
  boolean isStorm() {
    return unhealthy > maxUnhealthy();
  }

  String summary() {
    return "%d of %d nodes are unhealthy, and the limit is %d"
        .formatted(unhealthy(), selected, maxUnhealthy());
  }

  /** Counts a healing that starts now. */
  void add(SerfHealing healing) {
    healings.add(healing);
  }

  /**
   * Returns the rule that may hold the next step of a node's healing, if any.
   *
   * @param cooldownStart when the node's last healing that {@link #startsCooldown} ended
   */
  Optional<Blocker> stepBlocker(NodeHealth node, Optional<Instant> cooldownStart) {
    var cooldown = Durations.parse(limits.cooldown());
    return nodeBlocker(node).or(() -> cooldownStart.flatMap(at -> cooldown(at.plus(cooldown))));
  }

  /** Returns the rule that holds all steps of this node, if any. */
  private Optional<Blocker> nodeBlocker(NodeHealth node) {
    if (policy.getSpec().suspend()) {
      return blocker(BlockedBy.PAUSED, "paused by spec.suspend of the policy");
    }
    if (NodeExemption.isPaused(node.node())) {
      return blocker(
          BlockedBy.PAUSED, "paused by the annotation " + NodeExemption.PAUSED_ANNOTATION);
    }
    var exemption =
        NodeExemption.of(node.node(), Duration.between(node.awaySince().orElse(now), now));
    if (exemption.isPresent()) {
      return blocker(BlockedBy.EXEMPT, exemption.get());
    }
    if (isStorm() || (node.diagnosis() == Diagnosis.DEGRADED && unhealthy() > maxUnhealthy())) {
      return blocker(BlockedBy.STORM, summary());
    }
    int inZone = unhealthyByZone.getOrDefault(node.zone(), 0);
    return limits.maxUnhealthyPerZone() != null && inZone > limits.maxUnhealthyPerZone()
        ? blocker(
            BlockedBy.ZONE_LIMIT,
            "%d nodes of zone '%s' are unhealthy, and the limit is %d"
                .formatted(inZone, node.zone(), limits.maxUnhealthyPerZone()))
        : Optional.empty();
  }

  /** Returns the rule that prevents the start of a healing, if any. */
  Optional<Blocker> startBlocker(NodeHealth node) {
    return nodeBlocker(node)
        .or(
            () ->
                node.isControlPlane()
                    ? controlPlaneBlocker(node.name(), policy.getSpec().mode(), healings.stream())
                    : Optional.empty())
        .or(() -> node.diagnosis() == Diagnosis.DEGRADED ? degradedLimit(node) : Optional.empty())
        .or(this::startRate);
  }

  /**
   * A pod can cause a gray failure, for example by filling the conntrack table, and would take it
   * from node to node. This limit applies across all policies.
   */
  private Optional<Blocker> degradedLimit(NodeHealth node) {
    var others =
        healings.stream()
            .filter(
                it ->
                    it.getSpec().diagnosis() == Diagnosis.DEGRADED
                        && it.getSpec().mode() == policy.getSpec().mode())
            .toList();
    long recent =
        others.stream()
            .filter(it -> it.getSpec().startTime().isAfter(now.minus(Duration.ofHours(1))))
            .count();
    if (recent >= MAX_DEGRADED_PER_HOUR) {
      return blocker(
          BlockedBy.DEGRADED_LIMIT,
          "%d healings of degraded nodes started within the last hour, which is the limit"
              .formatted(recent));
    }
    return others.stream()
        .filter(it -> HealingPlanner.isActive(it) && !it.getSpec().node().uid().equals(node.uid()))
        .findFirst()
        .flatMap(
            other ->
                blocker(
                    BlockedBy.DEGRADED_LIMIT,
                    "degraded nodes are healed one at a time, and SerfHealing %s has not finished"
                        .formatted(ResourceNames.nameOf(other))));
  }

  /**
   * Control plane nodes are healed one at a time, across all policies. Two policies may heal the
   * same node.
   */
  static Optional<Blocker> controlPlaneBlocker(
      String node, SerfHealingPolicySpec.Mode mode, Stream<SerfHealing> healings) {
    return healings
        .filter(HealingBudget::isActiveForDownNode)
        .filter(
            other ->
                other.getSpec().controlPlane()
                    && other.getSpec().mode() == mode
                    && !other.getSpec().node().name().equals(node))
        .findFirst()
        .flatMap(
            other ->
                blocker(
                    BlockedBy.CONTROL_PLANE,
                    "control plane nodes are healed one at a time, and SerfHealing %s has not finished"
                        .formatted(ResourceNames.nameOf(other))));
  }

  private Optional<Blocker> startRate() {
    long started =
        own().filter(healing -> healing.getSpec().startTime().isAfter(now.minus(MINUTE))).count();
    return started < limits.maxStartsPerMinute()
        ? Optional.empty()
        : blocker(
            BlockedBy.START_RATE,
            "%d healings started within the last minute, and the limit is %d"
                .formatted(started, limits.maxStartsPerMinute()));
  }

  /**
   * The cooldown applies, and delays start again after a block, for steps that cannot be undone and
   * for hooks that the user has declared harmful by giving them a delay.
   */
  static boolean isHarmful(HealingStep step) {
    return step.isIrreversible()
        || (step.after() != null && (step.job() != null || step.webhook() != null));
  }

  /**
   * Whether a finished healing starts its node's cooldown. A brief outage does not, because failing
   * hardware often stumbles before it dies. Neither does a fence, which has its own limits.
   */
  static boolean startsCooldown(SerfHealing healing) {
    var status = HealingPlanner.statusOf(healing);
    var steps = healing.getSpec().steps();
    return status.outcome() != HealingOutcome.RECOVERED
        || IntStream.range(0, status.steps().size())
            .anyMatch(i -> hasCooldown(steps.get(i)) && status.steps().get(i).startTime() != null);
  }

  private static boolean hasCooldown(HealingStep step) {
    return isHarmful(step) && step.fence() == null;
  }

  private Optional<Blocker> cooldown(Instant end) {
    return end.isAfter(now)
        ? blocker(
            BlockedBy.COOLDOWN,
            "the node was healed recently, so steps that cannot be undone wait until %s"
                .formatted(end.truncatedTo(ChronoUnit.SECONDS)))
        : Optional.empty();
  }

  private static Optional<Blocker> blocker(BlockedBy rule, String message) {
    return Optional.of(new Blocker(rule, message));
  }
}
