package io.kserf.swim.wire;

import io.kserf.swim.DropReason;
import io.kserf.swim.MalformedMessageException;
import java.util.Arrays;

/**
 * LZW as implemented by Go's {@code compress/lzw}, with 8-bit literals and the least significant
 * bit first, as in GIF. Codes grow from 9 to 12 bits. Code 256 clears the table, and code 257 ends
 * the data. Tables are sized to the input, so short messages are cheap.
 */
final class Lzw {
  private static final int CLEAR = 256;
  private static final int END = 257;
  private static final int FIRST_FREE = 258;
  private static final int MIN_WIDTH = 9;
  private static final int MAX_WIDTH = 12;
  private static final int MAX_CODE = (1 << MAX_WIDTH) - 1;

  /** The largest table that is kept for the next input. */
  private static final int MAX_KEPT_BYTES = 8192;

  private static final int[] NO_CODES = {};
  private static final byte[] NOTHING = {};

  private Lzw() {}

  private static int[] keepIfSmall(int[] table) {
    return table.length > MAX_KEPT_BYTES / Integer.BYTES ? NO_CODES : table;
  }

  private static byte[] keepIfSmall(byte[] out) {
    return out.length > MAX_KEPT_BYTES ? NOTHING : out;
  }

  /**
   * Uses a table that maps the code of a string and the next byte to the code of the longer string.
   * The table is reused for the next input unless it is large. This class is not thread-safe.
   */
  static final class Compressor {
    private final int secret;
    private byte[] in = NOTHING;
    private int mask;
    private int shift;
    // The table uses open addressing. An entry holds a 20-bit key and a 12-bit code. Every stored
    // code is at least 258, so 0 marks an empty slot.
    private int[] table = NO_CODES;
    private byte[] out = NOTHING;
    private int size;
    private long bits;
    private int bitCount;
    private int width;
    private int highestCode;

    /**
     * @param secret a random seed for the hash function. Members compress data from other members,
     *     and without a secret, an attacker could craft collisions that cost a thousand steps per
     *     byte
     */
    Compressor(int secret) {
      this.secret = secret | 1;
    }

    byte[] run(byte[] bytes) {
      begin(bytes);
      try {
        return compress();
      } finally {
        release();
      }
    }

    private void begin(byte[] bytes) {
      in = bytes;
      int entries = Math.min(bytes.length, MAX_CODE - END);
      // The table is at most 70% full, and small enough to be reused for a typical packet.
      int slots = Integer.highestOneBit(Math.max(entries * 23 / 16, 8)) << 1;
      if (table.length < slots) {
        table = new int[slots];
      } else {
        Arrays.fill(table, 0, slots, 0);
      }
      mask = slots - 1;
      shift = Integer.numberOfLeadingZeros(mask);
      if (out.length < bytes.length + 16) {
        out = new byte[bytes.length + 16];
      }
      size = 0;
      bits = 0;
      bitCount = 0;
      width = MIN_WIDTH;
      highestCode = END;
    }

    private void release() {
      in = NOTHING;
      table = keepIfSmall(table);
      out = keepIfSmall(out);
    }

    private byte[] compress() {
      write(CLEAR);
      if (in.length > 0) {
        int lastCode = writeAllButLastCode();
        write(lastCode);
        takeNextCode();
      }
      write(END);
      if (bitCount > 0) {
        append((byte) bits);
      }
      return Arrays.copyOf(out, size);
    }

    /** Writes the code of each longest known string except the last, and returns the last code. */
    private int writeAllButLastCode() {
      int code = in[0] & 0xff;
      for (int i = 1; i < in.length; i++) {
        int next = in[i] & 0xff;
        int key = code << 8 | next;
        int slot = slot(key);
        if (table[slot] != 0) {
          code = table[slot] & MAX_CODE;
          continue;
        }
        write(code);
        code = next;
        if (takeNextCode()) {
          table[slot] = key << MAX_WIDTH | highestCode;
        }
      }
      return code;
    }

    private int slot(int key) {
      int slot = key * secret >>> shift;
      while (table[slot] != 0 && table[slot] >>> MAX_WIDTH != key) {
        slot = slot + 1 & mask;
      }
      return slot;
    }

    /**
     * Takes the next code for a new string. If none is left, clears the table and returns false.
     */
    private boolean takeNextCode() {
      highestCode++;
      if (highestCode == 1 << width) {
        width++;
      }
      if (highestCode < MAX_CODE) {
        return true;
      }
      write(CLEAR);
      width = MIN_WIDTH;
      highestCode = END;
      Arrays.fill(table, 0, mask + 1, 0);
      return false;
    }

    private void write(int code) {
      bits |= (long) code << bitCount;
      bitCount += width;
      while (bitCount >= 8) {
        append((byte) bits);
        bits >>>= 8;
        bitCount -= 8;
      }
    }

    private void append(byte b) {
      if (size == out.length) {
        out = Arrays.copyOf(out, 2 * size);
      }
      out[size++] = b;
    }
  }

  /**
   * Decompresses without a string table. The string of a code is the output of an earlier code plus
   * the byte after it, so it is enough to store where the output of each code starts.
   *
   * <p>Buffers are reused for the next input unless they are large, because most packets are
   * compressed and new buffers would be larger than the packet. This class is not thread-safe.
   */
  static final class Decompressor {
    private byte[] in = NOTHING;
    private int end;
    private int limit;
    private int position;
    private int bits;
    private int bitCount;
    // The output position of each data code since the last clear code, while new codes are still
    // being defined.
    private int[] starts = NO_CODES;
    private int codeCount;
    private byte[] out = NOTHING;
    private int size;

    /**
     * @param maxBytes the maximum size of the result
     * @throws MalformedMessageException if the data is malformed, has no end code, or exceeds
     *     {@code maxBytes} when decompressed
     */
    byte[] run(byte[] bytes, int from, int length, int maxBytes) {
      begin(bytes, from, length, maxBytes);
      try {
        return decompress();
      } finally {
        release();
      }
    }

    private void begin(byte[] bytes, int from, int length, int maxBytes) {
      in = bytes;
      position = from;
      end = from + length;
      limit = maxBytes;
      bits = 0;
      bitCount = 0;
      codeCount = 0;
      size = 0;
      int maxCodes = (int) Math.min(length * 8L / MIN_WIDTH, MAX_CODE - END);
      if (starts.length <= maxCodes) {
        starts = new int[maxCodes + 1];
      }
      int expected = (int) Math.min(Math.max(4L * length, 64), maxBytes);
      if (out.length < expected) {
        out = new byte[expected];
      }
    }

    private void release() {
      in = NOTHING;
      starts = keepIfSmall(starts);
      out = keepIfSmall(out);
    }

    private byte[] decompress() {
      int width = MIN_WIDTH;
      while (true) {
        int code = read(width);
        if (code == END) {
          return Arrays.copyOf(out, size);
        }
        if (code == CLEAR) {
          width = MIN_WIDTH;
          codeCount = 0;
          continue;
        }
        emit(code);
        if (END + codeCount == 1 << width && width < MAX_WIDTH) {
          width++;
        }
      }
    }

    private int read(int width) {
      while (bitCount < width) {
        if (position == end) {
          throw new MalformedMessageException("compressed data ends without an end code");
        }
        bits |= (in[position++] & 0xff) << bitCount;
        bitCount += 8;
      }
      int code = bits & (1 << width) - 1;
      bits >>>= width;
      bitCount -= width;
      return code;
    }

    private void emit(int code) {
      // When the table is full, the data may continue without defining new codes.
      boolean full = END + codeCount > MAX_CODE;
      if (!full) {
        starts[codeCount] = size;
      }
      if (code < CLEAR) {
        reserve(1);
        out[size++] = (byte) code;
      } else {
        // The code that is being defined (the KwKwK case) is also valid, because starts already
        // holds its start and end.
        int index = code - FIRST_FREE;
        if (index >= codeCount) {
          throw new MalformedMessageException("compressed data has the undefined code " + code);
        }
        repeat(starts[index], starts[index + 1] + 1);
      }
      if (!full) {
        codeCount++;
      }
    }

    private void repeat(int from, int to) {
      reserve(to - from);
      // Copy forwards one byte at a time, because the last source byte may be the first byte
      // written here.
      for (int i = from; i < to; i++) {
        out[size++] = out[i];
      }
    }

    private void reserve(int count) {
      if (count > limit - size) {
        throw new MalformedMessageException(
            DropReason.TOO_LARGE, "compressed data inflates to more than " + limit + " bytes");
      }
      if (count > out.length - size) {
        long doubled = Math.max(2L * out.length, (long) size + count);
        out = Arrays.copyOf(out, (int) Math.min(doubled, limit));
      }
    }
  }
}
