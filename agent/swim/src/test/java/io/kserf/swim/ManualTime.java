package io.kserf.swim;

import io.kserf.swim.runtime.Timers;
import java.time.Duration;
import java.util.PriorityQueue;

/** A clock that advances only when a test advances it. Due tasks run in the order of their time. */
public final class ManualTime implements Timers {
  /** The wall clock starts at 2026-07-01. */
  private long epochMicros = 1_782_864_000_000_000L;

  private final PriorityQueue<Task> tasks = new PriorityQueue<>();

  /** Starts long after the origin, as on a machine that has been running for a while. */
  private long now = Duration.ofDays(1).toNanos();

  private long lastOrder;

  @Override
  public long nowNanos() {
    return now;
  }

  @Override
  public long epochMicros() {
    return epochMicros + now / 1_000;
  }

  @Override
  public ScheduledTask after(long delayNanos, Runnable task) {
    if (delayNanos < 0) {
      throw new IllegalArgumentException("a timer of " + delayNanos + " ns");
    }
    var scheduled = new Task(now + delayNanos, ++lastOrder, task);
    tasks.add(scheduled);
    return () -> tasks.remove(scheduled);
  }

  /** Sets the wall clock, which timers do not use. */
  public void setEpochMicros(long micros) {
    epochMicros = micros - now / 1_000;
  }

  /** Runs everything that is due until {@code duration} from now. */
  public void advance(Duration duration) {
    long until = now + duration.toNanos();
    while (!tasks.isEmpty() && tasks.peek().at <= until) {
      Task next = tasks.remove();
      now = Math.max(now, next.at);
      next.task.run();
    }
    now = Math.max(now, until);
  }

  /** Advances the clock without running due tasks, to simulate a slow call. */
  public void passMillis(long millis) {
    now += Duration.ofMillis(millis).toNanos();
  }

  public void advanceMillis(long millis) {
    advance(Duration.ofMillis(millis));
  }

  public int waiting() {
    return tasks.size();
  }

  private record Task(long at, long order, Runnable task) implements Comparable<Task> {
    @Override
    public int compareTo(Task other) {
      int byTime = Long.compare(at, other.at);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }
}
