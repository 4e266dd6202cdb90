package io.kserf.cli.packet;

import io.kserf.cli.command.CommandException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads lines of hexadecimal bytes, ignoring spaces and colons. Memory use is bounded by the limit
 * for one line.
 */
final class HexLines {
  private static final int END = -1;

  private final InputStream in;
  private final int limit;
  private final String tooLong;
  private int number;

  /**
   * @param limit the maximum number of bytes in a line
   * @param tooLong the error message for a line with more bytes
   */
  HexLines(InputStream in, int limit, String tooLong) {
    this.in = new BufferedInputStream(in);
    this.limit = limit;
    this.tooLong = tooLong;
  }

  /** Returns the number of the last line that was read, starting at 1 and counting blank lines. */
  int number() {
    return number;
  }

  /**
   * Returns the bytes of the next line that is not blank, or an empty array at the end of the
   * input.
   *
   * @throws InvalidLineException if the line is not hexadecimal or is too long; reading can
   *     continue with the next line
   * @throws CommandException if the input cannot be read
   */
  byte[] next() {
    try {
      byte[] bytes;
      int first;
      do {
        first = in.read();
        number++;

        bytes = first == END ? new byte[0] : readLine(first);
      } while (bytes.length == 0 && first != END);
      return bytes;
    } catch (IOException e) {
      throw new CommandException("Error reading standard input: " + e.getMessage());
    }
  }

  private byte[] readLine(int first) throws IOException {
    var bytes = new ByteArrayOutputStream();
    int high = -1;
    for (int c = first, column = 1; !isEnd(c); c = in.read(), column++) {
      if (c == ' ' || c == ':' || c == '\t' || c == '\r') {
        continue;
      }
      int digit = c < 0x80 ? Character.digit(c, 16) : -1;
      if (digit < 0) {
        throw refuse("column " + column + " is not a hexadecimal digit");
      }
      if (high < 0) {
        high = digit;
      } else if (bytes.size() == limit) {
        throw refuse(tooLong);
      } else {
        bytes.write(high << 4 | digit);
        high = -1;
      }
    }
    if (high >= 0) {
      throw new InvalidLineException(
          "an odd number of hexadecimal digits, %d (is the last one missing?)"
              .formatted(2 * bytes.size() + 1));
    }
    return bytes.toByteArray();
  }

  private static boolean isEnd(int c) {
    return c == END || c == '\n';
  }

  /** Skips the rest of the line, and returns the error. */
  private InvalidLineException refuse(String why) throws IOException {
    int c;
    do {
      c = in.read();
    } while (!isEnd(c));
    return new InvalidLineException(why);
  }

  /** An invalid line of input. The message says what is wrong and what to try. */
  static final class InvalidLineException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidLineException(String message) {
      super(message);
    }
  }
}
