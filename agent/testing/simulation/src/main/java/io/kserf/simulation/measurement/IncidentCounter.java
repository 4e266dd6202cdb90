package io.kserf.simulation.measurement;

import io.kserf.serf.ClusterEvent;
import io.kserf.simulation.cluster.VirtualCluster;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;

/** Counts how often members are declared failed. */
public final class IncidentCounter {
  /** Reports about one member within this time count as one incident. */
  public static final long INCIDENT_NANOS = 10_000_000_000L;

  private final Map<String, Long> lastFailedAt = new HashMap<>();
  private int incidents;

  /**
   * @param counts decides from the names of the observer and the failed member whether a report
   *     counts
   */
  public IncidentCounter(VirtualCluster cluster, BiPredicate<String, String> counts) {
    cluster.watch(
        (observer, event) -> {
          if (event instanceof ClusterEvent.Members(var kind, var members)
              && kind == ClusterEvent.Members.Kind.FAILED) {
            long now = cluster.time().nowNanos();
            members.stream()
                .filter(member -> counts.test(observer.name(), member.name()))
                .forEach(member -> count(member.name(), now));
          }
        });
  }

  private void count(String member, long now) {
    Long before = lastFailedAt.put(member, now);
    if (before == null || now - before > INCIDENT_NANOS) {
      incidents++;
    }
  }

  /** How often a member was declared failed; reports by several observers count once. */
  public int incidents() {
    return incidents;
  }
}
