package io.kserf.simulation;

import java.time.Duration;

/** Time limits that follow from the formulas of LAN timing. */
public final class Bounds {
  private Bounds() {}

  /**
   * The longest time until all members list each other after joins. Gossip takes a second or two,
   * but occasionally misses a member, which a push/pull repairs. The first push/pull comes within
   * two push/pull intervals, and the interval grows with the cluster.
   */
  public static Duration convergence(int size) {
    int doublings = size <= 32 ? 0 : (int) Math.ceil(Math.log(size / 32.0) / Math.log(2));
    return Duration.ofSeconds(2L * 30 * (doublings + 1) + 5);
  }

  /**
   * The longest time until all members have detected a crash: the wait for the first probe, the
   * failed probe, the longest suspicion, and gossip. Each member probes once per second in its own
   * order, so the first probe almost always comes within three seconds.
   */
  public static Duration detection(int size) {
    double scale = Math.max(1, Math.log10(size));
    double shortest = 4 * scale;
    // Fewer than four members expect no confirmations, and start with the shortest timeout.
    double suspicion = size < 4 ? shortest : 6 * shortest;
    double gossip = 0.2 * (Math.log(size) / Math.log(2) + 4);
    double probes = 3 + 1;
    return Duration.ofMillis((long) (1_000 * (probes + suspicion + gossip)));
  }
}
