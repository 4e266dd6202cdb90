package io.kserf.swim.wire;

import io.kserf.swim.DropReason;
import io.kserf.swim.MalformedMessageException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/** The checksum layer of datagrams: a big-endian IEEE CRC-32 of all bytes that follow it. */
public final class Crc {
  public static final int HEADER_BYTES = 5;

  private Crc() {}

  static byte[] wrap(byte[] message) {
    var wrapped = ByteBuffer.allocate(HEADER_BYTES + message.length);
    wrapped.put((byte) MessageType.HAS_CRC).putInt(checksum(message, 0, message.length));
    return wrapped.put(message).array();
  }

  /** Returns whether the bytes start with a checksum. */
  public static boolean isPresent(byte[] bytes, int from, int length) {
    return length >= HEADER_BYTES && bytes[from] == MessageType.HAS_CRC;
  }

  /**
   * @throws MalformedMessageException if the checksum does not match the bytes after it
   */
  public static void verify(byte[] bytes, int from, int length) {
    int claimed = claimed(bytes, from);
    int actual = checksum(bytes, from + HEADER_BYTES, length - HEADER_BYTES);
    if (claimed != actual) {
      throw new MalformedMessageException(
          DropReason.CHECKSUM,
          "Got invalid checksum for UDP packet: %x, %x".formatted(actual, claimed));
    }
  }

  /** Returns the checksum that the header states. */
  public static int claimed(byte[] bytes, int from) {
    return ByteBuffer.wrap(bytes).getInt(from + 1);
  }

  private static int checksum(byte[] bytes, int from, int length) {
    var crc = new CRC32();
    crc.update(bytes, from, length);
    return (int) crc.getValue();
  }
}
