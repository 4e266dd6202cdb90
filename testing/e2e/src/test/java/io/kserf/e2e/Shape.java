package io.kserf.e2e;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Locale;

/** The workloads in {@code testing/e2e/shapes.yaml}, and when Kserf may replace their pods. */
enum Shape {
  MEMORY("single replica with state in memory", 1, Replaced.AT_ONCE),
  EMPTY_DIR("single replica with an `emptyDir`", 1, Replaced.NEVER),
  CACHE("cache with a SerfHandler", 2, Replaced.NEVER),
  SESSION("Service with session affinity", 2, Replaced.AFTER_A_MINUTE),
  PRIORITY("high priority on full nodes", 3, Replaced.AFTER_A_MINUTE),
  OVERLAP("single replica that a DaemonSet also selects", 2, Replaced.AT_ONCE),
  DAEMON_ROLLOUT("DaemonSet in a stuck rollout", 2, Replaced.NEVER),
  SERVED_ROLLOUT("DaemonSet with a Service in a stuck rollout", 2, Replaced.NEVER),
  ROLLOUT("Deployment in a stuck rollout", 2, Replaced.AFTER_A_MINUTE),
  JOB("Job with `backoffLimit: 0`", 1, Replaced.NEVER),
  CRON_JOB("CronJob", 1, Replaced.NEVER),
  BARE_POD("pod without a controller", 1, Replaced.NEVER),
  SINGLETON("singleton with `maxSurge: 0`", 1, Replaced.NEVER),
  STATEFUL_SET("StatefulSet", 1, Replaced.NEVER),
  BUDGET("Deployment with a PodDisruptionBudget", 2, Replaced.AFTER_A_MINUTE),
  AUTOSCALED("autoscaled Deployment, without metrics", 2, Replaced.AFTER_A_MINUTE),
  NOT_EVICTABLE("single replica with `safe-to-evict: false`", 1, Replaced.NEVER);

  private enum Replaced {
    AT_ONCE,
    AFTER_A_MINUTE,
    NEVER
  }

  final String description;

  /** The number of ready pods before an outage, on all nodes. */
  final int readyPods;

  private final Replaced replaced;

  Shape(String description, int readyPods, Replaced replaced) {
    this.description = description;
    this.readyPods = readyPods;
    this.replaced = replaced;
  }

  static Shape of(ObjectMeta pod) {
    return Scoreboard.named(values(), pod.getLabels().get("shape"));
  }

  int podsOnFailingNode() {
    return this == OVERLAP ? 2 : 1;
  }

  boolean mayBeReplacedIn(int outageSeconds) {
    return switch (replaced) {
      case AT_ONCE -> true;
      case AFTER_A_MINUTE -> outageSeconds >= 60;
      case NEVER -> false;
    };
  }

  /** The value of the label {@code shape}, and the name of the Service. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
