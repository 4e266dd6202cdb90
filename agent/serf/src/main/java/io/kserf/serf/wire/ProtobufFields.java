package io.kserf.serf.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.swim.MalformedMessageException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The fields of a protobuf message, by their numbers.
 *
 * @param numbers the last value of each field that is a number
 * @param bytes all values of each field that is a text, bytes or a message
 */
record ProtobufFields(Map<Integer, Long> numbers, Map<Integer, List<ByteBuffer>> bytes) {
  /**
   * @throws BufferUnderflowException if it breaks off
   */
  static ProtobufFields read(ByteBuffer message) {
    var fields = new ProtobufFields(new HashMap<>(), new HashMap<>());
    ByteBuffer in = message.duplicate();
    while (in.hasRemaining()) {
      long tag = varint(in);
      int field = (int) (tag >>> 3);
      switch ((int) tag & 7) {
        case 0 -> fields.numbers.put(field, varint(in));
        case 1 -> slice(in, 8);
        case 2 ->
            fields.bytes.computeIfAbsent(field, _ -> new ArrayList<>()).add(slice(in, varint(in)));
        case 5 -> slice(in, 4);
        default -> throw new MalformedMessageException("protobuf field of unknown type " + tag);
      }
    }
    return fields;
  }

  static long varint(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      byte next = in.get();
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new MalformedMessageException("protobuf number of more than 64 bits");
  }

  /** The next bytes, which are not copied. */
  static ByteBuffer slice(ByteBuffer in, long length) {
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    ByteBuffer slice = in.slice(in.position(), (int) length);
    in.position(in.position() + (int) length);
    return slice;
  }

  /** 0 if it is missing. */
  long number(int field) {
    return numbers.getOrDefault(field, 0L);
  }

  List<ByteBuffer> all(int field) {
    return bytes.getOrDefault(field, List.of());
  }

  /** Empty if it is missing. */
  String text(int field) {
    return all(field).isEmpty() ? "" : UTF_8.decode(all(field).getLast().duplicate()).toString();
  }
}
