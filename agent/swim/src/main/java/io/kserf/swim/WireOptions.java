package io.kserf.swim;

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

  public WireOptions withLabel(String other) {
    return new WireOptions(other, compression, udpBufferSize);
  }

  public WireOptions withCompression(boolean on) {
    return new WireOptions(label, on, udpBufferSize);
  }
}
