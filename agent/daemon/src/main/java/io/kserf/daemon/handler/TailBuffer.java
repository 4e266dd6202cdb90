package io.kserf.daemon.handler;

import java.io.OutputStream;
import java.util.Arrays;

/** Keeps the last bytes that were written to it. Thread-safe. */
final class TailBuffer extends OutputStream {
  /** The newest byte is always at the end. */
  private final byte[] tail;

  private long written;

  TailBuffer(int capacity) {
    tail = new byte[capacity];
  }

  @Override
  public void write(int b) {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    int added = Math.min(length, tail.length);
    System.arraycopy(tail, added, tail, 0, tail.length - added);
    System.arraycopy(bytes, offset + length - added, tail, tail.length - added, added);
    written += length;
  }

  /** The number of bytes written, including those that were discarded. */
  synchronized long written() {
    return written;
  }

  synchronized byte[] bytes() {
    return Arrays.copyOfRange(tail, (int) Math.max(0, tail.length - written), tail.length);
  }
}
