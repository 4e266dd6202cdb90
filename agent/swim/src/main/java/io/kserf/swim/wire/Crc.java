package io.kserf.swim.wire;

import io.kserf.swim.DropReason;
import io.kserf.swim.MalformedMessageException;
import java.util.zip.CRC32;

/** The checksum layer: IEEE CRC-32, big endian, over all bytes after it. Datagrams only. */
public final class Crc {
  public static final int HEADER_BYTES = 5;

  private Crc() {}

  static byte[] wrap(byte[] message) {
    int sum = checksum(message, 0, message.length);
    byte[] wrapped = new byte[HEADER_BYTES + message.length];
    wrapped[0] = MessageType.HAS_CRC;
    for (int i = 0; i < 4; i++) {
      wrapped[1 + i] = (byte) (sum >>> 24 - 8 * i);
    }
    System.arraycopy(message, 0, wrapped, HEADER_BYTES, message.length);
    return wrapped;
  }

  /** Whether the bytes begin with a checksum. */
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

  /** The sum in the header. */
  public static int claimed(byte[] bytes, int from) {
    int claimed = 0;
    for (int i = 1; i < HEADER_BYTES; i++) {
      claimed = claimed << 8 | bytes[from + i] & 0xff;
    }
    return claimed;
  }

  private static int checksum(byte[] bytes, int from, int length) {
    var crc = new CRC32();
    crc.update(bytes, from, length);
    return (int) crc.getValue();
  }
}
