package io.kserf.swim.wire;

import io.kserf.swim.MalformedMessageException;
import java.util.List;

/** Several messages in one datagram, each of at most 65,535 bytes. */
public final class Compound {
  /**
   * The most messages in one compound that every version of Serf can decode: memberlist before
   * 0.2.4 computes the size of the table of lengths in 8 bits.
   */
  public static final int MAX_PARTS = 127;

  /** The bytes of a compound beyond its parts. */
  public static final int OVERHEAD_BYTES = 2;

  /** The bytes for each part beyond its own. */
  public static final int PART_OVERHEAD_BYTES = 2;

  private static final int MAX_PARTS_OF_FORMAT = 255;
  private static final String DECODE_FAILED = "Failed to decode compound request";

  private Compound() {}

  /**
   * One compound of all the messages, with their type bytes.
   *
   * @throws IllegalArgumentException if there are more than 255 or one is too long
   */
  public static byte[] of(List<byte[]> messages) {
    int count = messages.size();
    if (count > MAX_PARTS_OF_FORMAT) {
      throw new IllegalArgumentException("a compound cannot hold " + count + " messages");
    }
    int length = OVERHEAD_BYTES;
    for (byte[] message : messages) {
      length += PART_OVERHEAD_BYTES + message.length;
    }
    byte[] bytes = new byte[length];
    bytes[0] = MessageType.COMPOUND;
    bytes[1] = (byte) count;
    int table = OVERHEAD_BYTES;
    int body = OVERHEAD_BYTES + PART_OVERHEAD_BYTES * count;
    for (byte[] message : messages) {
      if (message.length >= 1 << 16) {
        throw new IllegalArgumentException(
            "a compound cannot hold a message of " + message.length + " bytes");
      }
      bytes[table++] = (byte) (message.length >>> 8);
      bytes[table++] = (byte) message.length;
      System.arraycopy(message, 0, bytes, body, message.length);
      body += message.length;
    }
    return bytes;
  }

  /** One packet of all the messages: a compound, or a single message as it is. */
  public static byte[] packet(List<byte[]> messages) {
    return messages.size() == 1 ? messages.getFirst() : of(messages);
  }

  /** Receives the position of each part of a compound. */
  public interface Parts {
    void onPart(int from, int length);
  }

  /**
   * Checks that a compound contains the lengths of all its parts.
   *
   * @throws MalformedMessageException if not: then none of its parts can be located
   */
  public static void requireLengths(byte[] bytes, int from, int length) {
    if (length < OVERHEAD_BYTES) {
      throw new MalformedMessageException("missing compound length byte").causing(DECODE_FAILED);
    }
    if (length < OVERHEAD_BYTES + PART_OVERHEAD_BYTES * (bytes[from + 1] & 0xff)) {
      throw new MalformedMessageException("truncated len slice").causing(DECODE_FAILED);
    }
  }

  public static MalformedMessageException truncated(int parts) {
    return new MalformedMessageException("Compound request had " + parts + " truncated messages");
  }

  /**
   * Passes on the complete parts in order, and returns how many parts at the end are missing or
   * truncated. The lengths of all parts must be present.
   */
  public static int split(byte[] bytes, int from, int length, Parts parts) {
    int count = bytes[from + 1] & 0xff;
    int table = from + OVERHEAD_BYTES;
    int body = table + PART_OVERHEAD_BYTES * count;
    int end = from + length;
    for (int i = 0; i < count; i++, table += PART_OVERHEAD_BYTES) {
      int partLength = (bytes[table] & 0xff) << 8 | bytes[table + 1] & 0xff;
      if (partLength > end - body) {
        return count - i;
      }
      parts.onPart(body, partLength);
      body += partLength;
    }
    return 0;
  }
}
