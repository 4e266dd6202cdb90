package io.kserf.interop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Runs recurring steps, one at a time, on the calling thread. */
final class Schedule {
  interface Step {
    void take() throws Exception;
  }

  private static final class Entry {
    private final Duration every;
    private final Step step;
    private long dueNanos;
    private int runs;

    Entry(Duration every, Step step) {
      this.every = every;
      this.step = step;
      dueNanos = System.nanoTime() + every.toNanos();
    }
  }

  private final List<Entry> entries = new ArrayList<>();

  /** Runs the step at this interval. Missed runs are skipped. */
  void every(Duration time, Step step) {
    entries.add(new Entry(time, step));
  }

  /** Runs the steps for this duration. */
  void run(Duration time) throws Exception {
    long end = System.nanoTime() + time.toNanos();
    while (true) {
      Entry next = entries.stream().min(Comparator.comparingLong(e -> e.dueNanos)).orElseThrow();
      long wait = Math.min(next.dueNanos, end) - System.nanoTime();
      if (wait > 0) {
        Thread.sleep(Duration.ofNanos(wait));
      }
      if (next.dueNanos > end) {
        return;
      }
      next.step.take();
      next.runs++;
      next.dueNanos = Math.max(next.dueNanos, System.nanoTime() - 1) + next.every.toNanos();
    }
  }

  /** The lowest number of runs of any step. */
  int runs() {
    return entries.stream().mapToInt(entry -> entry.runs).min().orElse(0);
  }
}
