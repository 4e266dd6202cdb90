package io.kserf.operator.common.agents;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the agents that stream their view of the cluster. Pure. */
public final class ObserverSelection {
  /**
   * The number of agents that report their view. It is large enough that no single agent decides.
   */
  public static final int MAX_OBSERVERS = 5;

  private ObserverSelection() {}

  /**
   * An agent that may become an observer.
   *
   * @param zone empty if unknown
   * @param reportsView whether it is an observer already and has reported its view
   */
  public record Candidate(String name, String zone, boolean answers, boolean reportsView) {}

  /**
   * Keeps the observers that answer, and adds others in name order. Observers are spread across
   * zones, because observers in a single zone could not tell a fault in their zone from a fault in
   * the others.
   *
   * @return the names of at most {@link #MAX_OBSERVERS} agents
   */
  public static Set<String> choose(Collection<Candidate> agents) {
    var bestFirst =
        Comparator.<Candidate, Boolean>comparing(agent -> !agent.answers())
            .thenComparing(agent -> !agent.reportsView())
            .thenComparing(Candidate::name);
    var rankInZone = new HashMap<String, Integer>();
    var countByZone = new HashMap<String, Integer>();
    for (var agent : agents.stream().sorted(bestFirst).toList()) {
      rankInZone.put(agent.name(), countByZone.merge(agent.zone(), 1, Integer::sum));
    }
    return agents.stream()
        .filter(agent -> rankInZone.getOrDefault(agent.name(), 0) <= MAX_OBSERVERS)
        .sorted(
            Comparator.<Candidate, Boolean>comparing(agent -> !agent.answers())
                .thenComparing(agent -> rankInZone.getOrDefault(agent.name(), 0))
                .thenComparing(bestFirst))
        .limit(MAX_OBSERVERS)
        .map(Candidate::name)
        .collect(Collectors.toSet());
  }
}
