package io.kserf.simulation;

import java.util.ArrayDeque;
import java.util.List;

/**
 * The record of a run: a hash of everything that happened, in order, and the last log lines. If two
 * runs of the same seed differ anywhere, their hashes differ.
 */
public final class Trace {
  private static final int KEPT_LINES = 2_000;

  private final VirtualTime time;
  private final ArrayDeque<Line> lines = new ArrayDeque<>();
  private long hash;
  private long datagrams;
  private boolean brief;

  /** A log line. It is formatted lazily, because most lines are never read. */
  private record Line(long atNanos, String host, String text) {
    @Override
    public String toString() {
      return "%11.6f %s: %s".formatted(atNanos / 1e9, host, text);
    }
  }

  Trace(VirtualTime time) {
    this.time = time;
  }

  void datagram(String from, String to, int fingerprint) {
    datagrams++;
    mix(31L * from.hashCode() + to.hashCode());
    mix(fingerprint);
  }

  /** Whether only warnings and errors of hosts are recorded now. */
  boolean isBrief() {
    return brief;
  }

  public void setBrief(boolean on) {
    brief = on;
  }

  /** Records what happens to a host, as part of the run. */
  public void line(String host, String text) {
    mix(31L * host.hashCode() + text.hashCode());
    if (lines.size() == KEPT_LINES) {
      lines.removeFirst();
    }
    lines.add(new Line(time.nowNanos(), host, text));
  }

  /** The mixing step of SplitMix64, over the time and the value. */
  private void mix(long value) {
    long z = hash + 0x9e3779b97f4a7c15L + value + 0x632be59bd9b4e019L * time.nowNanos();
    z = (z ^ z >>> 30) * 0xbf58476d1ce4e5b9L;
    z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
    hash = z ^ z >>> 31;
  }

  /** The hash of everything that has happened so far. */
  public long fingerprint() {
    return hash;
  }

  /** The number of packets delivered so far. */
  public long datagrams() {
    return datagrams;
  }

  /** The most recent log lines, starts and crashes of all hosts, with the time in seconds. */
  public List<String> lines() {
    return lines.stream().map(Line::toString).toList();
  }
}
