package io.kserf.operator.cluster.status;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.agents.connection.HandlerStats;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.util.Listing;
import io.kserf.operator.kubernetes.ClusterCache;
import io.kserf.operator.kubernetes.EventRecorder;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reports the scripts of {@code spec.agent.handlers} whose latest run failed. Thread-safe. */
public final class ScriptFailures {
  private static final int MAX_LISTED_NODES = 3;

  private final EventRecorder eventRecorder;

  /** The keys of the problems for which an Event was recorded. */
  private final ClusterCache<Set<String>> recorded = new ClusterCache<>();

  public ScriptFailures(EventRecorder eventRecorder) {
    this.eventRecorder = eventRecorder;
  }

  /**
   * Returns the problem of each script.
   *
   * @param agents the statistics of each node's agent
   */
  public static SortedMap<String, Problem> of(SortedMap<String, HandlerStats> agents) {
    var problems = new TreeMap<String, Problem>();
    var errors = new TreeMap<String, SortedMap<String, String>>();
    for (var agent : agents.entrySet()) {
      for (var failure : agent.getValue().failures().entrySet()) {
        errors
            .computeIfAbsent(failure.getKey(), _ -> new TreeMap<>())
            .put(agent.getKey(), failure.getValue());
      }
    }
    errors.forEach((script, byNode) -> problems.put(script, failed(script, byNode)));
    return problems;
  }

  private static Problem failed(String script, SortedMap<String, String> byNode) {
    var nodes = Listing.ofFirst(MAX_LISTED_NODES, byNode.keySet(), ", ");
    return Problem.temporary(
        "HandlerFailed",
        "the latest run of script '%s' failed on %s (%s): correct spec.agent.handlers"
            .formatted(script, nodes, byNode.firstEntry().getValue()));
  }

  /** Records an Event for each problem that is new. */
  public void record(
      SerfCluster cluster, SortedMap<String, Problem> problems, KubernetesClient client) {
    var before = recorded.get(cluster).orElse(Set.of());
    recorded.put(cluster, Set.copyOf(problems.keySet()));
    problems.forEach(
        (key, problem) -> {
          if (!before.contains(key)) {
            eventRecorder.record(cluster, problem.reason(), true, problem.message(), client);
          }
        });
  }
}
