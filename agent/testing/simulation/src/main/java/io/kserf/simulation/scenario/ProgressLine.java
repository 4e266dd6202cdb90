package io.kserf.simulation.scenario;

import java.io.PrintStream;

/** A line in a terminal that shows the progress of runs that take longer than two seconds. */
final class ProgressLine {
  private static final long SHOW_AFTER_NANOS = 2_000_000_000L;
  private static final long UPDATE_INTERVAL_NANOS = 200_000_000L;

  private final PrintStream out;
  private final long startedNanos = System.nanoTime();
  private long printedNanos = startedNanos;
  private boolean isShown;

  ProgressLine(PrintStream out) {
    this.out = out;
  }

  void show(String what) {
    long now = System.nanoTime();
    if (now - startedNanos > SHOW_AFTER_NANOS && now - printedNanos > UPDATE_INTERVAL_NANOS) {
      printedNanos = now;
      isShown = true;
      out.printf("\r\u001b[K%s (%d s)", what, (now - startedNanos) / 1_000_000_000L);
      out.flush();
    }
  }

  /** Removes the line. */
  void clear() {
    if (isShown) {
      out.print("\r\u001b[K");
      out.flush();
    }
  }
}
