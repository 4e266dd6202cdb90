package io.kserf.operator.cluster.plan;

import io.kserf.api.v1alpha1.cluster.SerfClusterSpec;
import io.kserf.operator.cluster.members.NodeMetadata;
import io.kserf.operator.cluster.workload.AgentPod;
import io.kserf.operator.cluster.workload.SeedList;
import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.operator.common.resources.ClusterNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The nodes of a cluster with their agents' pods, and what follows from them alone. Building it
 * visits all nodes, so it is reused until a node, a pod or the spec changes. Immutable.
 *
 * @param nodes the nodes that should run an agent, by name
 * @param pods one pod for each node that has any, by the node's name
 * @param endpoints the agents whose addresses are known
 * @param controlPlane the names of the control plane nodes
 * @param podsByTemplate counts the pods on ready nodes that are not being deleted
 */
public record AgentNodes(
    SerfClusterSpec spec,
    NavigableMap<String, ClusterNode> nodes,
    NavigableMap<String, AgentPod> pods,
    NodeMetadata metadata,
    SeedList seeds,
    List<AgentEndpoint> endpoints,
    List<String> controlPlane,
    int readyNodes,
    int readyPods,
    Map<String, Integer> podsByTemplate) {

  /**
   * @param selected the result of {@link ClusterNode#select}
   * @param allPods the pods of this cluster's agents
   */
  public static AgentNodes of(
      SerfClusterSpec spec, List<ClusterNode> selected, Collection<AgentPod> allPods) {

    var nodes = new TreeMap<String, ClusterNode>();
    selected.forEach(node -> nodes.put(node.name(), node));
    var pods = new TreeMap<String, AgentPod>();
    var podsByTemplate = new HashMap<String, Integer>();
    for (var pod : AgentPod.onePerNode(allPods)) {
      pods.put(pod.node(), pod);
      if (!pod.deleting() && nodes.get(pod.node()) instanceof ClusterNode node && node.ready()) {
        podsByTemplate.merge(pod.templateId(), 1, Integer::sum);
      }
    }
    return new AgentNodes(
        spec,
        nodes,
        pods,
        NodeMetadata.of(selected),
        new SeedList(spec, selected, pods),
        pods.values().stream().flatMap(pod -> pod.endpoint().stream()).toList(),
        selected.stream()
            .filter(node -> ClusterNode.isControlPlane(node.labels()))
            .map(ClusterNode::name)
            .toList(),
        (int) selected.stream().filter(ClusterNode::ready).count(),
        (int) pods.values().stream().filter(AgentPod::ready).count(),
        podsByTemplate);
  }

  /** The tags that an agent should have: the tags in the spec and some labels of its node. */
  Map<String, String> desiredTags(ClusterNode node) {
    var tags = new TreeMap<>(spec.tags());
    for (var label : spec.nodeLabelsAsTags()) {
      if (node.labels().get(label) instanceof String value) {
        tags.put(label, value);
      }
    }
    return tags;
  }
}
