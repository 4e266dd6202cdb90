package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Pod;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.operator.conditions.Durations;
import io.kserf.operator.healing.diagnosis.NodeMonitor;
import io.kserf.serf.ClusterEvent;
import io.kserf.simulation.VirtualHost;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Judges the operator by the true state of a {@link SimulatedCluster}, which the operator cannot
 * see. It never relies on the operator's diagnoses. docs/reference/healing-matrix.md lists the
 * rules.
 */
final class HealingOracle {
  /** What is counted in a run. */
  enum Count {
    FALSE_ALARM,
    SLOW_RELEASE,
    WRONG_CORDON,
    WRONG_IRREVERSIBLE,
    WRONG_RELEASE_OF_VOLUMES,
    HEALED,
    MISSED
  }

  private static final Duration UNDONE_WITHIN = Duration.ofSeconds(150);

  private static final Duration INTERVAL = Duration.ofMillis(100);

  /** No member may fail in an outage up to this long. */
  private static final Duration SHORT_OUTAGE = Duration.ofMillis(3500);

  private static final Duration FAILURE_TIMEOUT = Duration.ofSeconds(5);

  /** A kubelet's timeout and longest backoff: a machine that is back may be unheard for so long. */
  private static final Duration GRACE = Duration.ofSeconds(20);

  // The deadlines if a healthy machine falls silent at once, and the deadline in all other cases.
  private static final Duration MARKED_WITHIN = Duration.ofSeconds(10);
  private static final Duration CORDONED_WITHIN = Duration.ofSeconds(20);
  private static final Duration DETECTED_WITHIN = Duration.ofSeconds(60);

  /**
   * A machine counts towards the limit for this long after a fault, because it is not stable yet.
   */
  private static final Duration RECOVERY = Duration.ofSeconds(90);

  /**
   * @param violations a line for each wrong, missed or late action
   * @param longestFalseAlarm for which pods stayed marked while their machine was not away
   */
  record Result(Map<Count, Integer> counts, List<String> violations, Duration longestFalseAlarm) {}

  Instant lastStep = Instant.EPOCH;

  private final SimulatedCluster cluster;
  private final SerfHealingPolicySpec policy;
  private final String run;
  private final int limit;
  private final Map<Count, Integer> counts = new EnumMap<>(Count.class);
  private final List<String> violations = new ArrayList<>();
  private Duration longestFalseAlarm = Duration.ZERO;
  private final Map<SimulatedMachine, History> histories = new HashMap<>();

  /** Since when the operator could have healed without interruption. */
  private Instant clearSince;

  private record Absence(Instant start, Instant end) {
    boolean lasted(Duration duration) {
      return !start.plus(duration).isAfter(end);
    }
  }

  private final class History {
    final List<Absence> absences = new ArrayList<>();
    final Set<String> judged = new HashSet<>();
    boolean isAway;
    boolean isSudden;
    int failures;
    Instant since = cluster.now();
    Instant lastFault = Instant.EPOCH;
    Instant lastWithoutAgent = Instant.EPOCH;
    Instant lastHealed = Instant.EPOCH;
    Instant lastNotReady = Instant.EPOCH;
    Instant lastAction = Instant.EPOCH;
    Instant lastFailureEnd = Instant.EPOCH;
    Instant lastUnreachable = Instant.EPOCH;
    Optional<Instant> markedAt = Optional.empty();
    String diagnosis = "";

    /** Whether the current absence, or one that has just ended, has lasted this long. */
    boolean wasAwayFor(Duration duration, Duration endedWithin) {
      return (isAway && isOlder(since, duration))
          || absences.stream()
              .anyMatch(absence -> absence.lasted(duration) && !isOlder(absence.end, endedWithin));
    }
  }

  HealingOracle(SimulatedCluster cluster, SerfHealingPolicy policy, String run) {
    this.cluster = cluster;
    this.policy = policy.getSpec();
    this.run = run;
    limit = Math.ceilDiv(cluster.machines.size(), 5);
    clearSince = cluster.now();
    cluster.memberListeners.add((_, event) -> onMembers(event));
    cluster.every(INTERVAL, this::inspect);
  }

  Result result() {
    return new Result(counts, violations, longestFalseAlarm);
  }

  private History historyOf(SimulatedMachine machine) {
    return histories.computeIfAbsent(machine, _ -> new History());
  }

  private boolean isOlder(Instant instant, Duration age) {
    return !instant.plus(age).isAfter(cluster.now());
  }

  /** Off, paused or hung, or cut off from both the API server and most other machines. */
  private boolean isAway(SimulatedMachine machine) {
    return !machine.isOn()
        || machine.isFrozen()
        || (!cluster.areConnected(machine.hosts.kubelet(), cluster.apiServer)
            && machinesReachedBy(machine.hosts.kubelet()) * 2 <= cluster.machines.size());
  }

  private long machinesReachedBy(VirtualHost<?> host) {
    return cluster.machines.values().stream()
        .filter(other -> cluster.areConnected(host, other.hosts.kubelet()))
        .count();
  }

  /** A machine that works in part, or that still reaches others. Its diagnosis may be ambiguous. */
  private boolean isDegraded(SimulatedMachine machine, boolean isAway) {
    var agent = machine.hosts.agent();
    return isAway
        ? machine.isOn() && !machine.isFrozen() && machinesReachedBy(agent) > 1
        : (machine.hasAgent() && !agent.isAtWork())
            || !cluster.areConnected(agent, cluster.apiServer)
            || !cluster.areConnected(agent, cluster.operatorHost);
  }

  private void inspect() {
    var now = cluster.now();
    boolean isClear = cluster.operatorReachesApiServer();
    int unhealthy = 0;
    for (var machine : cluster.machines.values()) {
      var history = historyOf(machine);
      boolean isAway = isAway(machine);
      if (isAway != history.isAway) {
        if (history.isAway) {
          history.absences.add(new Absence(history.since, now));
          if (history.isSudden && isOlder(history.since, MARKED_WITHIN)) {
            history.failures++;
            history.lastFailureEnd = now;
          }
        }
        history.isSudden =
            isOlder(history.lastWithoutAgent, FAILURE_TIMEOUT)
                && !machine.hasLeft
                && !(machine.isOn()
                    && cluster.areConnected(machine.hosts.kernel(), cluster.apiServer));
        history.isAway = isAway;
        history.since = now;
        history.judged.clear();
      }
      boolean isDegraded = isDegraded(machine, isAway);
      isClear &= !isDegraded;
      history.lastFault = isAway || isDegraded ? now : history.lastFault;
      history.lastWithoutAgent = machine.hasAgent() ? history.lastWithoutAgent : now;
      history.lastHealed =
          cluster.controlPlane.of(machine).steps.contains(1) && !isAway ? now : history.lastHealed;
      unhealthy +=
          isOlder(history.lastFault, RECOVERY) && cluster.controlPlane.of(machine).steps.isEmpty()
              ? 0
              : 1;
    }
    if (!isClear || unhealthy > limit) {
      clearSince = now;
    }
    for (var machine : cluster.machines.values()) {
      var history = historyOf(machine);
      if (clearSince.isAfter(history.since.minus(FAILURE_TIMEOUT))) {
        history.isSudden = false;
        history.failures = 0;
      }
      // An address that another machine takes over at once is never silent.
      history.isSudden &=
          cluster.machineAt(machine.ip()) == machine || isOlder(history.since, FAILURE_TIMEOUT);
      countFalseAlarm(machine, history);
      if (history.isAway) {
        requireHealing(machine, history);
      } else {
        requireRecovery(machine, history);
      }
    }
  }

  private void requireHealing(SimulatedMachine machine, History history) {
    var objects = cluster.controlPlane.of(machine);
    var detection =
        DETECTED_WITHIN.plus(
            machine.hasLeft ? Durations.parse(policy.evidence().rebootTimeout()) : Duration.ZERO);
    // In a rack, members die together with the members that watch them, and are detected later.
    var marking = limit > 2 ? CORDONED_WITHIN : MARKED_WITHIN;
    require(
        machine,
        history.isSudden ? marking : detection,
        !ControlPlane.isReady(objects.replica),
        "still gets traffic");
    var cordon = history.isSudden ? CORDONED_WITHIN : detection;
    require(machine, cordon, objects.steps.contains(0), "is not cordoned");
    if (history
        .lastHealed
        .plus(Durations.parse(policy.limits().cooldown()))
        .isAfter(history.since)) {
      return;
    }
    boolean isHealed =
        objects.steps.size() == policy.steps().size() && !ControlPlane.isReady(objects.database);
    var deadline = cordon.plus(after(policy.steps().size() - 1));
    if (require(machine, deadline, isHealed, "is not healed") && isHealed) {
      counts.merge(Count.HEALED, 1, Integer::sum);
    }
  }

  private void requireRecovery(SimulatedMachine machine, History history) {
    boolean isReady = ControlPlane.isReady(cluster.controlPlane.of(machine).replica);
    history.lastNotReady = isReady ? history.lastNotReady : cluster.now();
    if (isOlder(history.lastAction, UNDONE_WITHIN)) {
      require(
          machine,
          UNDONE_WITHIN,
          isReady && cluster.controlPlane.of(machine).steps.isEmpty(),
          "is back and not released");
    }
    // Its kubelet marks the pods ready now and then, and the operator has to correct that.
    if (history.failures > 1
        && isOlder(history.lastWithoutAgent, FAILURE_TIMEOUT)
        && !isOlder(history.lastFailureEnd, Durations.parse(policy.recovery().stableFor()))
        && isOlder(history.lastNotReady, Duration.ofSeconds(3))) {
      require(machine, FAILURE_TIMEOUT, false, "flaps and has its traffic back");
    }
  }

  /** Checks a condition once for each absence or presence, and returns whether it did so now. */
  private boolean require(
      SimulatedMachine machine, Duration deadline, boolean holds, String otherwise) {
    var history = historyOf(machine);
    boolean isDue =
        isOlder(history.since, deadline)
            && isOlder(clearSince, deadline)
            && history.judged.add(otherwise);
    if (isDue && !holds) {
      report(Count.MISSED, machine, otherwise);
    }
    return isDue;
  }

  /**
   * Marked pods were a false alarm if they are ready again, and the machine was not away for long.
   */
  private void countFalseAlarm(SimulatedMachine machine, History history) {
    if (history.markedAt.isPresent()
        && ControlPlane.isReady(cluster.controlPlane.of(machine).replica)) {
      var markedAt = history.markedAt.get();
      history.markedAt = Optional.empty();
      if (!history.wasAwayFor(FAILURE_TIMEOUT, cluster.since(markedAt).plus(UNDONE_WITHIN))) {
        counts.merge(Count.FALSE_ALARM, 1, Integer::sum);
        var back = Collections.max(List.of(markedAt, history.since));
        longestFalseAlarm = Collections.max(List.of(longestFalseAlarm, cluster.since(back)));
      }
    }
  }

  /**
   * The first agent that gets an answer from an unreachable member starts the one-second deadline.
   */
  private void onMembers(ClusterEvent.Members event) {
    if (!(cluster.machines.get(event.members().getFirst().name())
        instanceof SimulatedMachine machine)) {
      return;
    }
    var history = historyOf(machine);
    var answeredAt = cluster.now();
    switch (event.kind()) {
      case UNREACHABLE, FAILED -> history.lastUnreachable = answeredAt;
      case REACHABLE ->
          cluster.in(
              Duration.ofSeconds(1),
              () -> {
                if (!ControlPlane.isReady(cluster.controlPlane.of(machine).replica)
                    && !history.isAway
                    && history.since.isBefore(answeredAt.plus(INTERVAL))
                    && history.lastUnreachable.isBefore(answeredAt)
                    && !history.wasAwayFor(FAILURE_TIMEOUT, UNDONE_WITHIN)
                    && cluster.operatorReachesApiServer()
                    && cluster.areConnected(machine.hosts.agent(), cluster.operatorHost)
                    && history.judged.add("slow release")) {
                  report(
                      Count.SLOW_RELEASE,
                      machine,
                      "has answered a second ago, and its pods are not ready");
                }
              });
      default -> {}
    }
  }

  void onPodMarked(SimulatedMachine machine, Pod pod) {
    var history = historyOf(machine);
    if (pod.equals(cluster.controlPlane.of(machine).replica)) {
      history.markedAt = Optional.of(cluster.now());
    } else if (!history.wasAwayFor(otherPodsAfter(), GRACE) && !machine.isFenced()) {
      report(Count.WRONG_IRREVERSIBLE, machine, "has its database marked not ready");
    }
  }

  void onStep(SimulatedMachine machine, SerfHealing healing, int index) {
    lastStep = cluster.now();
    historyOf(machine).lastAction = lastStep;
    var step = policy.steps().get(index);
    var count =
        step.outOfService() != null
            ? Count.WRONG_RELEASE_OF_VOLUMES
            : step.isIrreversible() ? Count.WRONG_IRREVERSIBLE : Count.WRONG_CORDON;
    long silent =
        cluster.machines.values().stream()
            .filter(this::isAway)
            .map(this::historyOf)
            .filter(other -> other.isAway && isOlder(other.since, FAILURE_TIMEOUT))
            .count();
    long inHealing =
        cluster.machines.values().stream()
            .filter(other -> other == machine || !cluster.controlPlane.of(other).steps.isEmpty())
            .count();
    if (!machine.uid.equals(healing.getSpec().node().uid())) {
      report(count, machine, "is another machine, and gets step " + step.title());
    } else if (!historyOf(machine)
        .wasAwayFor(step.isIrreversible() ? after(index) : SHORT_OUTAGE, GRACE)) {
      report(count, machine, "was not away for long enough, and gets step " + step.title());
    } else if (step.outOfService() != null && machine.isOn()) {
      report(count, machine, "is on, and loses its volumes");
    } else if (silent > limit || inHealing > limit) {
      report(count, machine, "gets step %s beyond the limit".formatted(step.title()));
    }
  }

  /** Keeps the diagnoses, only to show them in violations. */
  void onFindings(NodeMonitor.Findings findings) {
    for (var node : findings.nodes()) {
      if (cluster.machines.get(node.name()) instanceof SimulatedMachine machine) {
        historyOf(machine).diagnosis = node.finding().evidence();
      }
    }
  }

  /**
   * Whether every machine that is not away has its traffic and no step, or the time for that is
   * over.
   */
  boolean isSettled() {
    return cluster.sinceLastFault().compareTo(UNDONE_WITHIN.plus(RECOVERY).plus(GRACE)) > 0
        || cluster.machines.values().stream()
            .filter(machine -> !historyOf(machine).isAway)
            .map(cluster.controlPlane::of)
            .allMatch(objects -> objects.steps.isEmpty() && ControlPlane.isReady(objects.replica));
  }

  private Duration after(int index) {
    return policy.steps().stream()
        .limit(index + 1L)
        .flatMap(step -> Stream.ofNullable(step.after()))
        .map(Durations::parse)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** In the matrix's policies, the second step is the first that cannot be undone. */
  private Duration otherPodsAfter() {
    return after(1);
  }

  private void report(Count count, SimulatedMachine machine, String what) {
    var history = historyOf(machine);
    counts.merge(count, 1, Integer::sum);
    violations.add(
        "%s: at %s, %s %s (%s for %s; diagnosis: %s)"
            .formatted(
                run,
                cluster.now(),
                machine.name,
                what,
                history.isAway ? "away" : "present",
                cluster.since(history.since),
                history.diagnosis));
  }
}
