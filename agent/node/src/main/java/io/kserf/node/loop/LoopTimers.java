package io.kserf.node.loop;

import io.kserf.swim.runtime.ErrorBoundary;
import io.kserf.swim.runtime.Timers;
import io.netty.channel.EventLoop;
import java.util.concurrent.TimeUnit;

/** The engine's clock and timers. The clock is zero when the member starts. */
public final class LoopTimers implements Timers {
  private final EventLoop loop;
  private final ErrorBoundary errorBoundary;
  private final long origin = System.nanoTime();

  public LoopTimers(EventLoop loop, ErrorBoundary errorBoundary) {
    this.loop = loop;
    this.errorBoundary = errorBoundary;
  }

  @Override
  public long nowNanos() {
    return System.nanoTime() - origin;
  }

  @Override
  public long epochMicros() {
    return TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
  }

  /** Converts an engine timestamp to a {@link System#nanoTime()} value. */
  public long toSystemNanos(long engineNanos) {
    return engineNanos + origin;
  }

  @Override
  public ScheduledTask after(long delayNanos, Runnable task) {
    var future =
        loop.schedule(() -> errorBoundary.run("a timer", task), delayNanos, TimeUnit.NANOSECONDS);
    return () -> future.cancel(false);
  }
}
