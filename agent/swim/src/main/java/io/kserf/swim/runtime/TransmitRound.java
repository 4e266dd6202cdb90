package io.kserf.swim.runtime;

/**
 * One round of packets to one peer. A round sends each message at most once.
 *
 * @param number identifies the round, starting at 1
 * @param maxTransmits only broadcasts with fewer transmissions are sent. An eager round never sends
 *     the last copy, because callers that wait for a broadcast rely on the time that it takes
 */
public record TransmitRound(long number, int maxTransmits) {
  private static final int ANY = Integer.MAX_VALUE;

  /** Creates a round that may send any queued message. */
  public static TransmitRound ofAll(long number) {
    return new TransmitRound(number, ANY);
  }

  /** Returns whether this round is sent ahead of the gossip ticks. */
  public boolean isEager() {
    return maxTransmits < ANY;
  }
}
