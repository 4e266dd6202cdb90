package io.kserf.operator.cluster;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.cluster.members.MemberSliceStore;
import io.kserf.operator.cluster.plan.AgentInventory;
import io.kserf.operator.cluster.plan.AgentNodes;
import io.kserf.operator.cluster.workload.AgentPod;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.util.DiffableMap;
import io.kserf.operator.kubernetes.PerClusterEventSource;
import io.kserf.operator.kubernetes.watches.TrimmedItemStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the last reconciliation of a SerfCluster has derived from the watches and the agents, so
 * that the next one works only on what has changed. Discarding it would change no result. Not
 * thread-safe: the SDK never reconciles one object concurrently.
 */
final class ClusterSnapshots {
  final MemberSliceStore slices = new MemberSliceStore();

  private DiffableMap<Node> watchedNodes = DiffableMap.empty();

  private DiffableMap<ClusterNode> allNodes = DiffableMap.empty();
  private DiffableMap<AgentPod> pods = DiffableMap.empty();
  private @Nullable AgentNodes agentNodes;
  private @Nullable AgentInventory inventory;

  /** Holds the snapshots of each SerfCluster until it is deleted. */
  static final class Source extends PerClusterEventSource<ClusterSnapshots> {
    Source() {
      super(ClusterSnapshots.class, "snapshots", _ -> {});
    }

    ClusterSnapshots of(SerfCluster cluster) {
      return open(cluster, "", _ -> new ClusterSnapshots());
    }
  }

  /** The nodes whose agents have started since the last call of {@link #nodes}. */
  List<String> startedAgents(DiffableMap<AgentPod> newPods) {
    var started = new ArrayList<String>();
    for (var key : newPods.differingKeys(pods)) {
      if (newPods.get(key) instanceof AgentPod pod
          && pods.get(key) instanceof AgentPod earlier
          && pod.hasStartedSince(earlier)) {
        started.add(pod.node());
      }
    }
    return started;
  }

  /** Returns the previous instance if only irrelevant fields have changed, such as heartbeats. */
  AgentNodes nodes(SerfCluster cluster, DiffableMap<Node> newNodes, DiffableMap<AgentPod> newPods) {
    var before = List.of(allNodes, pods);
    allNodes =
        allNodes.with(
            newNodes.differingKeys(watchedNodes),
            key ->
                newNodes.get(key) instanceof Node node ? TrimmedItemStore.clusterNode(node) : null);
    pods = newPods;
    watchedNodes = newNodes;

    if (agentNodes == null
        || !agentNodes.spec().equals(cluster.getSpec())
        || !before.equals(List.of(allNodes, pods))) {
      var selected = ClusterNode.select(cluster.getSpec(), allNodes.values());
      agentNodes = AgentNodes.of(cluster.getSpec(), selected, pods.values());
    }
    return agentNodes;
  }

  /** The nodes of the last call of {@link #nodes}, including those that are not selected. */
  Collection<ClusterNode> allNodes() {
    return allNodes.values();
  }

  AgentInventory inventory(AgentNodes nodes, AgentReports reports) {
    inventory =
        inventory == null ? AgentInventory.of(nodes, reports) : inventory.update(nodes, reports);
    return inventory;
  }
}
