package io.kserf.rpc.tls;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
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
    try {
      var in = ByteBuffer.wrap(sequence);
      ByteBuffer children = (in.get() & 0xff) == SEQUENCE ? contents(in) : ByteBuffer.allocate(0);
      while (children.hasRemaining()) {
        boolean isWanted = (children.get() & 0xff) == tag;
        ByteBuffer child = contents(children);
        if (isWanted) {
          byte[] bytes = new byte[child.remaining()];
          child.get(bytes);
          return Optional.of(bytes);
        }
      }
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      // The key is truncated or corrupted.
    }
    return Optional.empty();
  }

  /** Consumes the length and contents of an element, and returns the contents. */
  private static ByteBuffer contents(ByteBuffer in) {
    int first = in.get() & 0xff;
    int length = first < LONG_FORM ? first : 0;
    for (int i = LONG_FORM; i < first; i++) {
      length = length << Byte.SIZE | in.get() & 0xff;
    }
    ByteBuffer contents = in.slice(in.position(), length);
    in.position(in.position() + length);
    return contents;
  }
}
