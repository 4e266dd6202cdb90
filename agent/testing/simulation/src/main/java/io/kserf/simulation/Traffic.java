package io.kserf.simulation;

/** The bytes that a host has sent and received, including IP, UDP and TCP headers. */
public final class Traffic {
  private static final int DATAGRAM_HEADER_BYTES = 28;
  private static final int SEGMENT_HEADER_BYTES = 40;
  private static final int SEGMENT_BYTES = 1460;

  private long datagramBytesSent;
  private long streamBytesSent;
  private long bytesReceived;

  /** Returns the size with headers. */
  int sentDatagram(int bytes) {
    int sent = bytes + DATAGRAM_HEADER_BYTES;
    datagramBytesSent += sent;
    return sent;
  }

  void receivedDatagram(int bytes) {
    bytesReceived += bytes + DATAGRAM_HEADER_BYTES;
  }

  /** Returns the size with headers. */
  int sentOnStream(int bytes) {
    int sent = withHeaders(bytes);
    streamBytesSent += sent;
    return sent;
  }

  void receivedOnStream(int bytes) {
    bytesReceived += withHeaders(bytes);
  }

  private static int withHeaders(int bytes) {
    int segments = Math.max(1, (bytes + SEGMENT_BYTES - 1) / SEGMENT_BYTES);
    return bytes + segments * SEGMENT_HEADER_BYTES;
  }

  public long datagramBytesSent() {
    return datagramBytesSent;
  }

  public long bytesSent() {
    return datagramBytesSent + streamBytesSent;
  }

  public long bytesReceived() {
    return bytesReceived;
  }
}
