package io.kserf.swim.wire;

import java.util.Arrays;

/** Concatenates byte arrays. */
final class Bytes {
  private Bytes() {}

  /** Concatenates two arrays. If the first is empty, the second is returned without a copy. */
  static byte[] concat(byte[] first, byte[] second) {
    if (first.length == 0) {
      return second;
    }
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
