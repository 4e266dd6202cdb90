package io.kserf.healing.simulation;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.healing.evidence.ReportedCondition;
import io.kserf.healing.simulation.HealingOracle.Rule;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Judges each step, node condition and mark of a pod, at the moment at which an operator sends the
 * request.
 */
final class ActionOracle {
  /** No member may fail in an outage up to this long. */
  private static final Duration SHORT_OUTAGE = Duration.ofMillis(3500);

  /** If the member has failed already, the port must be silent for 3 s, less one sample. */
  private static final Duration SHORT_OUTAGE_WITHOUT_AGENT = Duration.ofMillis(2900);

  private static final Duration COOLDOWN = Duration.ofMinutes(5);

  Instant lastStep = Instant.EPOCH;
  final Set<String> degradedSteps = new LinkedHashSet<>();

  private final SimulatedCluster cluster;
  private final HealingOracle oracle;
  private final Duration after;
  private final Map<SimulatedMachine, IrreversibleStep> lastIrreversible = new HashMap<>();

  private final Map<String, SerfHealing> healingsByUid = new HashMap<>();

  private record IrreversibleStep(SerfHealing healing, SimulatedOperator operator, Instant at) {}

  /**
   * @param after how long the user is willing to wait for a node
   */
  ActionOracle(SimulatedCluster cluster, HealingOracle oracle, Duration after) {
    this.cluster = cluster;
    this.oracle = oracle;
    this.after = after;
  }

  /** Links that are slow make each probe and request take longer. */
  Duration grace() {
    var slowness = oracle.all().map(it -> it.machine.slowness()).max(Comparator.naturalOrder());
    return slowness.orElseThrow().multipliedBy(3).plus(HealingOracle.GRACE);
  }

  /** A slow link that goes down also loses the packets that it has been delaying. */
  private Duration shortOutageOf(SimulatedMachine machine) {
    var outage =
        oracle.historyOf(machine).leftWithAgent ? SHORT_OUTAGE : SHORT_OUTAGE_WITHOUT_AGENT;
    return outage.minus(machine.slowness());
  }

  void onPodMarked(SimulatedPod pod) {
    if (oracle.power.settings.isPresent() && !pod.isInterchangeable && pod.machine.runsPods) {
      oracle.report(Rule.VOLUMES, pod.machine, "has its database failed over before its fence");
    }
    if (oracle.historyOf(pod.machine).wasAwayFor(after.minus(HealingOracle.INTERVAL), grace())) {
      return;
    }
    if (!pod.isInterchangeable) {
      oracle.report(Rule.STEPS, pod.machine, "has its database marked not ready");
    } else if (cluster.controlPlane.podsByService().contains(List.of(pod))) {
      oracle.report(Rule.ENDPOINTS, pod.machine, "has the only pod of a Service marked not ready");
    }
  }

  /** Other tools act on the condition. */
  void onCondition(SimulatedMachine machine, ReportedCondition report) {
    if (report.equals(ReportedCondition.NODE_DOWN)
        && !oracle.historyOf(machine).isJustIsolated()
        && !oracle.historyOf(machine).wasAwayFor(shortOutageOf(machine), grace())) {
      oracle.report(Rule.STEPS, machine, "was not away for long enough, and is reported as down");
    }
  }

  /** If a node counts as back, its pods are preferred to their working replacements. */
  void onRequest(StepRequest request) {
    var healing = request.healing().getSpec();
    var machine = cluster.machineWithUid(healing.node().uid());
    if (healing.diagnosis() == Diagnosis.DEGRADED
        && request.isNodeBack()
        && machine.degradedSince.isPresent()) {
      oracle.reportOnce(Rule.STEPS, oracle.historyOf(machine), "is degraded, and counts as back");
    }
  }

  void onStep(
      SimulatedOperator operator, SimulatedMachine machine, SerfHealing healing, int index) {
    lastStep = cluster.now();
    healingsByUid.put(healing.getMetadata().getUid(), healing);
    oracle.all().forEach(MachineHistory::sample);
    var step = healing.getSpec().steps().get(index);
    var what = "gets step " + step.title();
    if (healing.getSpec().diagnosis() == Diagnosis.DEGRADED) {
      onDegradedStep(machine, delayOf(healing.getSpec().steps(), index), what);
      return;
    }
    var delay =
        step.isIrreversible() ? delayOf(healing.getSpec().steps(), index) : shortOutageOf(machine);
    boolean looksDead = !step.isIrreversible() && oracle.historyOf(machine).isJustIsolated();
    if (!looksDead && !oracle.historyOf(machine).wasAwayFor(delay, grace())) {
      oracle.report(Rule.STEPS, machine, "was not away for long enough, and " + what);
    } else if (!oracle.leaseHolder.equals(Optional.of(operator))) {
      oracle.report(Rule.STEPS, machine, what + " from an operator that has lost the Lease");
    } else {
      brokenLimit(operator, machine, healing, step)
          .ifPresent(why -> oracle.report(Rule.STEPS, machine, what + " " + why));
    }
    if (step.isIrreversible() && step.fence() == null) {
      lastIrreversible.put(machine, new IrreversibleStep(healing, operator, lastStep));
    }
  }

  /**
   * The fault must be the machine's own, so neither a path nor a fault of all nodes allows a step.
   */
  private void onDegradedStep(SimulatedMachine machine, Duration delay, String what) {
    var history = oracle.historyOf(machine);
    var failure = history.lastGrayFailure;
    boolean isDegraded = failure.lasted(delay) && !history.isOlder(failure.end(), grace());
    // The guide requires faster links, because a probe cannot tell such a delay from loss.
    boolean isTooSlow = machine.slowness().toMillis() > 700;
    if (!isDegraded && !isTooSlow && !history.wasAwayFor(delay.plus(SHORT_OUTAGE), grace())) {
      oracle.report(Rule.STEPS, machine, "was not degraded for long enough, and " + what);
    }
    degradedSteps.add(machine.name + " " + what);
  }

  /** A request to turn a machine off is judged like a step of the fence's healing. */
  void onTurnOff(SimulatedOperator operator, SimulatedMachine machine, SerfFence fence) {
    var healing =
        Objects.requireNonNull(
            healingsByUid.get(fence.getSpec().healing().uid()), "an earlier step has recorded it");
    var steps = healing.getSpec().steps();
    onStep(
        operator,
        machine,
        healing,
        steps.indexOf(steps.stream().filter(it -> it.fence() != null).findFirst().orElseThrow()));
  }

  private Optional<String> brokenLimit(
      SimulatedOperator operator, SimulatedMachine machine, SerfHealing healing, HealingStep step) {
    var policy = healing.getSpec().policy();
    var others =
        cluster.controlPlane.healings.values().stream()
            .filter(it -> it.isActive() && it.hasStarted())
            .filter(it -> !it.getMetadata().getOwnerReferences().isEmpty()) // It was not restored.
            .filter(it -> !it.getSpec().node().uid().equals(machine.uid))
            .filter(
                it ->
                    cluster.machines.values().stream()
                        .anyMatch(
                            node ->
                                node.uid.equals(it.getSpec().node().uid())
                                    && oracle.isMarked(node)))
            .map(SerfHealing::getSpec)
            .toList();
    var selector =
        Objects.requireNonNull(cluster.controlPlane.policies.get(policy.name()))
            .getSpec()
            .nodeSelector();
    // A node that a user has cordoned counts only against other such nodes.
    var uncounted =
        cluster.machines.values().stream()
            .filter(
                it ->
                    cluster.controlPlane.isCordonedByUser(it)
                        && !cluster.controlPlane.isCordonedByUser(machine))
            .map(it -> it.uid)
            .toList();
    long beingHealed =
        others.stream()
            .filter(it -> it.policy().equals(policy) && !uncounted.contains(it.node().uid()))
            .count();
    long silent =
        oracle
            .all()
            .filter(it -> !uncounted.contains(it.machine.uid))
            .filter(it -> it.isAway && !it.machine.hasLeft)
            // Only its Lease shows that a machine hangs, and only while the API server answers.
            .filter(
                it ->
                    it.isSudden
                        || it.isOlder(oracle.lastUnableToAct, HealingOracle.DETECTED_WITHIN))
            .filter(it -> selector.matches(Map.of(ClusterNode.ZONE_LABEL, it.machine.zone)))
            .filter(
                it ->
                    it.isOlder(
                        it.since,
                        it.isSudden ? HealingOracle.MARKED_WITHIN : HealingOracle.DETECTED_WITHIN))
            .count();
    if (silent > oracle.limit() || beingHealed >= oracle.limit()) {
      return Optional.of("during a storm");
    }
    if (machine.isControlPlane && others.stream().anyMatch(SerfHealingSpec::controlPlane)) {
      return Optional.of("beside another control plane node");
    }
    if (operator.watched(ControlPlane.Kind.POLICY, SerfHealingPolicy.class).stream()
            .allMatch(each -> each.getSpec().suspend())
        && cluster.since(operator.policiesSeenAt).compareTo(HealingOracle.GRACE) > 0) {
      return Optional.of("while its policy is paused");
    }
    return Optional.ofNullable(lastIrreversible.get(machine))
        .filter(last -> step.isIrreversible() && cluster.since(last.at()).compareTo(COOLDOWN) < 0)
        .filter(
            last -> last.operator() == operator && last.healing().getSpec().policy().equals(policy))
        .filter(last -> !ResourceNames.nameOf(last.healing()).equals(ResourceNames.nameOf(healing)))
        .map(_ -> "during its cooldown");
  }

  boolean hasRunIrreversibleStep(SimulatedMachine machine) {
    return lastIrreversible.containsKey(machine);
  }

  /** Whether the machine may have got an irreversible step before its current absence. */
  boolean hadEarlierHealing(SimulatedMachine machine) {
    return oracle.historyOf(machine).absencesOf(after, COOLDOWN.multipliedBy(2)) > 0;
  }

  static Duration delayOf(List<HealingStep> steps, int index) {
    return steps.stream()
        .limit(index + 1L)
        .flatMap(step -> Stream.ofNullable(step.after()))
        .map(Durations::parse)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }
}
