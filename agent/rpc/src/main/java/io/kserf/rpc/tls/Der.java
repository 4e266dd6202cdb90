package io.kserf.rpc.tls;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Optional;

/** The subset of DER (X.690) that is needed to convert older private key formats to PKCS#8. */
final class Der {
  static final int INTEGER = 0x02;
  static final int OCTET_STRING = 0x04;
  static final int SEQUENCE = 0x30;

  private static final int LONG_FORM = 0x80;

  private Der() {}

  static byte[] element(int tag, byte[]... parts) {
    int length = 0;
    for (byte[] part : parts) {
      length += part.length;
    }
    var out = new ByteArrayOutputStream(length + 5);
    out.write(tag);
    if (length < LONG_FORM) {
      out.write(length);
    } else {
      int bytes = (Integer.SIZE - Integer.numberOfLeadingZeros(length) + 7) / Byte.SIZE;
      out.write(LONG_FORM | bytes);
      for (int i = bytes - 1; i >= 0; i--) {
        out.write(length >>> (i * Byte.SIZE));
      }
    }
    for (byte[] part : parts) {
      out.writeBytes(part);
    }
    return out.toByteArray();
  }

  /** Returns the contents of a sequence's first direct child that has this tag. */
  static Optional<byte[]> child(byte[] sequence, int tag) {
    var whole = new Cursor(sequence, 0, sequence.length);
    if (!whole.hasNext() || whole.tag() != SEQUENCE) {
      return Optional.empty();
    }
    var children = new Cursor(sequence, whole.contentStart(), whole.contentEnd());
    for (; children.hasNext(); children = children.next()) {
      if (children.tag() == tag) {
        return Optional.of(
            Arrays.copyOfRange(sequence, children.contentStart(), children.contentEnd()));
      }
    }
    return Optional.empty();
  }

  /** The element that begins at {@code start}, within what ends at {@code end}. */
  private record Cursor(byte[] bytes, int start, int end) {
    /** Whether a whole element with a plain tag and a length below 2^23 stands here. */
    boolean hasNext() {
      return end - start >= 2
          && end - start >= 2 + lengthBytes()
          && lengthBytes() <= 3
          && contentEnd() <= end;
    }

    int tag() {
      return bytes[start] & 0xff;
    }

    private int lengthBytes() {
      int first = bytes[start + 1] & 0xff;
      return first < LONG_FORM ? 0 : first - LONG_FORM;
    }

    int contentStart() {
      return start + 2 + lengthBytes();
    }

    int contentEnd() {
      int length = lengthBytes() == 0 ? bytes[start + 1] & 0xff : 0;
      for (int i = 0; i < lengthBytes(); i++) {
        length = length << Byte.SIZE | bytes[start + 2 + i] & 0xff;
      }
      return contentStart() + length;
    }

    Cursor next() {
      return new Cursor(bytes, contentEnd(), end);
    }
  }
}
