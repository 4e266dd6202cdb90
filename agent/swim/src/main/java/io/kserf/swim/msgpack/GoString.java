package io.kserf.swim.msgpack;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;

/**
 * Converts Go strings, which can hold any bytes but are UTF-8 by convention. A name that is not
 * valid UTF-8 must encode back to the same bytes, or gossip about it would create another member.
 * Each invalid byte is therefore decoded to the lone surrogate {@code U+DC00 + byte}, which never
 * occurs in valid text, and is encoded back to that byte. PEP 383 uses the same technique.
 */
public final class GoString {
  private static final int ESCAPE = 0xdc00;

  private GoString() {}

  /** Decodes bytes so that {@link #encode} returns the same bytes. */
  public static String decode(byte[] bytes, int from, int length) {
    String text = new String(bytes, from, length, UTF_8);
    // Malformed input is decoded to U+FFFD. A genuine U+FFFD takes the slow path, too.
    return text.indexOf(0xfffd) < 0 ? text : decodeWithEscapes(bytes, from, from + length);
  }

  public static byte[] encode(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    for (int i = 0; i < text.length(); i++) {
      if (isEscape(text.charAt(i))) {
        return encodeWithEscapes(text, bytes.length);
      }
    }
    return bytes;
  }

  private static String decodeWithEscapes(byte[] bytes, int from, int to) {
    var in = ByteBuffer.wrap(bytes, from, to - from);
    var text = CharBuffer.allocate(to - from);
    CharsetDecoder decoder = UTF_8.newDecoder();
    while (decoder.decode(in, text, true).isError()) {
      text.put((char) (ESCAPE + (in.get() & 0xff)));
    }
    return text.flip().toString();
  }

  private static boolean isEscape(char c) {
    return c >= ESCAPE + 0x80 && c <= ESCAPE + 0xff;
  }

  private static byte[] encodeWithEscapes(String text, int length) {
    var in = CharBuffer.wrap(text);
    var bytes = ByteBuffer.allocate(length);
    CharsetEncoder encoder = UTF_8.newEncoder();
    while (encoder.encode(in, bytes, true).isError()) {
      char surrogate = in.get();
      bytes.put(isEscape(surrogate) ? (byte) (surrogate - ESCAPE) : (byte) '?');
    }
    return bytes.array();
  }
}
