package io.kserf.operator.cluster.workload;

import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the addresses that agents join when they start: nodes from different zones, and the
 * external seeds. Nodes whose member is alive are preferred, and among them the current seeds, so
 * that the list changes only when it must. If too few are alive, other nodes fill the list, because
 * they may be alive on the other side of a partition.
 */
public final class SeedList {
  private SeedList() {}

  /**
   * @param nodes the nodes that run an agent
   * @param pods one for each node; a seed has the gossip port of its pod
   * @param known the members as they were last seen; a node without a member may be new
   */
  public static List<String> of(
      SerfCluster cluster,
      Collection<ClusterNode> nodes,
      Collection<AgentPod> pods,
      Collection<ObservedMember> known) {
    var spec = cluster.getSpec();
    var ports = pods.stream().collect(Collectors.toMap(AgentPod::node, AgentPod::ports));
    Function<ClusterNode, String> address =
        node ->
            HostAndPort.of(
                node.address().orElseThrow(),
                ports.getOrDefault(node.name(), spec.ports()).gossip());
    var notAlive =
        known.stream()
            .filter(member -> member.status() != ObservedMemberStatus.ALIVE)
            .map(ObservedMember::name)
            .collect(Collectors.toSet());
    var currentSeeds =
        Optional.ofNullable(cluster.getStatus()).map(SerfClusterStatus::seeds).orElse(List.of());
    var candidates =
        nodes.stream()
            .filter(node -> node.address().isPresent())
            .sorted(
                Comparator.comparing(
                        (ClusterNode node) -> !currentSeeds.contains(address.apply(node)))
                    .thenComparing(ClusterNode::name))
            .toList();
    var alive = candidates.stream().filter(node -> !notAlive.contains(node.name())).toList();
    var others = candidates.stream().filter(node -> notAlive.contains(node.name())).toList();
    var nodeSeeds =
        Stream.concat(alternateZones(alive).stream(), alternateZones(others).stream())
            .limit(spec.seeds().count())
            // Sorting makes the order independent of the current seeds.
            .sorted(Comparator.comparing(ClusterNode::name))
            .map(address);
    return Stream.concat(nodeSeeds, spec.seeds().external().stream()).distinct().toList();
  }

  /** Takes one node of each zone in turn. */
  private static List<ClusterNode> alternateZones(List<ClusterNode> nodes) {
    var zones = new TreeMap<String, Deque<ClusterNode>>();
    nodes.forEach(node -> zones.computeIfAbsent(node.zone(), zone -> new ArrayDeque<>()).add(node));
    var alternating = new ArrayList<ClusterNode>();
    while (alternating.size() < nodes.size()) {
      zones.values().forEach(zone -> Optional.ofNullable(zone.poll()).ifPresent(alternating::add));
    }
    return alternating;
  }
}
