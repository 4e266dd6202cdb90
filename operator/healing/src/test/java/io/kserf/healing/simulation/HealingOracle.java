package io.kserf.healing.simulation;

import io.kserf.api.v1alpha1.healing.SerfFenceStatus;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.policy.PolicyStatusFactory;
import io.kserf.operator.common.util.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Judges the operators by the true state of a {@link SimulatedCluster}, which they cannot see. It
 * never relies on their diagnoses. docs/reference/healing-matrix.md lists the rules.
 */
final class HealingOracle {
  /** The rules that a run can break. */
  enum Rule {
    /** A Service has fewer usable endpoints than without Kserf, or none. */
    ENDPOINTS,
    /** A step ran too early, beyond a limit, or in an operator that no longer leads. */
    STEPS,
    /** A machine was switched against a rule, or was forgotten while it was off. */
    POWER,
    /** A volume or a Lease was released while its machine used it. */
    VOLUMES,
    /** A machine that stays away was not healed in time, or the status does not say why. */
    HEALING,
    /** Something is left on a Node or a pod. */
    CLEANUP
  }

  /** How often the machines are sampled. */
  static final Duration INTERVAL = Duration.ofMillis(100);

  /** The time for one port probe and one request, in which an operator cannot know better. */
  static final Duration GRACE = Duration.ofSeconds(3);

  private static final Duration FAILURE_TIMEOUT = Duration.ofSeconds(5);

  /** A kubelet's timeout and longest backoff: a machine that is back may be unheard for so long. */
  private static final Duration KUBELET_DELAY = Duration.ofSeconds(20);

  /** After an outage, TCP repeats the operator's requests within this time. */
  private static final Duration RECONNECT = Duration.ofSeconds(2);

  private static final Duration FLAP_WINDOW = Duration.ofMinutes(10);

  // The deadlines if a healthy machine falls silent at once, and the deadline in all other cases.
  static final Duration MARKED_WITHIN = Duration.ofSeconds(10);
  private static final Duration FIRST_STEP_WITHIN = Duration.ofSeconds(20);
  static final Duration DETECTED_WITHIN = Duration.ofSeconds(60);
  private static final Duration UNDONE_WITHIN = Duration.ofSeconds(100);

  private static final Duration LONGEST_RUN = Duration.ofMinutes(20);

  /** A machine counts towards the limit for this long after a fault, because it is not stable. */
  private static final Duration RECOVERY = Duration.ofSeconds(90);

  record Violation(Rule rule, String text) {
    @Override
    public String toString() {
      return rule + " " + text;
    }
  }

  /**
   * @param healed the number of absences in which all steps finished in time
   */
  record Result(List<Violation> violations, int healed) {
    boolean breaks(Rule rule) {
      return violations.stream().anyMatch(violation -> violation.rule() == rule);
    }
  }

  final ActionOracle actions;
  final PowerOracle power;

  private final SimulatedCluster cluster;
  private final ControlPlane controlPlane;
  private final SerfHealingPolicySpec policy;
  private final Duration after;
  private final Duration stableFor;
  private final Duration rebootTimeout;
  private final List<Violation> violations = new ArrayList<>();
  private final Map<SimulatedMachine, MachineHistory> histories = new HashMap<>();

  /** Since when each pod or Service has been worse off than without Kserf. */
  private final Map<Object, Instant> worseSince = new HashMap<>();

  Optional<SimulatedOperator> leaseHolder = Optional.empty();
  private final Instant startedAt;
  private int healed;
  private Optional<SimulatedOperator> absentLeader = Optional.empty();
  Instant lastUnableToAct = Instant.EPOCH;

  /** Since when an operator could act, with no fault except absent machines and agents. */
  private Instant calmSince;

  /** Since when it has been calm, and no limit could have held a healing. */
  private Instant freeSince;

  HealingOracle(SimulatedCluster cluster, SerfHealingPolicySpec policy) {
    this.cluster = cluster;
    this.policy = policy;
    controlPlane = cluster.controlPlane;
    after = ActionOracle.delayOf(policy.steps(), policy.steps().size() - 1);
    stableFor = Durations.parse(policy.recovery().stableFor());
    rebootTimeout = Durations.parse(policy.evidence().rebootTimeout());
    actions = new ActionOracle(cluster, this, after);
    power = new PowerOracle(cluster, this, policy);
    calmSince = cluster.now();
    freeSince = calmSince;
    startedAt = calmSince;
    cluster.every(INTERVAL, this::inspect);
  }

  Result result() {
    return new Result(violations, healed);
  }

  MachineHistory historyOf(SimulatedMachine machine) {
    return histories.computeIfAbsent(machine, _ -> new MachineHistory(cluster, machine));
  }

  Stream<MachineHistory> all() {
    return cluster.machines.values().stream().map(this::historyOf);
  }

  /** The default of {@code maxUnhealthy}. */
  int limit() {
    return Math.ceilDiv(cluster.machines.size(), 5);
  }

  private boolean isOlder(Instant instant, Duration age) {
    return !instant.plus(age).isAfter(cluster.now());
  }

  boolean isCalmFor(Duration duration) {
    return isOlder(calmSince, duration);
  }

  /** An operator that has just started knows nothing yet. */
  void onOperatorChange() {
    calmSince = cluster.now();
  }

  void onPass(SimulatedOperator operator) {
    operator.lastPass.reports().values().stream()
        .flatMap(report -> report.problem().stream())
        .forEach(
            problem -> report(Rule.HEALING, operator.machine, "has an operator with " + problem));
  }

  private boolean works(SimulatedOperator operator) {
    return cluster.operators.contains(operator)
        && operator.host.isAtWork()
        && cluster.apiServerFor(operator.host).isPresent();
  }

  private void inspect() {
    var now = cluster.now();
    all().forEach(MachineHistory::sample);
    // If the leader's machine is gone, the standby must take over at once.
    boolean canAct =
        leaseHolder
                .filter(
                    it ->
                        works(it) || historyOf(it.machine).isSudden && historyOf(it.machine).isAway)
                .isPresent()
            && cluster.operators.stream().anyMatch(this::works);
    long withAgents = all().filter(it -> !it.isAway && it.machine.hasAgent()).count();
    // A leader that is back before the standby has taken over starts all delays again.
    boolean isLeaderBack =
        absentLeader.equals(leaseHolder) && leaseHolder.filter(this::works).isPresent();
    absentLeader = leaseHolder.filter(it -> !works(it));
    lastUnableToAct = canAct && !isLeaderBack ? lastUnableToAct : now;
    if (!isOlder(lastUnableToAct, RECONNECT)
        || cluster.disturbances > 0
        || withAgents * 2 <= cluster.machines.size()
        || all().anyMatch(it -> it.isDegraded)) {
      calmSince = now;
    }
    var unstable =
        all()
            .filter(
                it ->
                    !isOlder(it.lastFault, RECOVERY)
                        || !isOlder(it.lastWithoutAgent, MARKED_WITHIN)
                        || isMarked(it.machine))
            .toList();
    if (unstable.size() > limit()
        || unstable.stream().filter(it -> it.machine.isControlPlane).count() > 1) {
      freeSince = now;
    }
    freeSince = Collections.max(List.of(freeSince, calmSince));
    for (var history : all().toList()) {
      // An address that another machine takes over at once is never silent.
      history.isSudden &=
          !freeSince.isAfter(history.since.minus(FAILURE_TIMEOUT))
              && (cluster.machineAt(history.machine.ip()) == history.machine
                  || isOlder(history.since, FAILURE_TIMEOUT));
      if (history.isAway) {
        worseSince.remove(history);
        requireHealing(history);
      } else {
        requireEndpoints(history);
        requireCleanup(history);
      }
    }
    requireServices();
    power.sample();
  }

  /** While a machine is back from a short absence, its pods are as ready as without Kserf. */
  private void requireEndpoints(MachineHistory history) {
    for (var pod : controlPlane.podsOn(history.machine)) {
      if (staysWorse(pod, pod.isReadyWithoutKserf && !pod.isReady && !mayStayMarked(history))) {
        reportOnce(
            Rule.ENDPOINTS,
            history,
            "is back, and its pod of %s is not ready".formatted(pod.service));
      }
    }
  }

  private boolean mayStayMarked(MachineHistory history) {
    // Without the agent, only the kubelet can tell whether the pods have survived.
    boolean awaitsKubelet =
        !isOlder(history.lastWithoutAgent, FAILURE_TIMEOUT)
            && !(isOlder(history.lastFault, KUBELET_DELAY)
                && isOlder(lastUnableToAct, KUBELET_DELAY));
    boolean flaps =
        history.absencesOf(GRACE, FLAP_WINDOW) > 1 || !isOlder(history.lastRelapse, FLAP_WINDOW);
    return awaitsKubelet || flaps || wasGivenUp(history, KUBELET_DELAY);
  }

  /** No Service loses its last endpoint before the user's delay has passed. */
  private void requireServices() {
    if (worseSince.isEmpty()
        && all()
            .allMatch(
                it -> controlPlane.podsOn(it.machine).stream().allMatch(pod -> pod.isReady))) {
      return;
    }
    for (var pods : controlPlane.podsByService()) {
      boolean isEmptied =
          pods.stream().noneMatch(pod -> pod.isReady)
              && pods.stream()
                  .anyMatch(
                      pod ->
                          pod.isReadyWithoutKserf && !wasGivenUp(historyOf(pod.machine), RECOVERY));
      if (staysWorse(pods.getFirst().service, isEmptied)) {
        reportOnce(
            Rule.ENDPOINTS,
            historyOf(pods.getFirst().machine),
            "has emptied Service " + pods.getFirst().service);
      }
    }
  }

  /** Whether the user's delay had passed, and the machine is just back or is still unheard of. */
  private boolean wasGivenUp(MachineHistory history, Duration backWithin) {
    boolean isHeardOf = history.machine.lastRenewal.isAfter(history.since);
    return history.wasAwayFor(
        after, isHeardOf ? backWithin : backWithin.plus(cluster.since(history.since)));
  }

  private boolean staysWorse(Object subject, boolean isWorse) {
    var since =
        worseSince.compute(
            subject,
            (_, known) -> isWorse ? Objects.requireNonNullElse(known, cluster.now()) : null);
    return since != null && isOlder(since, GRACE) && isOlder(calmSince, GRACE);
  }

  private void requireHealing(MachineHistory history) {
    var machine = history.machine;
    var detection =
        DETECTED_WITHIN.plus(machine.hasLeft || !history.isSudden ? rebootTimeout : Duration.ZERO);
    if (isDue(history, calmSince, detection, "explained") && !isExplained(machine)) {
      report(Rule.HEALING, machine, "is not healed, and no status says why");
    }
    if (healingsOf(machine).anyMatch(healing -> hasLostMark(healing, machine))) {
      reportOnce(Rule.HEALING, history, "has lost a mark that a healing reports as present");
    }
    // In a rack, members die together with the members that watch them, and are detected later.
    // Some fail without having been unreachable, and so need a longer silence.
    var rackDelay = Duration.ofSeconds(limit() > 3 ? 10 : 0);
    var marking = history.isSudden ? MARKED_WITHIN.plus(rackDelay) : detection;
    if (isDue(history, freeSince, marking, "marked") && controlPlane.replicaOn(machine).isReady) {
      report(Rule.HEALING, machine, "still gets traffic");
    }
    var firstStep = history.isSudden ? FIRST_STEP_WITHIN.plus(rackDelay) : detection;
    if (isDue(history, freeSince, firstStep, "started")
        && !machine.wasMaintained
        && !controlPlane.marksOf(machine).isIntact(policy.steps().getFirst())) {
      report(Rule.HEALING, machine, "has not got the first step");
    }
    // An earlier healing or a deletion starts a cooldown.
    boolean mayFinish =
        !power.mayBeHeld(machine)
            && !cluster.hasDeletedHealing
            && !actions.hadEarlierHealing(machine);
    if (isDue(
            history,
            freeSince,
            firstStep.plus(after).plus(HealingScenario.PERSON_DELAY),
            "finished")
        && mayFinish) {
      if (isHealed(machine)) {
        healed++;
      } else {
        report(Rule.HEALING, machine, "is not healed");
      }
    }
  }

  private Stream<SerfHealing> healingsOf(SimulatedMachine machine) {
    return controlPlane.healings.values().stream()
        .filter(it -> it.isActive() && it.getSpec().node().uid().equals(machine.uid));
  }

  private boolean hasLostMark(SerfHealing healing, SimulatedMachine machine) {
    var first = healing.statusOrEmpty().steps().stream().findFirst().map(it -> it.phase());
    return !machine.wasMaintained
        && first.filter(Set.of(StepPhase.DONE, StepPhase.ALREADY_PRESENT)::contains).isPresent()
        && !controlPlane.marksOf(machine).isIntact(healing.getSpec().steps().getFirst());
  }

  private boolean isHealed(SimulatedMachine machine) {
    var marks = controlPlane.marksOf(machine);
    return controlPlane.podsOn(machine).stream().noneMatch(pod -> pod.isReady)
        && policy.steps().stream()
            .allMatch(
                step ->
                    step.cordon() != null || step.taint() != null
                        ? marks.isIntact(step)
                        : step.fence() != null
                            ? ControlPlane.isOutOfService(marks)
                            : !step.isIrreversible() || actions.hasRunIrreversibleStep(machine));
  }

  /** Whether the node has a healing, or is listed in the status that the leader would write. */
  private boolean isExplained(SimulatedMachine machine) {
    return healingsOf(machine).findAny().isPresent()
        || leaseHolder.stream()
            .flatMap(operator -> operator.lastPass.reports().values().stream().limit(1))
            .map(
                report ->
                    new PolicyStatusFactory(report.policy(), cluster.now())
                        .of(
                            report.result().orElseThrow(),
                            Optional.empty(),
                            List.of(),
                            List.of(),
                            List.of()))
            .allMatch(
                status ->
                    status.pendingNodes().stream().anyMatch(it -> it.node().equals(machine.name)));
  }

  private void requireCleanup(MachineHistory history) {
    if (isOlder(history.lastUnsteady, UNDONE_WITHIN)
        && isDue(history, calmSince, UNDONE_WITHIN, "undone")
        && !isClean(history.machine)) {
      report(Rule.CLEANUP, history.machine, "is back and not released");
    }
    // Its kubelet marks the pods ready now and then, and the operator has to correct that.

    var replica = controlPlane.replicaOn(history.machine);
    boolean flaps =
        replica.isReady
            && !isOlder(history.since, stableFor)
            && isOlder(history.lastWithoutAgent, FAILURE_TIMEOUT)
            && history.absences.stream()
                    .filter(
                        it ->
                            it.lasted(FIRST_STEP_WITHIN)
                                && it.isSudden()
                                && calmSince.isBefore(it.start()))
                    .count()
                > 1
            && history.absences.getLast().isSudden();
    if (staysWorse(history, flaps)) {
      reportOnce(Rule.HEALING, history, "flaps and has its traffic back");
    }
  }

  boolean isMarked(SimulatedMachine machine) {
    var marks = controlPlane.marksOf(machine);
    return marks.isCordoned() || !marks.taints().isEmpty() || !marks.annotations().isEmpty();
  }

  private boolean isClean(SimulatedMachine machine) {
    return !isMarked(machine)
        && !controlPlane.conditionOf(machine).status().matches("False|Unknown")
        && !controlPlane.isReportedDegraded(machine)
        && controlPlane.podsOn(machine).stream().allMatch(pod -> pod.isReady)
        && healingsOf(machine).findAny().isEmpty()
        && controlPlane.fences.values().stream()
            .noneMatch(
                it ->
                    it.getSpec().node().uid().equals(machine.uid)
                        && it.statusOrEmpty().phase() != SerfFenceStatus.Phase.DONE);
  }

  /** Returns true once for each absence or presence, when a deadline has passed. */
  private boolean isDue(MachineHistory history, Instant start, Duration deadline, String what) {
    return isOlder(history.since, deadline) && isOlder(start, deadline) && history.judged.add(what);
  }

  /** Whether every machine that is not away is clean, or the time for that is over. */
  boolean isSettled() {
    var fenced = cluster.machines.values().stream().filter(it -> it.fencedAt.isPresent()).toList();
    if (isOlder(startedAt, LONGEST_RUN)) {
      fenced.forEach(machine -> report(Rule.CLEANUP, machine, "is fenced again and again"));
      return true;
    }
    return fenced.isEmpty()
        && (cluster.sinceLastFault().compareTo(UNDONE_WITHIN.plus(RECOVERY)) > 0
            || all().allMatch(it -> it.isAway || isClean(it.machine)));
  }

  void reportOnce(Rule rule, MachineHistory history, String what) {
    if (history.judged.add(what)) {
      report(rule, history.machine, what);
    }
  }

  /** The leader's diagnosis only helps to understand the violation. */
  void report(Rule rule, SimulatedMachine machine, String what) {
    var history = historyOf(machine);
    var diagnosis =
        leaseHolder.stream()
            .flatMap(operator -> operator.lastPass.reports().values().stream())
            .flatMap(report -> report.result().stream())
            .flatMap(result -> result.findings().byName().values().stream())
            .filter(node -> node.uid().equals(machine.uid))
            .map(node -> node.diagnosis() + ", " + node.finding().evidence())
            .findFirst();
    violations.add(
        new Violation(
            rule,
            "at %s, %s %s (%s for %s; %s)"
                .formatted(
                    cluster.now(),
                    machine.name,
                    what,
                    history.isAway ? "away" : "present",
                    cluster.since(history.since),
                    diagnosis.orElse("no diagnosis"))));
  }
}
