package io.kserf.serf.keys;

import io.kserf.serf.SerfException;
import java.util.Base64;

/** Decodes keys as users enter them: standard base64 with padding. */
public final class KeyText {
  private KeyText() {}

  /**
   * @throws SerfException with Serf's message, which contains the position of the first invalid
   *     byte
   */
  public static byte[] decode(String text) {
    int invalid = firstInvalid(text);
    if (invalid >= 0) {
      throw new SerfException("illegal base64 data at input byte " + invalid);
    }
    return Base64.getMimeDecoder().decode(text);
  }

  /**
   * Returns the position that Go's decoder reports as invalid, or -1. Line breaks are allowed
   * anywhere.
   */
  private static int firstInvalid(String text) {
    int digits = 0;
    int groupStart = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\r' || c == '\n') {
        continue;
      }
      if (c == '=') {
        return firstInvalidInPadding(text, i, digits % 4);
      }
      if (!isDigit(c)) {
        return i;
      }
      if (digits++ % 4 == 0) {
        groupStart = i;
      }
    }
    return digits % 4 == 0 ? -1 : groupStart;
  }

  private static int firstInvalidInPadding(String text, int first, int digitsBefore) {
    if (digitsBefore < 2) {
      return first;
    }
    int missing = 3 - digitsBefore;
    for (int i = first + 1; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\r' || c == '\n') {
        continue;
      }
      if (missing == 0) {
        return i;
      }
      if (c != '=') {
        return i - 1;
      }
      missing--;
    }
    return missing == 0 ? -1 : text.length();
  }

  private static boolean isDigit(char c) {
    return c >= 'A' && c <= 'Z'
        || c >= 'a' && c <= 'z'
        || c >= '0' && c <= '9'
        || c == '+'
        || c == '/';
  }
}
