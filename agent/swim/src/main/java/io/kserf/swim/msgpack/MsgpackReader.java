package io.kserf.swim.msgpack;

import io.kserf.swim.MalformedMessageException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads msgpack from untrusted input. It accepts everything that any Serf version accepts: any
 * integer type if the value fits, any raw, string or binary type for strings and byte arrays, and
 * nil as the zero value of any type. Each length is checked against the remaining bytes before any
 * allocation or loop. Invalid input only ever causes a {@link MalformedMessageException}.
 *
 * <p>Use {@link #struct} to read structs. This class is not thread-safe.
 */
public final class MsgpackReader {
  private static final int NIL = 0xc0;

  private final byte[] bytes;
  private final int end;
  private int position;

  public MsgpackReader(byte[] bytes) {
    this(bytes, 0, bytes.length);
  }

  /** Reads from {@code bytes}, which is not copied and must not change while it is being read. */
  public MsgpackReader(byte[] bytes, int from, int length) {
    this.bytes = bytes;
    this.position = from;
    this.end = from + length;
  }

  /** Returns the array index of the next byte. */
  public int position() {
    return position;
  }

  /** Returns the number of unread bytes. */
  public int remaining() {
    return end - position;
  }

  /** Reads one byte that is not msgpack-encoded, such as a message type. */
  public int rawByte() {
    require(1, "a byte");
    return bytes[position++] & 0xff;
  }

  /** Copies the next {@code count} bytes without decoding them. */
  public byte[] rawBytes(int count) {
    int from = advance(count);
    return Arrays.copyOfRange(bytes, from, from + count);
  }

  /** Skips {@code count} bytes and returns the index of the first. */
  public int advance(int count) {
    require(count, "raw bytes");
    int from = position;
    position += count;
    return from;
  }

  /** Skips the next value and returns true if it is nil. */
  public boolean nil() {
    if (position < end && (bytes[position] & 0xff) == NIL) {
      position++;
      return true;
    }
    return false;
  }

  public boolean bool() {
    int type = readType("a boolean");
    return switch (type) {
      case NIL, 0xc2, 0x00 -> false;
      case 0xc3, 0x01 -> true;
      default -> throw unexpected(type, "a boolean");
    };
  }

  public int uint8() {
    return (int) unsigned(8);
  }

  public int uint16() {
    return (int) unsigned(16);
  }

  public long uint32() {
    return unsigned(32);
  }

  /**
   * Reads all 64 bits. Values of 2^63 and above are negative, so compare them with {@link
   * Long#compareUnsigned}.
   */
  public long uint64() {
    return unsigned(64);
  }

  private long unsigned(int bits) {
    int at = position;
    int type = readType("an integer");
    long value = integer(type);
    boolean negative = value < 0 && type != 0xcf;
    if (negative || bits < 64 && value >>> bits != 0) {
      throw new MalformedMessageException(
          "%s at byte %d does not fit an unsigned field of %d bits"
              .formatted(
                  type == 0xcf ? Long.toUnsignedString(value) : Long.toString(value), at, bits));
    }
    return value;
  }

  public int int32() {
    int at = position;
    long value = int64();
    if (value != (int) value) {
      throw new MalformedMessageException(value + " at byte " + at + " does not fit 32 bits");
    }
    return (int) value;
  }

  public long int64() {
    int at = position;
    int type = readType("an integer");
    long value = integer(type);
    if (value < 0 && type == 0xcf) {
      throw new MalformedMessageException(
          Long.toUnsignedString(value) + " at byte " + at + " does not fit 63 bits and a sign");
    }
    return value;
  }

  public double float64() {
    int type = readType("a number");
    return switch (type) {
      case 0xca -> Float.intBitsToFloat((int) bigEndian(4));
      case 0xcb -> Double.longBitsToDouble(bigEndian(8));
      case 0xcf -> unsignedToDouble(bigEndian(8));
      default -> integer(type);
    };
  }

  private static double unsignedToDouble(long value) {
    // Halving keeps the lost bit, so that the result is rounded only once.
    return value >= 0 ? value : ((value >>> 1) | (value & 1)) * 2.0;
  }

  /** Reads a string. Nil is read as the empty string. */
  public String string() {
    if (isArray()) {
      byte[] text = bytesOfArray();
      return GoString.decode(text, 0, text.length);
    }
    int length = bytesHeader();
    return length <= 0 ? "" : GoString.decode(bytes, advance(length), length);
  }

  /** Reads a copy of a byte array, or {@code null} for nil. */
  public byte @Nullable [] bytes() {
    if (isArray()) {
      return bytesOfArray();
    }
    int length = bytesHeader();
    return length < 0 ? null : rawBytes(length);
  }

  /**
   * Reads the header of a string or byte array and checks that all of its bytes are present.
   * Returns their number, or -1 for nil.
   */
  public int bytesHeader() {
    int at = position;
    int type = readType("a string or byte array");
    if (type == NIL) {
      return -1;
    }
    if (!isText(type)) {
      throw unexpected(type, "a string or byte array");
    }
    long length = type >>> 5 == 5 ? type & 0x1f : bigEndian(MsgpackFormat.headerLength(type) - 1);
    return bounded(length, 1, "string or byte array", at);
  }

  /** Reads an array header. Returns the number of elements, or -1 for nil. */
  public int arrayHeader() {
    return arrayHeader(1);
  }

  /**
   * Reads an array header. Returns the number of elements, or -1 for nil.
   *
   * @param minElementBytes the length of the shortest possible element. If the elements cannot fit
   *     into the remaining bytes, this method fails before the caller allocates memory for them
   */
  public int arrayHeader(int minElementBytes) {
    int at = position;
    int type = readType("an array");
    if (type == NIL) {
      return -1;
    }
    if (!isArray(type)) {
      throw unexpected(type, "an array");
    }
    return bounded(entryCount(type), minElementBytes, "array", at);
  }

  /** Reads a map header. Returns the number of entries, or -1 for nil. */
  public int mapHeader() {
    int at = position;
    int type = readType("a map");
    if (type == NIL) {
      return -1;
    }
    if (!isMap(type)) {
      throw unexpected(type, "a map");
    }
    return bounded(entryCount(type), 2, "map", at);
  }

  /** Starts reading a struct with these fields. */
  public StructReader struct(StructSchema schema) {
    int type = peek();
    if (type != NIL && !isMap(type) && !isArray(type)) {
      throw unexpected(readType("a struct"), "a struct");
    }
    return new StructReader(
        this, schema, isArray(type), isArray(type) ? arrayHeader() : mapHeader());
  }

  /** Reads a map key of any type. Returns null if the key is not a field of the schema. */
  @Nullable String fieldName(StructSchema schema) {
    if (!isText(peek())) {
      skip();
      return null;
    }
    int length = bytesHeader();
    return schema.find(bytes, advance(length), length);
  }

  /**
   * Skips one value of any type. Counts the values that are left instead of recursing, so that deep
   * nesting needs no stack.
   */
  public void skip() {
    long pending = 1;
    while (pending > 0) {
      pending += skipOne() - 1;
    }
  }

  /** Skips the header and payload of a value, and returns the number of elements that follow. */
  private long skipOne() {
    int at = position;
    int type = readType("a value");
    if (type == MsgpackFormat.UNUSED) {
      throw unexpected(type, "a value");
    }
    advance(MsgpackFormat.headerLength(type) - 1);
    advance(bounded(MsgpackFormat.payloadLength(bytes, at), 1, "value", at));
    long elements = MsgpackFormat.elementCount(bytes, at);
    bounded(elements, 1, "array or map", at);
    return elements;
  }

  public boolean isArray() {
    return isArray(peek());
  }

  private static boolean isArray(int type) {
    return type >>> 4 == 9 || type == 0xdc || type == 0xdd;
  }

  private static boolean isMap(int type) {
    return type >>> 4 == 8 || type == 0xde || type == 0xdf;
  }

  private static boolean isText(int type) {
    return type >>> 5 == 5 || type >= 0xc4 && type <= 0xc6 || type >= 0xd9 && type <= 0xdb;
  }

  /** Reads the length of an array or map. The short forms store it in the type byte. */
  private long entryCount(int type) {
    return type < 0xa0 ? type & 0x0f : bigEndian(MsgpackFormat.headerLength(type) - 1);
  }

  private byte[] bytesOfArray() {
    byte[] values = new byte[arrayHeader()];
    for (int i = 0; i < values.length; i++) {
      values[i] = (byte) uint8();
    }
    return values;
  }

  /** Reads an integer. A value of type {@code 0xcf} is negative if it is 2^63 or above. */
  private long integer(int type) {
    if (type < 0x80) {
      return type;
    }
    return switch (type) {
      case NIL -> 0;
      case 0xcc -> bigEndian(1);
      case 0xcd -> bigEndian(2);
      case 0xce -> bigEndian(4);
      case 0xcf, 0xd3 -> bigEndian(8);
      case 0xd0 -> (byte) bigEndian(1);
      case 0xd1 -> (short) bigEndian(2);
      case 0xd2 -> (int) bigEndian(4);
      default -> {
        if (type < 0xe0) {
          throw unexpected(type, "an integer");
        }
        yield (byte) type;
      }
    };
  }

  private long bigEndian(int count) {
    require(count, "a number");
    long value = 0;
    for (int i = 0; i < count; i++) {
      value = value << 8 | bytes[position++] & 0xff;
    }
    return value;
  }

  private int readType(String expected) {
    require(1, expected);
    return bytes[position++] & 0xff;
  }

  private int peek() {
    require(1, "a value");
    return bytes[position] & 0xff;
  }

  private int bounded(long count, int unit, String what, int at) {
    if (count > remaining() / unit) {
      throw new MalformedMessageException(
          "%s at byte %d claims a length of %d, but only %d bytes follow"
              .formatted(what, at, count, remaining()));
    }
    return (int) count;
  }

  private void require(int count, String what) {
    if (count < 0 || count > remaining()) {
      throw new MalformedMessageException(
          "%s expected at byte %d, but only %d of %d bytes are left"
              .formatted(what, position, remaining(), count));
    }
  }

  private MalformedMessageException unexpected(int type, String expected) {
    return new MalformedMessageException(
        "%s expected at byte %d, but found type %02x".formatted(expected, position - 1, type));
  }
}
