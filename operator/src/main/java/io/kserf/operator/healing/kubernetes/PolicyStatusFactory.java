package io.kserf.operator.healing.kubernetes;

import io.kserf.api.v1alpha1.Condition;
import io.kserf.api.v1alpha1.SerfHealingPolicy;
import io.kserf.api.v1alpha1.SerfHealingPolicyStatus;
import io.kserf.api.v1alpha1.SerfHealingPolicyStatus.NodeCounts;
import io.kserf.api.v1alpha1.SerfHealingPolicyStatus.PendingNode;
import io.kserf.api.v1alpha1.SerfHealingPolicyStatusBuilder;
import io.kserf.operator.Conditions;
import io.kserf.operator.Problem;
import io.kserf.operator.healing.ClusterSnapshot;
import io.kserf.operator.healing.Diagnosis.Kind;
import io.kserf.operator.healing.HealingDecision;
import io.kserf.operator.healing.HealingDecision.BlockedHealing;
import io.kserf.operator.healing.NodeHealthEvaluator.NodeHealth;
import io.kserf.operator.healing.NodeSnapshot;
import io.kserf.operator.healing.PolicySettings;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the status of a SerfHealingPolicy. Pure. */
final class PolicyStatusFactory {
  static final String HEALING_ALLOWED = "HealingAllowed";
  static final String STORM_ACTIVE = "StormActive";
  static final String STEPS_USABLE = "StepsUsable";
  static final String NODES_REPORTED = "NodesReported";

  private final SerfHealingPolicy policy;
  private final SerfHealingPolicyStatus previous;
  private final Instant now;

  PolicyStatusFactory(SerfHealingPolicy policy, SerfHealingPolicyStatus previous, Instant now) {
    this.policy = policy;
    this.previous = previous;
    this.now = now.truncatedTo(ChronoUnit.SECONDS);
  }

  /**
   * The status with the result of the steps' {@link PreflightCheck}.
   *
   * @param problems a line for each step that would fail
   */
  SerfHealingPolicyStatus withPreflightResult(List<String> problems) {
    var otherConditions =
        previous.conditions().stream().filter(condition -> !condition.type().equals(STEPS_USABLE));
    var usable =
        conditions()
            .set(
                STEPS_USABLE,
                problems.isEmpty(),
                problems.isEmpty() ? "PreflightPassed" : "PreflightFailed",
                problems.isEmpty()
                    ? "the preflight check of the steps found no problem"
                    : String.join("; ", problems))
            .list();
    return SerfHealingPolicyStatusBuilder.builder(previous)
        .conditions(Stream.concat(otherConditions, usable.stream()).toList())
        .build();
  }

  /** Nothing can be decided; healings that have begun stay as they are. */
  SerfHealingPolicyStatus notReady(Problem problem) {
    return new SerfHealingPolicyStatus(
        generation(),
        previous.nodes(),
        previous.active(),
        previous.pendingNodes(),
        previous.history(),
        previous.drainedNodes(),
        previous.notReadyNodes(),
        conditions()
            .setNotReady(problem)
            .setFalse(HEALING_ALLOWED, problem.reason(), problem.message())
            .setUnknown(STORM_ACTIVE, problem.reason(), problem.message())
            .keepPrevious(STEPS_USABLE)
            .keepPrevious(NODES_REPORTED)
            .list());
  }

  /**
   * The status after a decision.
   *
   * @param refusals why pods or conditions of nodes could not be written, a line each
   */
  SerfHealingPolicyStatus decided(
      ClusterSnapshot snapshot,
      PolicySettings settings,
      HealingDecision decision,
      List<String> refusals) {
    var counts =
        new NodeCounts(
            snapshot.nodes().size(),
            (int) snapshot.nodes().stream().filter(NodeSnapshot::hasFailed).count(),
            decision.unhealthyCount(),
            settings.maxUnhealthy(),
            decision.healings().size());
    var longestLimit =
        Stream.of(
                Duration.ofMinutes(1),
                settings.cooldown(),
                settings.agentRestartDelay().orElse(Duration.ZERO))
            .max(Comparator.naturalOrder())
            .orElseThrow();
    return new SerfHealingPolicyStatus(
        generation(),
        counts,
        HealingStatusMapper.active(previous, policy.getSpec().steps(), decision.healings()),
        pendingNodes(decision),
        HealingStatusMapper.history(
            previous,
            decision.completed(),
            past -> past.completionTime().plus(longestLimit).isAfter(now)),
        previous.drainedNodes(),
        previous.notReadyNodes(),
        conditionsOf(settings, decision, counts, refusals));
  }

  private List<Condition> conditionsOf(
      PolicySettings settings, HealingDecision decision, NodeCounts counts, List<String> refusals) {
    var summary =
        "%d of %d nodes are unhealthy, and at most %d may be"
            .formatted(counts.unhealthy(), counts.selected(), counts.limit());
    var conditions =
        conditions().setReady("Active", "%d nodes are watched".formatted(counts.selected()));
    var insufficientData =
        decision.findings().stream()
            .filter(health -> health.is(Kind.INSUFFICIENT_DATA))
            .findFirst();
    if (decision.storm()) {
      conditions.setFalse(HEALING_ALLOWED, "Storm", summary + ": nothing is done until fewer are");
    } else if (settings.paused()) {
      conditions.setFalse(
          HEALING_ALLOWED,
          "Paused",
          "annotation %s of this policy is true".formatted(PolicySettingsMapper.PAUSED_ANNOTATION));
    } else if (insufficientData.isPresent()) {
      conditions.setFalse(
          HEALING_ALLOWED, "InsufficientData", insufficientData.get().diagnosis().reason());
    } else {
      conditions.setTrue(HEALING_ALLOWED, "WithinLimits", summary);
    }
    return conditions
        .set(
            STORM_ACTIVE,
            decision.storm(),
            decision.storm() ? "TooManyUnhealthy" : "WithinLimits",
            summary)
        .keepPrevious(STEPS_USABLE)
        .set(
            NODES_REPORTED,
            refusals.isEmpty(),
            refusals.isEmpty() ? "AsExpected" : "WriteFailed",
            refusals.isEmpty()
                ? "pods and conditions of nodes could be written"
                : String.join("; ", refusals))
        .list();
  }

  /** A node that is listed already keeps its entry: a changed age alone is no reason to write. */
  private List<PendingNode> pendingNodes(HealingDecision decision) {
    return decision.findings().stream()
        .filter(health -> health.node().hasFailed())
        .filter(health -> !isBeingHealed(health, decision))
        .sorted(Comparator.comparing(NodeHealth::name))
        .limit(SerfHealingPolicyStatus.MAX_PENDING_NODES)
        .map(health -> pendingNode(health, blockerOf(health.name(), decision)))
        .toList();
  }

  /** Whether its healing goes on, or has done all that it can. */
  private static boolean isBeingHealed(NodeHealth health, HealingDecision decision) {
    boolean isWaiting =
        !health.is(Kind.NODE_DOWN) || blockerOf(health.name(), decision).isPresent();
    return decision.healings().stream()
        .filter(healing -> healing.node().equals(health.name()))
        .anyMatch(healing -> !(healing.isUnfinished() && isWaiting));
  }

  private static Optional<BlockedHealing> blockerOf(String node, HealingDecision decision) {
    return decision.blocked().stream().filter(blocked -> blocked.node().equals(node)).findFirst();
  }

  private PendingNode pendingNode(NodeHealth health, Optional<BlockedHealing> blocker) {
    var diagnosis = camelCase(health.diagnosis().kind());
    @Nullable String blockedBy = blocker.map(pending -> camelCase(pending.rule())).orElse(null);
    return previous.pendingNodes().stream()
        .filter(pending -> pending.node().equals(health.name()))
        .filter(pending -> pending.diagnosis().equals(diagnosis))
        .filter(
            pending ->
                Optional.ofNullable(pending.blockedBy()).equals(Optional.ofNullable(blockedBy)))
        .findFirst()
        .orElseGet(
            () ->
                new PendingNode(
                    health.name(),
                    diagnosis,
                    blockedBy,
                    blocker.map(BlockedHealing::message).orElse(health.diagnosis().reason()),
                    now));
  }

  /** As Kubernetes writes such words: {@code NODE_DOWN} is NodeDown. */
  static String camelCase(Enum<?> value) {
    return Arrays.stream(value.name().split("_"))
        .map(part -> part.charAt(0) + part.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }

  private @Nullable Long generation() {
    return policy.getMetadata().getGeneration();
  }

  private Conditions conditions() {
    return new Conditions(previous.conditions(), generation(), now);
  }
}
