package io.kserf.operator.healing.policy.connections;

import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.healing.actions.policy.PolicyStatusFactory;
import io.kserf.operator.cluster.privileged.PrivilegedDaemonSet;
import io.kserf.operator.common.util.Listing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** The condition {@code ConnectionResetReady} of a policy. Pure. */
public record ResetReadiness(boolean isReady, String reason, String message)
    implements PolicyStatusFactory.Readiness {
  private static final String OBSERVING = "Observing";
  private static final String NO_NODES_WATCHED = "NoNodesWatched";

  /** Whether the nodes need no attention, so that rounds may be rare. */
  boolean isSettled() {
    return isReady || reason.equals(OBSERVING) || reason.equals(NO_NODES_WATCHED);
  }

  /**
   * @param watched the list of this policy alone
   * @param results the results of the nodes that should reset connections
   */
  static ResetReadiness of(
      SerfHealingPolicy policy,
      Collection<WatchedNode> watched,
      SyncClient.Results results,
      boolean followsPodCidrs) {
    var problem = nodeProblem(results, policy.getSpec().clusterRef().name());
    if (problem.isPresent()) {
      return problem.get();
    }
    int nodes = results.reports().size();
    if (watched.stream().allMatch(WatchedNode::isSpared)) {
      return new ResetReadiness(
          false,
          NO_NODES_WATCHED,
          policy.getSpec().suspend()
              ? "spec.suspend of this policy is true"
              : "no node matches spec.nodeSelector, or every selected node is paused, is exempt or lacks an address to probe");
    }
    if (policy.getSpec().mode() == SerfHealingPolicySpec.Mode.OBSERVE) {
      return new ResetReadiness(
          false,
          OBSERVING,
          "%d nodes only count connections, and would reset them in mode Enforce".formatted(nodes));
    }
    return followsPodCidrs
        ? new ResetReadiness(
            true,
            "PodCidrs",
            "%d nodes can reset connections, even without the API server".formatted(nodes))
        : new ResetReadiness(
            true,
            "PodAddresses",
            "%d nodes can reset connections; the pods do not follow spec.podCIDRs, so the operator must supply their addresses after a failure"
                .formatted(nodes));
  }

  private static Optional<ResetReadiness> nodeProblem(SyncClient.Results results, String cluster) {
    var failures = results.failures();
    int nodes = results.reports().size() + failures.size();
    if (nodes == 0) {
      return notReady("NotRunning", "no healthy node runs an agent: check SerfCluster " + cluster);
    }
    var nodesByProblem = new LinkedHashMap<String, List<String>>();
    results
        .reports()
        .forEach(
            (node, report) ->
                nodesByProblem.computeIfAbsent(report.problem(), _ -> new ArrayList<>()).add(node));
    nodesByProblem.remove("");
    if (!nodesByProblem.isEmpty()) {
      var lines =
          nodesByProblem.entrySet().stream()
              .map(entry -> Listing.ofFirst(3, entry.getValue(), ", ") + ": " + entry.getKey())
              .toList();
      int count = nodesByProblem.values().stream().mapToInt(List::size).sum();
      return notReady(
          "CannotReset",
          "%d of %d nodes would not reset connections: %s"
              .formatted(count, nodes, Listing.ofFirst(3, lines, "; ")));
    }
    if (failures.isEmpty()) {
      return Optional.empty();
    }
    return notReady(
        "NotRunning",
        "%d of %d nodes do not accept the operator's requests (%s; first error: %.300s): check the pods of DaemonSet %s and the nodes' firewalls"
            .formatted(
                failures.size(),
                nodes,
                Listing.ofFirst(3, List.copyOf(failures.keySet()), ", "),
                failures.get(failures.firstKey()),
                PrivilegedDaemonSet.nameOf(cluster)));
  }

  private static Optional<ResetReadiness> notReady(String reason, String message) {
    return Optional.of(new ResetReadiness(false, reason, message));
  }
}
