package io.kserf.operator.cluster.members;

import io.kserf.operator.common.resources.ClusterNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the operator adds to the agents' view of the members.
 *
 * @param agents the names of the nodes that run an agent, which are also the agents' member names
 * @param zones the zone of each node that has one
 */
public record NodeMetadata(Set<String> agents, Map<String, String> zones) {

  /** Tags that hold a member's zone; the first one present counts. */
  private static final List<String> ZONE_TAGS = List.of(ClusterNode.ZONE_LABEL, "zone");

  public static NodeMetadata of(List<ClusterNode> nodes) {
    return new NodeMetadata(
        nodes.stream().map(ClusterNode::name).collect(Collectors.toSet()),
        nodes.stream()
            .filter(node -> !node.zone().isEmpty())
            .collect(Collectors.toMap(ClusterNode::name, ClusterNode::zone)));
  }

  /** Metadata that has only the names of the nodes that run agents. */
  public static NodeMetadata of(Set<String> agents) {
    return new NodeMetadata(agents, Map.of());
  }

  /** The zone of a member with these tags. */
  Optional<String> zoneOf(String member, Map<String, String> tags) {
    return Stream.concat(
            Stream.of(zones.getOrDefault(member, "")),
            ZONE_TAGS.stream().map(tag -> tags.getOrDefault(tag, "")))
        .filter(zone -> !zone.isEmpty())
        .findFirst();
  }
}
