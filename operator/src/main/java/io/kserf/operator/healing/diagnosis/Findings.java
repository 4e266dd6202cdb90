package io.kserf.operator.healing.diagnosis;

import io.kserf.operator.kubernetes.DiffableMap;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The diagnoses of one policy's nodes at one moment. Immutable.
 *
 * @param observedAt when the agents' reports were read
 * @param byName the selected nodes
 * @param examined the nodes that were diagnosed anew, sorted by name. All others are healthy and
 *     unchanged, have an agent that answers, and do not flap
 * @param confirmedAt for each examined node, the time at which all its evidence was current. For a
 *     suspect node, that is when the API server last answered a request for its Lease
 * @param lostElsewhere the Nodes that are not selected and whose members are lost
 * @param agents the number of agents in the cluster
 * @param insufficientData why no node can be diagnosed; empty if diagnoses are possible
 * @param hasProbed whether the first probe of the machines has ended. Before that, a silent port is
 *     no evidence
 * @param hasLeavingNodes whether any machine is probed because its member has just left
 * @param podNetwork the result of the probes of canaries
 */
public record Findings(
    Instant observedAt,
    DiffableMap<NodeHealth> byName,
    List<NodeHealth> examined,
    Map<String, Instant> confirmedAt,
    Set<String> lostElsewhere,
    int agents,
    Optional<String> insufficientData,
    boolean hasProbed,
    boolean hasLeavingNodes,
    PodNetworkMonitor.Result podNetwork) {

  public Instant confirmedAt(NodeHealth node) {
    return confirmedAt.getOrDefault(node.name(), observedAt);
  }

  /** False for a node that seems to be away, unless its Lease was read since then, and recently. */
  public boolean isConfirmed(NodeHealth node) {
    return node.awaySince().isEmpty()
        || (node.isAwayFor(Duration.ZERO, confirmedAt(node))
            && NodeMonitor.isRecent(confirmedAt(node), observedAt));
  }

  /** The selected nodes among these, sorted by name. */
  public List<NodeHealth> of(Stream<String> names) {
    return names.distinct().sorted().map(byName::get).flatMap(Stream::ofNullable).toList();
  }

  /** The names of the nodes whose pods cannot be relied on, whether selected or not. */
  public Set<String> lostNodes() {
    var lost = new HashSet<>(lostElsewhere);
    for (var node : examined) {
      if (node.isUnhealthy()) {
        lost.add(node.name());
      }
    }
    return lost;
  }

  /** Counts the nodes whose members have a state other than {@code ALIVE}. */
  public int count(NodeSnapshot.MemberState state) {
    return (int) examined.stream().filter(node -> node.member() == state).count();
  }
}
