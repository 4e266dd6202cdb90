package io.kserf.swim.wire;

import io.kserf.swim.MalformedMessageException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** A compound message, which packs several messages of at most 65,535 bytes into one datagram. */
public final class Compound {
  /**
   * The maximum number of parts that every Serf version can decode. Memberlist before 0.2.4
   * computes the size of the length table in 8 bits.
   */
  public static final int MAX_PARTS = 127;

  /** The size of the compound header. */
  public static final int OVERHEAD_BYTES = 2;

  /** The size of the length field of each part. */
  public static final int PART_OVERHEAD_BYTES = 2;

  private static final int MAX_PARTS_OF_FORMAT = 255;
  private static final String DECODE_FAILED = "Failed to decode compound request";

  private Compound() {}

  /**
   * Encodes messages, including their type bytes, as one compound.
   *
   * @throws IllegalArgumentException if there are more than 255 messages, or a message is too long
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
    var bytes = ByteBuffer.allocate(length).put((byte) MessageType.COMPOUND).put((byte) count);
    for (byte[] message : messages) {
      if (message.length >= 1 << 16) {
        throw new IllegalArgumentException(
            "a compound cannot hold a message of " + message.length + " bytes");
      }
      bytes.putShort((short) message.length);
    }
    messages.forEach(bytes::put);
    return bytes.array();
  }

  /** Returns a single message unchanged, or a compound of several messages. */
  public static byte[] packet(List<byte[]> messages) {
    return messages.size() == 1 ? messages.getFirst() : of(messages);
  }

  /** Receives the position of each part of a compound. */
  public interface Parts {
    void onPart(int from, int length);
  }

  /**
   * Passes the parts of a compound to {@code parts} in order.
   *
   * @return the error if the compound is truncated. All complete parts are still passed on
   */
  public static Optional<MalformedMessageException> split(
      byte[] bytes, int from, int length, Parts parts) {
    int count = length < OVERHEAD_BYTES ? 0 : bytes[from + 1] & 0xff;
    if (length < OVERHEAD_BYTES + PART_OVERHEAD_BYTES * count) {
      String why = length < OVERHEAD_BYTES ? "missing compound length byte" : "truncated len slice";
      return Optional.of(new MalformedMessageException(why).causing(DECODE_FAILED));
    }

    int table = from + OVERHEAD_BYTES;
    int body = table + PART_OVERHEAD_BYTES * count;
    int end = from + length;
    for (int i = 0; i < count; i++, table += PART_OVERHEAD_BYTES) {
      int partLength = (bytes[table] & 0xff) << 8 | bytes[table + 1] & 0xff;
      if (partLength > end - body) {
        String why = "Compound request had " + (count - i) + " truncated messages";
        return Optional.of(new MalformedMessageException(why));
      }
      parts.onPart(body, partLength);
      body += partLength;
    }
    return Optional.empty();
  }
}
