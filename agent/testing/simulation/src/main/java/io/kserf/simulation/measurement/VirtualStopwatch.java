package io.kserf.simulation.measurement;

import io.kserf.simulation.VirtualTime;
import io.kserf.simulation.cluster.VirtualCluster;

/** Measures the virtual time since it was started. */
public record VirtualStopwatch(VirtualTime time, long startNanos) {
  public static VirtualStopwatch start(VirtualCluster cluster) {
    return new VirtualStopwatch(cluster.time(), cluster.time().nowNanos());
  }

  public long millis() {
    return (time.nowNanos() - startNanos) / 1_000_000;
  }
}
