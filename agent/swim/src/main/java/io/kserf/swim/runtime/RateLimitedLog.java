package io.kserf.swim.runtime;

import io.kserf.swim.Log;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Logs at most one line per second, because forged packets can trigger any number of lines. Each
 * line reports how many earlier lines were suppressed.
 */
public final class RateLimitedLog {
  private static final long INTERVAL_NANOS = 1_000_000_000;

  private final Log log;
  private final Log.Level level;
  private final LongSupplier nanoTime;
  private long nextLineNanos = Long.MIN_VALUE;
  private long suppressed;

  /**
   * @param level the default level
   */
  public RateLimitedLog(Log log, Log.Level level, Timers timers) {
    this(log, level, timers::nowNanos);
  }

  /**
   * @param level the default level
   * @param nanoTime a monotonic clock
   */
  public RateLimitedLog(Log log, Log.Level level, LongSupplier nanoTime) {
    this.log = log;
    this.level = level;
    this.nanoTime = nanoTime;
  }

  /** Logs {@code message}, or only counts it if the last line is less than a second old. */
  public void log(Supplier<String> message) {
    log(level, message);
  }

  /** Logs as {@link #log(Supplier)} does, but at the given level. */
  public void log(Log.Level other, Supplier<String> message) {
    long now = nanoTime.getAsLong();
    if (now < nextLineNanos) {
      suppressed++;
      return;
    }
    long suppressedBefore = suppressed;
    suppressed = 0;
    nextLineNanos = now + INTERVAL_NANOS;
    log.log(
        other,
        suppressedBefore == 0
            ? message
            : () -> message.get() + " (" + suppressedBefore + " similar suppressed)");
  }
}
