package io.kserf.simulation.cluster;

import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.cluster.ObservedStatuses.Status;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that healthy members do not stay failed: if two members have had no fault for two
 * push/pull periods, neither may have seen the other as failed for that whole time.
 */
final class NoLastingFailure implements Oracle {
  private static final String RULE = "a healthy, connected member does not stay failed";

  /** Above this loss a member may rightly be declared failed. */
  private static final double HARMLESS_LOSS = 0.05;

  private final VirtualCluster cluster;
  private final ObservedStatuses views;

  /**
   * For each pair of healthy members in which one sees the other as failed, when that state
   * started.
   */
  private final Map<Long, Long> failedSince = new HashMap<>();

  NoLastingFailure(VirtualCluster cluster) {
    this.cluster = cluster;
    this.views = cluster.views();
  }

  @Override
  public void inspect() {
    int hosts = cluster.hosts().size();
    boolean lossy = cluster.network().conditions().loss() > HARMLESS_LOSS;
    var healthy = new boolean[hosts];
    for (int host = 0; host < hosts; host++) {
      healthy[host] = !lossy && isHealthy(cluster.host(host));
    }
    failedSince
        .keySet()
        .removeIf(
            pair ->
                !healthy[observer(pair)]
                    || !healthy[subject(pair)]
                    || views.of(observer(pair), subject(pair)) != Status.FAILED);
    for (int observer = 0; observer < hosts; observer++) {
      if (healthy[observer] && views.failedFor(observer) > 0) {
        checkObserver(observer, healthy);
      }
    }
  }

  private boolean isHealthy(VirtualHost<?> host) {
    return host.isAtWork() && cluster.network().hasNoFaults(host);
  }

  private void checkObserver(int observer, boolean[] healthy) {
    long now = cluster.time().nowNanos();
    for (int subject = 0; subject < healthy.length; subject++) {
      if (!healthy[subject] || views.of(observer, subject) != Status.FAILED) {
        continue;
      }
      long since = failedSince.computeIfAbsent(pair(observer, subject), pair -> now);
      if (now - since > cluster.pushPullPeriod().multipliedBy(2).toNanos()
          && now - since > cluster.longestPushPullPeriod().multipliedBy(2).toNanos()) {
        throw new OracleViolatedException(
            RULE, "n%d stays failed for n%d".formatted(subject, observer));
      }
    }
  }

  private static long pair(int observer, int subject) {
    return (long) observer << 32 | subject;
  }

  private static int observer(long pair) {
    return (int) (pair >>> 32);
  }

  private static int subject(long pair) {
    return (int) pair;
  }
}
