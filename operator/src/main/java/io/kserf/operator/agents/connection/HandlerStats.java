package io.kserf.operator.agents.connection;

import java.util.Map;

/**
 * What an agent's statistics say about its event handlers.
 *
 * @param hasEndpoints whether the agent delivers to any pods
 * @param hasPodProblems whether a pod's latest event has failed, or its address is not confirmed
 * @param failures why the latest run of a script failed, by script
 */
public record HandlerStats(
    boolean hasEndpoints, boolean hasPodProblems, Map<String, String> failures) {
  static final HandlerStats NONE = new HandlerStats(false, false, Map.of());

  static HandlerStats of(Map<String, Map<String, String>> stats) {
    var handlers = stats.getOrDefault("handlers", Map.of());
    return new HandlerStats(
        handlers.containsKey("pods"),
        handlers.containsKey("pod_problems"),
        Map.copyOf(stats.getOrDefault("handler_failures", Map.of())));
  }

  /** Whether a script has failed. */
  public boolean hasProblems() {
    return !failures.isEmpty();
  }
}
