package io.kserf.healing.diagnosis;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.healing.evidence.ClusterEvidence;
import io.kserf.healing.evidence.Evidence;
import io.kserf.healing.evidence.Evidence.MemberState;
import io.kserf.healing.evidence.EvidenceCollector;
import io.kserf.healing.evidence.GrayFailure;
import io.kserf.healing.evidence.Timings;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.DiffableMap;
import io.kserf.operator.common.util.Enums;
import io.kserf.operator.common.util.IncidentLog;
import io.kserf.operator.common.util.IncidentLog.Topic;
import io.kserf.operator.common.util.Instants;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Keeps the health of one policy's nodes current, and logs each change. Not thread-safe.
 *
 * <p>A node is settled while it is Ready, its member is alive, its agent answers and it neither
 * flaps nor has a gray failure. Time alone cannot change its diagnosis, so it is examined again
 * only when its Node or a report changes.
 */
public final class NodeMonitor {
  private final EvidenceCollector collector;
  private final IncidentLog log;
  private final Instant startedAt;
  private Set<String> unsettled = Set.of();
  private DiffableMap<NodeHealth> byName = DiffableMap.empty();
  private boolean hasReachedAgents;

  public NodeMonitor(EvidenceCollector collector, IncidentLog log, Instant now) {
    this.collector = collector;
    this.log = log;
    startedAt = now;
  }

  /**
   * Diagnoses the nodes that the policy selects.
   *
   * @param all every Node, as the watch has them, by name
   */
  public Findings observe(
      SerfHealingPolicySpec policy, DiffableMap<Node> all, EvidenceCollector.Demand demand) {
    var collected = collector.collect(policy, all, byName, unsettled, demand);
    var now = collected.cluster().observedAt();
    logCluster(collected.cluster());
    var examined = new LinkedHashMap<String, NodeHealth>();
    var stillUnsettled = new HashSet<String>();
    for (var evidence : collected.nodes()) {
      var health = NodeDiagnosis.diagnose(previousOf(evidence.node(), now), evidence, policy, now);
      examined.put(health.name(), health);
      if (!isSettled(health, evidence)) {
        stillUnsettled.add(health.name());
      }
      logHealth(health);
    }
    for (var name : unsettled) {
      if (!examined.containsKey(name)) {
        log.resolve(
            Topic.HEALTH,
            name,
            "removed",
            "node " + name + " was deleted, or is no longer selected");
      }
    }
    unsettled = stillUnsettled;
    byName = byName.with(collected.names(), examined::get);
    return new Findings(byName, List.copyOf(examined.values()), collected.cluster());
  }

  private NodeHealth previousOf(Node node, Instant now) {
    var known = byName.get(ResourceNames.nameOf(node));
    return known != null && known.uid().equals(node.getMetadata().getUid())
        ? known
        : NodeHealth.unknown(node, now);
  }

  private static boolean isSettled(NodeHealth health, Evidence evidence) {
    return health.finding().equals(Finding.MEMBER_ALIVE)
        && evidence.agentAnswers()
        && !health.isFlapping()
        && health.grayFailure().isEmpty()
        && evidence.isReady()
        && evidence.startupConditions().isEmpty();
  }

  private void logHealth(NodeHealth node) {
    if (node.diagnosis() == Diagnosis.INSUFFICIENT_DATA) {
      log.keep(Topic.HEALTH, node.name()); // One line about the cluster covers all nodes.
      return;
    }
    var state = stateOf(node);
    var evidence = node.grayFailure().map(GrayFailure::message).orElse(node.finding().evidence());
    var line = "node " + node.name() + " is " + state + ": " + evidence;
    if (node.diagnosis() == Diagnosis.HEALTHY
        && node.grayFailure().isEmpty()
        && !node.mayBeDown()) {
      log.resolve(Topic.HEALTH, node.name(), state, line);
    } else {
      log.report(Topic.HEALTH, node.name(), state, line);
    }
  }

  /** Names everything about a node's health that makes a difference to an action. */
  private static String stateOf(NodeHealth node) {
    if (node.diagnosis() == Diagnosis.HEALTHY && node.mayBeDown()) {
      return "not Ready, but not diagnosed as down";
    }
    var details = new StringJoiner(", ", " (", ")").setEmptyValue("");
    if (node.grayFailure().isPresent()) {
      details.add(Enums.nameOf(node.grayFailure().get().kind()));
    } else if (node.finding().isLeaseOverdue()) {
      details.add("Lease overdue");
    } else if (node.isUp() && node.member() == MemberState.FAILED) {
      details.add("counts as up");
    }
    if (node.isFlapping()) {
      details.add("flapping");
    }
    return Enums.nameOf(node.isDegraded() ? Diagnosis.DEGRADED : node.diagnosis()) + details;
  }

  private void logCluster(ClusterEvidence cluster) {
    if (cluster.insufficientData().isEmpty()) {
      hasReachedAgents = true;
      log.resolve(
          Topic.CLUSTER, "agents", "agents reached", "the operator reaches most agents again");
    } else if (hasReachedAgents
        || !Instants.isWithin(startedAt, Timings.RECONNECT_TIME, cluster.observedAt())) {
      log.report(
          Topic.CLUSTER,
          "agents",
          "InsufficientData",
          "no node is diagnosed, because " + cluster.insufficientData().get());
    }
    if (cluster.hasLeaseReadFailed()) {
      log.report(
          Topic.CLUSTER,
          "Leases",
          "Leases unread",
          "reading the Leases of the suspect nodes fails or takes over %d s, so no Lease counts as overdue"
              .formatted(Timings.LONGEST_LEASE_READ.toSeconds()));
    } else {
      log.resolve(
          Topic.CLUSTER, "Leases", "Leases read", "the reads of Leases no longer hold any healing");
    }
    if (cluster.kubeletsReachApiServer()) {
      log.resolve(
          Topic.CLUSTER, "kubelets", "Leases renewed", "most kubelets renew their Leases again");
    } else {
      log.report(
          Topic.CLUSTER,
          "kubelets",
          "Leases late",
          "the operator sees no renewals from most live nodes, so no Lease counts as overdue: check the API server");
    }
    var widespread = cluster.podNetwork().widespread();
    if (widespread.isEmpty()) {
      log.resolve(
          Topic.CLUSTER,
          "canaries",
          "canaries reached",
          "the widespread failure of the pod network has ended");
    } else {
      log.report(Topic.CLUSTER, "canaries", "WidespreadFailure", widespread.get());
    }
  }
}
