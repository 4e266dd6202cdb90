package io.kserf.swim.gossip;

/**
 * Estimates from earlier packets how many uncompressed bytes fit into one compressed gossip packet.
 * The messages of a burst are similar and compress to about a third of their size, so a packet can
 * hold three times as many.
 */
final class CompressionEstimate {
  /** Limits how many messages are lost with a single packet. */
  static final int MAX_RATIO = 4;

  /** Allows for the next packet compressing slightly worse than the previous packet. */
  private static final double SAFETY_FACTOR = 0.9;

  private double ratio = 1;

  /**
   * Returns how many uncompressed bytes to put into a packet with {@code room} bytes of space. The
   * result is at least {@code room}.
   */
  int plainBytesFor(int room) {
    return (int) (room * ratio);
  }

  /**
   * Updates the estimate with the sizes of a sent packet. Short packets are ignored, because they
   * compress worse than full packets.
   *
   * @param room the space in a packet, in bytes
   */
  void update(int plainBytes, int sealedBytes, int room) {
    if (plainBytes > room / 2) {
      ratio = Math.clamp(SAFETY_FACTOR * plainBytes / sealedBytes, 1, MAX_RATIO);
    }
  }
}
