package io.kserf.serf.wire;

import io.kserf.swim.MalformedMessageException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/** Decompresses Snappy's raw format: a length, then literal bytes and copies of earlier ones. */
final class Snappy {
  /** A copy of 64 bytes takes 3. */
  private static final int MAX_EXPANSION = 22;

  private Snappy() {}

  /**
   * @throws BufferUnderflowException if it breaks off
   */
  static byte[] decompress(ByteBuffer data) {
    ByteBuffer in = data.duplicate();
    long length = ProtobufFields.varint(in);
    if (length < 0 || length > (long) in.remaining() * MAX_EXPANSION) {
      throw new MalformedMessageException("compressed data cannot have " + length + " bytes");
    }
    var out = ByteBuffer.allocate((int) length);
    while (in.hasRemaining()) {
      int tag = in.get() & 0xff;
      int size = tag >>> 2;
      switch (tag & 3) {
        case 0 -> {
          long literal = 1 + (size < 60 ? size : littleEndian(in, size - 59));
          requireRoom(out, literal);
          out.put(ProtobufFields.slice(in, literal));
        }
        case 1 -> copy(out, 4 + (size & 7), (tag >>> 5) << 8 | littleEndian(in, 1));
        case 2 -> copy(out, 1 + size, littleEndian(in, 2));
        default -> copy(out, 1 + size, littleEndian(in, 4));
      }
    }
    if (out.hasRemaining()) {
      throw new BufferUnderflowException();
    }
    return out.array();
  }

  /** Byte by byte, as a copy may overlap with itself. */
  private static void copy(ByteBuffer out, int size, long distance) {
    requireRoom(out, size);
    if (distance == 0 || distance > out.position()) {
      throw new MalformedMessageException("compressed data refers to bytes before its start");
    }
    for (int i = 0; i < size; i++) {
      out.put(out.get(out.position() - (int) distance));
    }
  }

  private static void requireRoom(ByteBuffer out, long size) {
    if (size > out.remaining()) {
      throw new MalformedMessageException("compressed data is longer than it says");
    }
  }

  private static long littleEndian(ByteBuffer in, int bytes) {
    long value = 0;
    for (int i = 0; i < bytes; i++) {
      value |= (in.get() & 0xffL) << (8 * i);
    }
    return value;
  }
}
