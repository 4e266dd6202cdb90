package io.kserf.simulation.scenario;

import io.kserf.simulation.VirtualCluster;

/** Measures virtual time from one moment on. */
final class VirtualStopwatch {
  private final VirtualCluster cluster;
  private final long startNanos;

  private VirtualStopwatch(VirtualCluster cluster) {
    this.cluster = cluster;
    this.startNanos = cluster.network().time().nowNanos();
  }

  static VirtualStopwatch start(VirtualCluster cluster) {
    return new VirtualStopwatch(cluster);
  }

  long millis() {
    return (cluster.network().time().nowNanos() - startNanos) / 1_000_000;
  }

  double seconds() {
    return millis() / 1000.0;
  }
}
