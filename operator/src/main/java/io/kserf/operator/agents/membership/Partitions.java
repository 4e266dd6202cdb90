package io.kserf.operator.agents.membership;

import io.kserf.operator.common.agents.AgentView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds agents that should be in one cluster and are not: a fresh agent that has not joined yet, or
 * the halves of a partition that has healed.
 *
 * <p>Two agents are in one cluster if one of them sees the other as alive. It need not be mutual:
 * gossip spreads from there by itself.
 */
public final class Partitions {
  private Partitions() {}

  /**
   * Groups the agents by cluster, largest first. Clusters of equal size are sorted by their first
   * name.
   *
   * @param agents the names of all agents; an agent without a view is placed by the views of the
   *     others
   */
  public static List<NavigableSet<String>> of(
      Collection<String> agents, Collection<AgentView> views) {
    var clusters = new ArrayList<NavigableSet<String>>();
    agents.forEach(agent -> clusters.add(new TreeSet<>(List.of(agent))));
    for (var view : views) {
      unite(clusters, agent -> agent.equals(view.agent()) || view.isAlive(agent));
    }
    clusters.sort(
        Comparator.<NavigableSet<String>>comparingInt(NavigableSet::size)
            .reversed()
            .thenComparing(NavigableSet::first));
    return List.copyOf(clusters);
  }

  /** Merges all clusters that contain an agent for which {@code belongs} is true. */
  private static void unite(List<NavigableSet<String>> clusters, Predicate<String> belongs) {
    var united = new TreeSet<String>();
    clusters.removeIf(cluster -> cluster.stream().anyMatch(belongs) && united.addAll(cluster));
    if (!united.isEmpty()) {
      clusters.add(united);
    }
  }
}
