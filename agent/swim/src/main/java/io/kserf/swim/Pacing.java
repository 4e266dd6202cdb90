package io.kserf.swim;

import java.time.Duration;

/**
 * Controls how soon a member gossips, how much it sends, and to which peers.
 *
 * @param eagerDelay the pause between two rounds of eager gossip, which is sent ahead of the gossip
 *     ticks. The pause lets a burst of messages share packets. The first message waits only 2 ms.
 *     While new messages keep arriving, the pause doubles, up to a quarter of the gossip interval
 * @param eagerFanout how many peers receive a broadcast ahead of the ticks. A value of 0 disables
 *     eager gossip and two related rules for large clusters: the extra push/pull after many joins,
 *     and the rule that a joining member does not gossip the state that it receives
 * @param packetsPerPeer how many packets a peer may receive at once if the queued messages do not
 *     fit into one. If this is more than 1, packets are filled according to their compressed size
 * @param extraBytesPerSecond the byte budget for eager gossip and for every packet after the first
 *     that a peer receives in one tick
 * @param roundRobinPeers whether every member receives gossip once before any member receives it
 *     twice. Otherwise peers are selected at random
 * @param fairQueueing whether membership messages and the delegate's messages take turns at filling
 *     a packet first. Otherwise the delegate's messages always get the remaining space
 * @param countInboundPushPulls whether a push/pull that another member starts postpones this
 *     member's own push/pull in clusters of more than 32 members
 * @param minRetransmits the minimum number of copies of a broadcast, capped at the number of
 *     members. Serf's counts are low for small clusters: with 8 members, each member misses 1 join
 *     in 100, and with 90 members, 1 event in 40
 */
public record Pacing(
    Duration eagerDelay,
    int eagerFanout,
    int packetsPerPeer,
    int extraBytesPerSecond,
    boolean roundRobinPeers,
    boolean fairQueueing,
    boolean countInboundPushPulls,
    int minRetransmits) {

  /** The default byte budget: 2 Mbit/s. */
  public static final int EXTRA_BYTES_PER_SECOND = 256 * 1024;

  /** Serf's pacing: each tick sends one packet to each of a few random peers. */
  public static final Pacing SERF = new Pacing(Duration.ZERO, 0, 1, 0, false, false, false, 0);

  /** Eager gossip with up to 8 packets per peer, within the default byte budget. */
  public static final Pacing EAGER = eager(EXTRA_BYTES_PER_SECOND);

  public Pacing {
    if (eagerDelay.isNegative()
        || eagerFanout < 0
        || extraBytesPerSecond < 0
        || minRetransmits < 0) {
      throw new IllegalArgumentException(
          "eagerFanout (%d), eagerDelay (%s), extraBytesPerSecond (%d) and minRetransmits (%d) must not be negative"
              .formatted(eagerFanout, eagerDelay, extraBytesPerSecond, minRetransmits));
    }
    if (packetsPerPeer < 1) {
      throw new IllegalArgumentException(
          "packetsPerPeer is %d, but must be at least 1".formatted(packetsPerPeer));
    }
  }

  /** Returns {@link #EAGER} with a different byte budget. */
  public static Pacing eager(int extraBytesPerSecond) {
    return new Pacing(Duration.ofMillis(20), 4, 8, extraBytesPerSecond, true, true, true, 12);
  }
}
