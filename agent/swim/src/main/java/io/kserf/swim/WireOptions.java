package io.kserf.swim;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Controls how messages are encoded as packets and streams.
 *
 * @param label memberlist's label, or empty for none. Messages with another label are dropped
 * @param compression whether to compress messages that become shorter as a result. Both forms are
 *     always accepted
 * @param udpBufferSize the size in bytes up to which packets are filled. As in memberlist, a
 *     checksum and one length field are not counted
 */
public record WireOptions(String label, boolean compression, int udpBufferSize) {

  /** Serf's options. A packet of 1,400 bytes fits into an Ethernet frame with all headers. */
  public static final WireOptions SERF = new WireOptions("", true, 1400);

  /**
   * The smallest packet size that holds an encrypted query or response of Serf's default 1,024
   * bytes.
   */
  public static final int MIN_PACKET_BYTES = 1100;

  /** The checksum and the length field that {@code udpBufferSize} does not count. */
  private static final int UNCOUNTED_BYTES = 5 + 2;

  /** The label header, the encryption overhead, and the type byte of a user message. */
  private static final int ENVELOPE_BYTES = 2 + 29 + 1;

  public WireOptions withCompression(boolean on) {
    return new WireOptions(label, on, udpBufferSize);
  }

  /**
   * Limits the UDP payload of gossip packets, including all layers, to {@code bytes}.
   *
   * @throws IllegalArgumentException if the size is below {@link #MIN_PACKET_BYTES} or above Serf's
   *     1,400 bytes
   */
  public WireOptions withPacketSize(int bytes) {
    if (bytes < MIN_PACKET_BYTES || bytes > SERF.udpBufferSize) {
      throw new IllegalArgumentException(
          "packet size %d must be between %d and %d bytes"
              .formatted(bytes, MIN_PACKET_BYTES, SERF.udpBufferSize));
    }
    return new WireOptions(label, compression, bytes - UNCOUNTED_BYTES);
  }

  /** Returns the size of the largest user message that fits into an encrypted packet of its own. */
  public int maxUserMessageBytes() {
    return udpBufferSize - ENVELOPE_BYTES - label.getBytes(UTF_8).length;
  }
}
