package io.kserf.serf.wire;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackReader;

/**
 * Reads Lamport times, which are unsigned 64-bit integers on the wire. Clocks start at 1 and only
 * forged messages come near 2^63. Higher times are rejected here, so that all other code can
 * compare times as signed numbers.
 */
final class LamportTime {
  private LamportTime() {}

  /**
   * Reads one of many times in a message. A time above 2^63-1 must not invalidate the whole
   * message: it is returned as 2^63-1, which no member accepts either.
   */
  static long readOneOfMany(MsgpackReader in) {
    long time = in.uint64();
    return time < 0 ? Long.MAX_VALUE : time;
  }

  static long read(MsgpackReader in) {
    long time = in.uint64();
    if (time < 0) {
      throw new MalformedMessageException(
          "Lamport time " + Long.toUnsignedString(time) + " is beyond 2^63-1");
    }
    return time;
  }
}
