package io.kserf.swim.gossip;

/**
 * Estimates how many plain bytes fit into one compressed gossip packet, from the packets sent
 * before. The messages of a burst are alike and shrink to a third, so a packet holds three times as
 * many.
 */
final class CompressionEstimate {
  /** The upper limit: a lost packet should not lose too many messages. */
  static final int MAX_RATIO = 4;

  /** The next packet may shrink a little less than the last one. */
  private static final double SAFETY_FACTOR = 0.9;

  private double ratio = 1;

  /**
   * The number of plain bytes to put into a packet that holds {@code room} bytes uncompressed.
   * Never less than {@code room}.
   */
  int plainBytesFor(int room) {
    return (int) (room * ratio);
  }

  /**
   * Updates the estimate with the size of a packet. Short packets are ignored: they shrink less
   * than full ones.
   *
   * @param room what fits uncompressed
   */
  void update(int plainBytes, int sealedBytes, int room) {
    if (plainBytes > room / 2) {
      ratio = Math.clamp(SAFETY_FACTOR * plainBytes / sealedBytes, 1, MAX_RATIO);
    }
  }
}
