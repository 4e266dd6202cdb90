package io.kserf.healing.actions.policy;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.healing.actions.policy.PolicyController.Report;
import io.kserf.healing.actions.steps.StepSequence;
import io.kserf.healing.actions.steps.Verdicts;
import io.kserf.healing.actions.traffic.NodeConditions;
import io.kserf.healing.evidence.NodeLeaseTracker;
import io.kserf.healing.permission.Action;
import io.kserf.healing.permission.Permissions;
import io.kserf.healing.permission.Verdict.Ended;
import io.kserf.healing.permission.Verdict.Unknown;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.DiffableMap;
import io.kserf.operator.common.util.IncidentLog;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Applies all SerfHealingPolicies of one operator. Like the gossip engine, this class does no I/O,
 * starts no thread and holds no lock: it requests effects, and receives their results later. The
 * operator calls it on one thread, after each change of its inputs, after each result, and when
 * {@link Pass#nextIn} has passed.
 */
public final class PolicySet {

  private static final Duration IDLE = Duration.ofMinutes(1);

  private final Effects effects;
  private final Permissions permissions;
  private final Logger logger;
  private final IncidentLog log;
  private final InstantSource clock;
  private final NodeLeaseTracker leases;
  private final NodeConditions conditions;

  private final Map<Key, PolicyController> controllers = new HashMap<>();

  /** The I/O of all policies. No method blocks. */
  public interface Effects extends NodeConditions.Writer {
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
  public record Pass(
      Map<String, Report> reports,
      Verdicts verdicts,
      Map<String, String> conditionProblems,
      Duration nextIn) {
    public static final Pass NONE = new Pass(Map.of(), new Verdicts(Map.of()), Map.of(), IDLE);
  }

  public PolicySet(Effects effects, Leadership leadership, InstantSource clock, Logger logger) {
    this.effects = effects;
    this.logger = logger;
    permissions = new Permissions(leadership, clock);
    log = new IncidentLog(logger, "healing", clock);
    this.clock = clock;
    leases = new NodeLeaseTracker(clock, leadership::onLeaseVersion);
    conditions = new NodeConditions(effects, permissions, log, clock);
  }

  /** Receives the events of the watch of node Leases. They need no pass. */
  public NodeLeaseTracker leases() {
    return leases;
  }

  /**
   * Makes one pass over the objects that the watches have. The policies ignore malformed healings,
   * which would otherwise stop them.
   *
   * @param nodes by name
   */
  public Pass run(
      List<SerfHealingPolicy> policies, DiffableMap<Node> nodes, List<SerfHealing> watched) {
    var healings = watched.stream().filter(StepSequence::isWellFormed).toList();
    var keys = policies.stream().map(Key::of).toList();
    for (var key : List.copyOf(controllers.keySet())) {
      if (!keys.contains(key)) {
        Objects.requireNonNull(controllers.remove(key)).close();
      }
    }
    var reports = new LinkedHashMap<String, Report>();
    var verdicts = new HashMap<String, Verdicts.OfPolicy>();
    var covering = new ArrayList<NodeConditions.Source>();
    var pauses = new ArrayList<Duration>();
    for (var policy : policies) {
      if (!effects.manages(policy)) {
        covering.add(new NodeConditions.Source(policy.getSpec(), Optional.empty(), false));
        continue;
      }
      var report = run(policy, nodes, healings);
      reports.put(policy.getMetadata().getUid(), report);
      verdicts.put(policy.getMetadata().getUid(), verdictsOf(report));
      pauses.add(report.nextIn());
      if (report.coversNodes()) {
        var findings = report.result().map(PolicyController.Result::findings);
        covering.add(
            new NodeConditions.Source(policy.getSpec(), findings, report.problem().isPresent()));
      }
    }
    pauses.add(conditions.update(covering, nodes) ? NodeConditions.REPEAT_INTERVAL : IDLE);
    log.endPass();
    return new Pass(
        reports, new Verdicts(verdicts), conditions.problems(), Collections.min(pauses));
  }

  /** A healing ends if its node is missing among the diagnoses of a policy that is free to act. */
  private Verdicts.OfPolicy verdictsOf(Report report) {
    boolean isUndecided = report.coversNodes() && report.result().isEmpty();
    boolean keepsHealings =
        isUndecided || !permissions.allows(new Action.UndoForPolicy(report.policy().getSpec()));
    return new Verdicts.OfPolicy(
        report.policy(),
        report.result().map(PolicyController.Result::verdicts).orElse(Map.of()),
        keepsHealings ? new Unknown() : new Ended(HealingOutcome.RELEASED),
        !report.coversNodes());
  }

  private PolicyController open(SerfHealingPolicy policy) {
    var policyLog =
        new IncidentLog(logger, "SerfHealingPolicy " + ResourceNames.nameOf(policy), clock);
    return new PolicyController(effects.open(policy), leases, permissions, policyLog, clock);
  }

  /** An unexpected error stops only its own policy, whose status reports the error. */
  private Report run(
      SerfHealingPolicy policy, DiffableMap<Node> nodes, List<SerfHealing> healings) {
    try {
      return controllers
          .computeIfAbsent(Key.of(policy), _ -> open(policy))
          .run(policy, nodes, healings);
    } catch (RuntimeException e) {
      log.error("applying SerfHealingPolicy " + ResourceNames.nameOf(policy), e);
      var problem = Problem.temporary("InternalError", e + ": see the operator's log");
      return new Report(policy, Optional.of(problem), Optional.empty());
    }
  }

  /** Releases the resources of all policies. */
  public void close() {
    controllers.values().forEach(PolicyController::close);
    controllers.clear();
  }
}
