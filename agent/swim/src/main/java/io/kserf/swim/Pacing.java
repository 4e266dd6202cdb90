package io.kserf.swim;

import java.time.Duration;

/**
 * How soon a member gossips, how much, and to which peers; and whether it detects failures as
 * Kserf's members do.
 *
 * @param eagerDelay the pause between two rounds of eager gossip, which is sent ahead of the ticks.
 *     Messages of a burst share packets that way; the first one waits for 2 ms. While new messages
 *     keep coming, the pause doubles, up to a quarter of the gossip interval
 * @param eagerFanout how many peers get a broadcast ahead of the ticks: the neighbours on as many
 *     {@code DisseminationRings}. 0 turns eager gossip off, and two rules that save gossip in large
 *     clusters: the extra push/pull after many joins ({@code JoinBurstSync}), and that a joining
 *     member does not gossip the state that it receives
 * @param packetsPerPeer how many packets a peer may get at once if the queued messages do not fit
 *     into one. With more than one, packets are filled up to their compressed size
 * @param extraBytesPerSecond the most bytes for eager gossip, and for all packets after the first
 *     to a peer at a tick
 * @param roundRobinPeers whether every member gets gossip once before any gets it a second time;
 *     otherwise peers are random
 * @param fairQueueing whether membership messages and the delegate's messages take turns at filling
 *     a packet first; otherwise the delegate's always get the room that is left
 * @param extendedFailureDetection whether {@code NeighbourWatch} probes some members more often;
 *     late answers count; a member that gets no answers announces that it is alive; {@link
 *     Timing#failureTimeout} applies; what a suspect's port did changes the {@code
 *     SuspicionTimeout}; suspicions are sent directly to the suspect, and refutations directly to
 *     members that missed them; a member that was not suspected can refute its death; {@code
 *     AddressConflicts} are resolved by a probe; and nacks are sent early enough to arrive in time.
 *     Otherwise all that is as in Serf
 * @param countInboundPushPulls whether, with more than 32 members, a push/pull that another member
 *     starts postpones this member's own; otherwise both take place
 * @param minRetransmits the least number of copies of a broadcast, but no more than there are
 *     members. Serf's numbers are low for small clusters: with 8 members, each misses one join in a
 *     hundred; with 90, one event in forty
 */
public record Pacing(
    Duration eagerDelay,
    int eagerFanout,
    int packetsPerPeer,
    int extraBytesPerSecond,
    boolean roundRobinPeers,
    boolean fairQueueing,
    boolean extendedFailureDetection,
    boolean countInboundPushPulls,
    int minRetransmits) {
  /** 2 Mbit/s. */
  public static final int EXTRA_BYTES_PER_SECOND = 256 * 1024;

  /** As Serf: one packet per peer at each tick, to random peers. */
  public static final Pacing SERF =
      new Pacing(Duration.ZERO, 0, 1, 0, false, false, false, false, 0);

  /** Eager gossip and up to 8 packets per peer, within 2 Mbit/s. */
  public static final Pacing EAGER =
      new Pacing(Duration.ofMillis(20), 4, 8, EXTRA_BYTES_PER_SECOND, true, true, true, true, 12);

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

  /** The same pacing with another byte budget. */
  public Pacing withExtraBytesPerSecond(int bytes) {
    return new Pacing(
        eagerDelay,
        eagerFanout,
        packetsPerPeer,
        bytes,
        roundRobinPeers,
        fairQueueing,
        extendedFailureDetection,
        countInboundPushPulls,
        minRetransmits);
  }
}
