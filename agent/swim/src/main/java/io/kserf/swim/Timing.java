package io.kserf.swim;

import java.time.Duration;

/**
 * The intervals, timeouts and peer counts of a profile. The names are memberlist's.
 *
 * @param tcpTimeout the time limit for a whole exchange over a stream
 * @param indirectChecks how many members receive a request for an indirect ping when a direct ping
 *     is not answered
 * @param retransmitMult how many times a broadcast is sent per power of ten of the cluster size
 * @param suspicionMult the minimum time from suspicion to failure, in probe intervals per power of
 *     ten of the cluster size
 * @param suspicionMaxTimeoutMult the factor by which that time grows if no other member confirms
 *     the suspicion
 * @param pushPullInterval the time between push/pulls. Zero disables push/pull
 * @param probeInterval the time between probes. Zero disables failure detection
 * @param probeTimeout the time limit for a direct ping
 * @param awarenessMaxMultiplier the upper bound of Lifeguard's health score, which lengthens the
 *     probe interval of a member that is overloaded or disconnected
 * @param gossipInterval the time between gossip ticks. Zero disables gossip
 * @param gossipNodes how many members receive gossip at each tick
 * @param gossipToTheDeadTime how long dead members still receive gossip, so that they can refute
 */
public record Timing(
    Duration tcpTimeout,
    int indirectChecks,
    int retransmitMult,
    int suspicionMult,
    int suspicionMaxTimeoutMult,
    Duration pushPullInterval,
    Duration probeInterval,
    Duration probeTimeout,
    int awarenessMaxMultiplier,
    Duration gossipInterval,
    int gossipNodes,
    Duration gossipToTheDeadTime) {

  /** Returns the timing of a profile. */
  static Timing of(SwimConfig.Profile profile) {
    return switch (profile) {
      case LAN -> preset(10_000, 3, 4, 4, 30_000, 1_000, 500, 200, 3, 30_000);
      case WAN -> preset(30_000, 3, 4, 6, 60_000, 5_000, 3_000, 500, 4, 60_000);
      case LOCAL -> preset(1_000, 1, 2, 3, 15_000, 1_000, 200, 100, 3, 15_000);
      case FAST -> preset(2_000, 3, 4, 3, 15_000, 200, 100, 50, 3, 15_000);
    };
  }

  private static Timing preset(
      int tcpTimeoutMillis,
      int indirectChecks,
      int retransmitMult,
      int suspicionMult,
      int pushPullMillis,
      int probeMillis,
      int probeTimeoutMillis,
      int gossipMillis,
      int gossipNodes,
      int gossipToTheDeadMillis) {
    return new Timing(
        Duration.ofMillis(tcpTimeoutMillis),
        indirectChecks,
        retransmitMult,
        suspicionMult,
        6,
        Duration.ofMillis(pushPullMillis),
        Duration.ofMillis(probeMillis),
        Duration.ofMillis(probeTimeoutMillis),
        8,
        Duration.ofMillis(gossipMillis),
        gossipNodes,
        Duration.ofMillis(gossipToTheDeadMillis));
  }
}
