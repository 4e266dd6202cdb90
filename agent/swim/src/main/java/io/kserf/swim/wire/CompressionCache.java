package io.kserf.swim.wire;

import java.util.Arrays;

/**
 * Compresses packets and caches the last few results, because each packet is sent to several peers
 * and a burst takes several packets per peer. This class is not thread-safe.
 */
final class CompressionCache {
  /** Shorter packets are mostly pings, and do not shrink. */
  private static final int MIN_BYTES = 80;

  /** The number of packets that one peer can receive at once. */
  private static final int MAX_ENTRIES = 8;

  private final Lzw.Compressor lzw;
  private final byte[][] plain = new byte[MAX_ENTRIES][0];
  private final byte[][] wrapped = new byte[MAX_ENTRIES][0];
  private int oldest;

  /**
   * @param secret see {@link Lzw.Compressor}
   */
  CompressionCache(int secret) {
    this.lzw = new Lzw.Compressor(secret);
  }

  /**
   * Compresses a message if that makes it shorter. The argument and the result must not be changed
   * afterwards.
   */
  byte[] wrapIfShorter(byte[] message) {
    if (message.length < MIN_BYTES) {
      return message;
    }
    for (int i = 0; i < MAX_ENTRIES; i++) {
      if (Arrays.equals(message, plain[i])) {
        return wrapped[i];
      }
    }
    byte[] compressed = Compression.wrap(message, lzw);
    byte[] result = compressed.length < message.length ? compressed : message;
    plain[oldest] = message;
    wrapped[oldest] = result;
    oldest = (oldest + 1) % MAX_ENTRIES;
    return result;
  }
}
