package io.kserf.simulation;

import java.time.Duration;

/**
 * The network's latency and faults. Each packet gets its own random latency, so packets may be
 * reordered.
 *
 * @param minLatency the lowest one-way latency; latencies are uniformly distributed up to {@code
 *     maxLatency}
 * @param loss the share of packets that are lost, from 0 to 1; lost TCP segments are retransmitted
 * @param duplication the share of packets that arrive twice
 * @param delayed the share of packets that take ten times the maximum latency
 */
public record NetworkConditions(
    Duration minLatency, Duration maxLatency, double loss, double duplication, double delayed) {

  public NetworkConditions {
    requireShare("loss", loss);
    requireShare("duplication", duplication);
    requireShare("delayed", delayed);
  }

  private static void requireShare(String name, double share) {
    if (!(share >= 0 && share <= 1)) {
      throw new IllegalArgumentException(name + " " + share + " is not in 0..1");
    }
  }

  /** A healthy network of one site: 0.2 to 2 ms, no loss. */
  public static NetworkConditions lan() {
    return new NetworkConditions(Duration.ofNanos(200_000), Duration.ofMillis(2), 0, 0, 0);
  }

  public NetworkConditions withLoss(double share) {
    return new NetworkConditions(minLatency, maxLatency, share, duplication, delayed);
  }

  public NetworkConditions withDuplication(double share) {
    return new NetworkConditions(minLatency, maxLatency, loss, share, delayed);
  }

  public NetworkConditions withDelayed(double share) {
    return new NetworkConditions(minLatency, maxLatency, loss, duplication, share);
  }

  public NetworkConditions withLatency(Duration min, Duration max) {
    return new NetworkConditions(min, max, loss, duplication, delayed);
  }
}
