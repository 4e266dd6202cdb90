package io.kserf.operator.healing.policy.connections;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.permission.Permissions;
import io.kserf.operator.agents.AgentConnections;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.cluster.privileged.PrivilegedPods;
import io.kserf.operator.common.agents.AgentReports;
import java.time.Clock;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Implements {@code traffic.resetConnections}. All policies of a SerfCluster share one {@link
 * ClusterResets}. Only the thread of the healing passes may call methods other than {@link
 * #readiness}.
 */
public final class ConnectionResets implements AutoCloseable {
  private final AgentEventSource agents;
  private final Function<NamespacedClusterRef, ClusterResets> opener;
  private final Map<NamespacedClusterRef, ClusterResets> clusters = new ConcurrentHashMap<>();
  private final Map<String, ClusterResets.Selection> selectionsByUid = new HashMap<>();
  private Collection<Node> nodes = List.of();

  /** Receives results on any thread. */
  public interface Listener {
    /**
     * All nodes together have reset this many connections to a node, or would have in Observe mode.
     */
    void onReset(SerfHealingPolicy policy, NodeHealth node, int connections);
  }

  /**
   * @param changed is called, on any thread, when {@link #readiness} has changed
   */
  public ConnectionResets(
      AgentEventSource agents,
      PrivilegedPods privilegedPods,
      KubernetesClient client,
      Permissions permissions,
      Clock clock,
      Runnable changed,
      Listener listener) {
    this.agents = agents;
    opener =
        ref ->
            new ClusterResets(ref, privilegedPods, client, permissions, clock, changed, listener);
  }

  /** Returns the policy's result of the last round; empty if it was not part of that round. */
  public Optional<ResetReadiness> readiness(SerfHealingPolicy policy) {
    return Optional.ofNullable(clusters.get(policy.getSpec().clusterRef()))
        .flatMap(cluster -> cluster.readiness(policy));
  }

  /**
   * Keeps the diagnoses of a policy for the following rounds.
   *
   * @param all all Nodes
   */
  public void update(
      SerfHealingPolicy policy, Collection<NodeHealth> selected, Collection<Node> all) {
    selectionsByUid.put(
        policy.getMetadata().getUid(), new ClusterResets.Selection(policy, selected));
    nodes = all;
  }

  /** Drops the diagnoses of a policy that was deleted, or now names another SerfCluster. */
  public void forget(String uid) {
    selectionsByUid.remove(uid);
  }

  /** Starts a round for every SerfCluster. Only the leader may call this, with all policies. */
  public void startRounds(List<SerfHealingPolicy> policies) {
    var deleted = new HashMap<>(clusters);
    for (var id : agents.clusters()) {
      var ref = new NamespacedClusterRef(id.getNamespace().orElseThrow(), id.getName());
      deleted.remove(ref);
      var enabling =
          policies.stream()
              .filter(policy -> policy.getSpec().clusterRef().equals(ref))
              .filter(ConnectionResets::isEnabled)
              .toList();
      var selections =
          enabling.stream()
              .flatMap(
                  policy -> Stream.ofNullable(selectionsByUid.get(policy.getMetadata().getUid())))
              .filter(selection -> isEnabled(selection.policy()))
              .toList();
      // Policies that have no diagnoses yet keep the DaemonSet, and the nodes keep their lists.
      if (enabling.isEmpty() || !selections.isEmpty()) {
        var reports =
            agents
                .find(ref.namespace(), ref.name())
                .map(AgentConnections::reports)
                .orElse(AgentReports.NONE);
        clusters
            .computeIfAbsent(ref, opener)
            .start(new ClusterResets.Round(selections, nodes, reports.byName().values()));
      }
    }
    deleted.values().forEach(ClusterResets::close);
    clusters.keySet().removeAll(deleted.keySet());
  }

  private static boolean isEnabled(SerfHealingPolicy policy) {
    return policy.getSpec().traffic().resetConnections().enabled();
  }

  @Override
  public void close() {
    clusters.values().forEach(ClusterResets::close);
  }
}
