package io.kserf.swim.msgpack;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes msgpack. Gossip uses the legacy format, in which strings and byte arrays have the same
 * types and neither {@code str8} nor a {@code bin} type exists (the oldest Serf drops a message
 * that has one where it expects a string). Serf's RPC uses the {@linkplain #modern modern} one.
 *
 * <p>A struct is a map of all its fields in ascending order of their names, and the caller keeps
 * that order:
 *
 * <pre>{@code
 * out.mapHeader(2).field("LTime").unsigned(time).field("Node").string(name);
 * }</pre>
 *
 * <p>Not thread-safe.
 */
public final class MsgpackWriter {
  private final IntegerEncoding integerEncoding;
  private final boolean modern;
  private byte[] buffer;
  private int length;

  /** Creates a writer with {@link IntegerEncoding#UNSIGNED} for messages of typical size. */
  public MsgpackWriter() {
    this(IntegerEncoding.UNSIGNED);
  }

  public MsgpackWriter(IntegerEncoding integerEncoding) {
    this(integerEncoding, 128);
  }

  /**
   * @param capacity the initial buffer size in bytes. The buffer grows as needed
   */
  public MsgpackWriter(IntegerEncoding integerEncoding, int capacity) {
    this(integerEncoding, capacity, false);
  }

  private MsgpackWriter(IntegerEncoding integerEncoding, int capacity, boolean modern) {
    this.integerEncoding = integerEncoding;
    this.modern = modern;
    this.buffer = new byte[capacity];
  }

  /**
   * Creates a writer that uses the {@code bin} types for byte arrays, and {@code str8} for strings
   * of 32 to 255 bytes.
   */
  public static MsgpackWriter modern() {
    return new MsgpackWriter(IntegerEncoding.UNSIGNED, 128, true);
  }

  /** Returns a copy of the written bytes. */
  public byte[] toByteArray() {
    return Arrays.copyOf(buffer, length);
  }

  /** Writes one byte without msgpack encoding, such as a message type. */
  public MsgpackWriter rawByte(int value) {
    reserve(1);
    buffer[length++] = (byte) value;
    return this;
  }

  /** Writes bytes without a msgpack header. */
  public MsgpackWriter rawBytes(byte[] bytes) {
    reserve(bytes.length);
    System.arraycopy(bytes, 0, buffer, length, bytes.length);
    length += bytes.length;
    return this;
  }

  public MsgpackWriter nil() {
    return rawByte(0xc0);
  }

  public MsgpackWriter bool(boolean value) {
    return rawByte(value ? 0xc3 : 0xc2);
  }

  /** Writes all 64 bits as a value from 0 to 2^64-1. */
  public MsgpackWriter unsigned(long value) {
    if (value >>> 7 == 0) {
      return rawByte((int) value);
    }
    if (value >>> 8 == 0) {
      return number(0xcc, value, 1);
    }
    if (value >>> 16 == 0) {
      return number(0xcd, value, 2);
    }
    return value >>> 32 == 0 ? number(0xce, value, 4) : number(0xcf, value, 8);
  }

  public MsgpackWriter signed(long value) {
    if (value >= 0 && integerEncoding == IntegerEncoding.UNSIGNED) {
      return unsigned(value);
    }
    if (value >= -32 && value <= 127) {
      return rawByte((int) value);
    }
    // Serf's newer library uses int8 only for negative values. Values from 0 to 127 were handled
    // above.
    if (value == (byte) value) {
      return number(0xd0, value, 1);
    }
    if (value == (short) value) {
      return number(0xd1, value, 2);
    }
    return value == (int) value ? number(0xd2, value, 4) : number(0xd3, value, 8);
  }

  public MsgpackWriter float64(double value) {
    return number(0xcb, Double.doubleToRawLongBits(value), 8);
  }

  /** Writes the name of a struct field, which is short ASCII text. */
  public MsgpackWriter field(String name) {
    return string(name);
  }

  public MsgpackWriter string(String value) {
    int chars = value.length();
    int start = length;
    rawHeader(chars);
    reserve(chars);
    for (int i = 0; i < chars; i++) {
      char c = value.charAt(i);
      if (c >= 0x80) {
        length = start;
        byte[] encoded = GoString.encode(value);
        return rawHeader(encoded.length).rawBytes(encoded);
      }
      buffer[length++] = (byte) c;
    }
    return this;
  }

  /**
   * Writes a byte array. {@code null} is written as nil, which Go distinguishes from an empty
   * array.
   */
  public MsgpackWriter bytes(byte @Nullable [] value) {
    if (value == null) {
      return nil();
    }
    return (modern ? binaryHeader(value.length) : rawHeader(value.length)).rawBytes(value);
  }

  public MsgpackWriter arrayHeader(int count) {
    if (count < 16) {
      return rawByte(0x90 | count);
    }
    return count < 1 << 16 ? number(0xdc, count, 2) : number(0xdd, count, 4);
  }

  /**
   * @param count the number of entries that follow
   */
  public MsgpackWriter mapHeader(int count) {
    if (count < 16) {
      return rawByte(0x80 | count);
    }
    return count < 1 << 16 ? number(0xde, count, 2) : number(0xdf, count, 4);
  }

  private MsgpackWriter rawHeader(int count) {
    if (count < 32) {
      return rawByte(0xa0 | count);
    }
    if (modern && count < 1 << 8) {
      return number(0xd9, count, 1);
    }
    return count < 1 << 16 ? number(0xda, count, 2) : number(0xdb, count, 4);
  }

  private MsgpackWriter binaryHeader(int count) {
    if (count < 1 << 8) {
      return number(0xc4, count, 1);
    }
    return count < 1 << 16 ? number(0xc5, count, 2) : number(0xc6, count, 4);
  }

  private MsgpackWriter number(int type, long value, int bytes) {
    reserve(1 + bytes);
    buffer[length++] = (byte) type;
    for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8) {
      buffer[length++] = (byte) (value >>> shift);
    }
    return this;
  }

  private void reserve(int more) {
    if (buffer.length - length < more) {
      buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, length + more));
    }
  }
}
