package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.operator.healing.PolicyController.Report;
import io.kserf.operator.healing.diagnosis.Findings;
import io.kserf.operator.healing.diagnosis.NodeLeaseTracker;
import io.kserf.operator.healing.traffic.DegradedConditions;
import io.kserf.operator.healing.traffic.NodeConditions;
import io.kserf.operator.kubernetes.DiffableMap;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.conditions.Problem;
import io.kserf.operator.kubernetes.leadership.Leadership;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies all SerfHealingPolicies of one operator. Like the gossip engine, the core does no I/O,
 * starts no thread and holds no lock: it requests effects, and receives their results later. Its
 * runner calls it on one thread, after each change of its inputs, after each result, and when
 * {@link Pass#nextIn} has passed.
 */
final class HealingCore {
  private static final Logger LOG = LoggerFactory.getLogger(HealingCore.class);
  private static final Duration IDLE = Duration.ofMinutes(1);

  private final Effects effects;
  private final Leadership leadership;
  private final InstantSource clock;
  private final NodeLeaseTracker leases;
  private final NodeConditions conditions;
  private final DegradedConditions degradedConditions;
  private final Map<Key, PolicyController> controllers = new HashMap<>();

  /** The I/O of the core. No method blocks. */
  interface Effects extends NodeConditions.Writer, DegradedConditions.Writer {
    /** False if another operator manages the policy's SerfCluster. */
    boolean manages(SerfHealingPolicy policy);

    PolicyController.Effects open(SerfHealingPolicy policy);
  }

  /** What was observed about the nodes does not carry over to another SerfCluster. */
  private record Key(String uid, NamespacedClusterRef cluster) {
    static Key of(SerfHealingPolicy policy) {
      return new Key(policy.getMetadata().getUid(), policy.getSpec().clusterRef());
    }
  }

  /**
   * The conclusions of one pass. Immutable.
   *
   * @param reports by the UID of the policy
   * @param conditionProblems see {@link NodeConditions#problems}
   */
  record Pass(Map<String, Report> reports, Map<String, String> conditionProblems, Duration nextIn) {
    static final Pass NONE = new Pass(Map.of(), Map.of(), IDLE);

    Verdicts verdicts() {
      return new Verdicts(reports);
    }
  }

  HealingCore(Effects effects, Leadership leadership, InstantSource clock) {
    this.effects = effects;
    this.leadership = leadership;
    this.clock = clock;
    leases = new NodeLeaseTracker(clock, leadership::onLeaseVersion);
    conditions = new NodeConditions(effects, clock);
    degradedConditions = new DegradedConditions(effects, clock);
  }

  /** Receives the events of the watch of node Leases. They need no pass. */
  NodeLeaseTracker leases() {
    return leases;
  }

  /**
   * Makes one pass over the objects that the watches have. The policies ignore malformed healings,
   * which would otherwise stop them.
   *
   * @param nodes by name
   */
  Pass run(List<SerfHealingPolicy> policies, DiffableMap<Node> nodes, List<SerfHealing> watched) {
    var healings = watched.stream().filter(HealingPlanner::isWellFormed).toList();
    var keys = policies.stream().map(Key::of).toList();
    for (var key : List.copyOf(controllers.keySet())) {
      if (!keys.contains(key)) {
        Objects.requireNonNull(controllers.remove(key)).close();
      }
    }
    var reports = new LinkedHashMap<String, Report>();
    var covering = new ArrayList<SerfHealingPolicy>();
    var findings = new LinkedHashMap<String, Findings>();
    for (var policy : policies) {
      if (!effects.manages(policy)) {
        covering.add(policy);
        continue;
      }
      var report = run(policy, nodes, healings);
      reports.put(policy.getMetadata().getUid(), report);
      if (report.coversNodes()) {
        covering.add(policy);
      }
      if (report.problem().isEmpty()
          && NodeConditions.reports(policy)
          && !policy.getSpec().suspend()) {
        findings.put(policy.getMetadata().getUid(), report.result().orElseThrow().findings());
      }
    }
    boolean isWriting = leadership.leads() && conditions.update(covering, findings, nodes);
    isWriting |=
        leadership.leads()
            && degradedConditions.update(covering, policy -> findingsOf(policy, reports), nodes);
    var problems = new HashMap<>(degradedConditions.problems());
    problems.putAll(conditions.problems());
    var nextIn =
        Stream.concat(
                reports.values().stream().map(Report::nextIn),
                Stream.of(isWriting ? NodeConditions.REPEAT_INTERVAL : IDLE))
            .min(Comparator.naturalOrder());
    return new Pass(reports, problems, nextIn.orElseThrow());
  }

  private static Optional<Findings> findingsOf(
      SerfHealingPolicy policy, Map<String, Report> reports) {
    return Optional.ofNullable(reports.get(policy.getMetadata().getUid()))
        .filter(_ -> !policy.getSpec().suspend())
        .flatMap(Report::result)
        .map(PolicyController.Result::findings);
  }

  /** An unexpected error stops only its own policy, whose status reports the error. */
  private Report run(
      SerfHealingPolicy policy, DiffableMap<Node> nodes, List<SerfHealing> healings) {
    try {
      return controllers
          .computeIfAbsent(
              Key.of(policy),
              _ -> new PolicyController(effects.open(policy), leases, leadership, clock))
          .run(policy, nodes, healings);
    } catch (RuntimeException e) {
      LOG.error("SerfHealingPolicy {} cannot be applied", ResourceNames.nameOf(policy), e);
      var problem = Problem.temporary("InternalError", e + ": see the operator's log");
      return new Report(policy, Optional.of(problem), Optional.empty());
    }
  }

  /** Releases the resources of all policies. */
  void close() {
    controllers.values().forEach(PolicyController::close);
    controllers.clear();
  }
}
