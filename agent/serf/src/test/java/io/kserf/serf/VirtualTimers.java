package io.kserf.serf;

import io.kserf.swim.runtime.Timers;
import java.time.Duration;
import java.util.Comparator;
import java.util.TreeSet;

/** Virtual time, which passes only when a test calls {@link #advance}. */
public final class VirtualTimers implements Timers {
  private static final Comparator<Entry> BY_TIME =
      Comparator.comparingLong((Entry entry) -> entry.at).thenComparingLong(entry -> entry.number);

  /** 2026-07-01. */
  public static final long START_MICROS = 1_782_864_000_000_000L;

  private final TreeSet<Entry> waiting = new TreeSet<>(BY_TIME);
  private long now = 1_000_000_000;
  private long numbers;

  @Override
  public long nowNanos() {
    return now;
  }

  @Override
  public long epochMicros() {
    return START_MICROS + now / 1_000;
  }

  @Override
  public ScheduledTask after(long delayNanos, Runnable task) {
    var entry = new Entry(now + delayNanos, numbers++, task);
    waiting.add(entry);
    return () -> waiting.remove(entry);
  }

  /** Returns the number of pending timers. */
  public int waiting() {
    return waiting.size();
  }

  /** Advances the time, and runs all tasks that are due by then. */
  public void advance(Duration duration) {
    long until = now + duration.toNanos();
    while (!waiting.isEmpty() && waiting.first().at <= until) {
      Entry next = waiting.pollFirst();
      now = next.at;
      next.task.run();
    }
    now = until;
  }

  private record Entry(long at, long number, Runnable task) {}
}
