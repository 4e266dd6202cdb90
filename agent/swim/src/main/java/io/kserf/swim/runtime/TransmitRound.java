package io.kserf.swim.runtime;

/**
 * One round of packets to one peer. It sends each message at most once.
 *
 * @param number unique for each round, from 1
 * @param maxTransmits only broadcasts that were sent fewer times than this. An eager round never
 *     sends their last copy: callers that wait for a broadcast rely on the time that it takes
 */
public record TransmitRound(long number, int maxTransmits) {
  private static final int ANY = Integer.MAX_VALUE;

  /** A round in which everything that is queued may be sent. */
  public static TransmitRound ofAll(long number) {
    return new TransmitRound(number, ANY);
  }

  /** Whether this round is sent ahead of the ticks. */
  public boolean isEager() {
    return maxTransmits < ANY;
  }
}
