package io.kserf.healing.diagnosis;

import io.kserf.healing.evidence.ClusterEvidence;
import io.kserf.healing.evidence.Evidence;
import io.kserf.operator.common.util.DiffableMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The diagnoses of one policy's nodes at one moment. Immutable.
 *
 * @param byName the selected nodes
 * @param examined the nodes that were diagnosed anew, sorted by name. All others are healthy and
 *     unchanged, have an agent that answers, and do not flap
 */
public record Findings(
    DiffableMap<NodeHealth> byName, List<NodeHealth> examined, ClusterEvidence cluster) {
  /** The selected nodes among these, sorted by name. */
  public List<NodeHealth> of(Stream<String> names) {
    return names.distinct().sorted().map(byName::get).flatMap(Stream::ofNullable).toList();
  }

  /** The names of the nodes whose pods cannot be relied on, whether selected or not. */
  public Set<String> lostNodes() {
    var lost = new HashSet<>(cluster.lostElsewhere());
    for (var node : examined) {
      if (node.hasUnreliablePods()) {
        lost.add(node.name());
      }
    }
    return lost;
  }

  /** Counts the nodes whose members have a state other than {@code ALIVE}. */
  public int count(Evidence.MemberState state) {
    return (int) examined.stream().filter(node -> node.member() == state).count();
  }
}
