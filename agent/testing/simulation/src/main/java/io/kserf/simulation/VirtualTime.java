package io.kserf.simulation;

import io.kserf.simulation.TaskHeap.Task;
import io.kserf.swim.runtime.Timers.ScheduledTask;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Time that passes only while it is run, from one task to the next. Tasks of the same moment run in
 * the order in which they were set.
 */
public final class VirtualTime {
  private static final Object NO_OWNER = new Object();

  /** 2026-07-01. */
  private static final long BEGINNING_MICROS = 1_782_864_000_000_000L;

  /** Packets in flight are due within this time, timers of members later. */
  private static final long SOON_NANOS = 5_000_000;

  /**
   * Most new tasks are due soon, but most waiting ones are not: a small heap of its own is faster.
   */
  private final TaskHeap soon = new TaskHeap();

  private final TaskHeap later = new TaskHeap();
  private long now;
  private long nextOrder;

  /** Nanoseconds since the beginning. */
  public long nowNanos() {
    return now;
  }

  /** Microseconds since 1970. */
  public long epochMicros() {
    return BEGINNING_MICROS + now / 1_000;
  }

  /** Runs {@code task} once, {@code delayNanos} (at least 0) from now; never within this call. */
  public ScheduledTask after(long delayNanos, Runnable task) {
    return after(delayNanos, NO_OWNER, task);
  }

  /**
   * As {@link #after(long, Runnable)}.
   *
   * @param owner whose clock the task follows, see {@link #shift}
   */
  ScheduledTask after(long delayNanos, Object owner, Runnable task) {
    if (delayNanos < 0) {
      throw new IllegalArgumentException("a delay of " + delayNanos + " ns is in the past");
    }
    var waiting = new Task(nextOrder++, owner, task);
    add(Math.addExact(now, delayNanos), waiting);
    return waiting;
  }

  private void add(long at, Task task) {
    (at - now < SOON_NANOS ? soon : later).add(at, task);
  }

  /** Runs all tasks of one owner sooner or, if negative, later; but not before now. */
  void shift(Object owner, long nanosSooner) {
    var all = new TaskHeap();
    soon.drain(all::add);
    later.drain(all::add);
    all.drain((at, task) -> add(task.isOf(owner) ? Math.max(now, at - nanosSooner) : at, task));
  }

  /** Lets this much time pass. */
  public void run(Duration duration) {
    runUntil(() -> false, duration);
  }

  /**
   * Lets time pass until the condition holds, which is checked after each task, or until {@code
   * limit}; returns whether it holds.
   */
  public boolean runUntil(BooleanSupplier condition, Duration limit) {
    long end = Math.addExact(now, limit.toNanos());
    while (!condition.getAsBoolean()) {
      TaskHeap next = later.isBefore(soon) ? later : soon;
      if (next.firstAt() > end) {
        now = end;
        return condition.getAsBoolean();
      }
      now = next.firstAt();
      next.removeFirst().run();
    }
    return true;
  }
}
