package io.kserf.simulation;

import io.kserf.simulation.TaskHeap.Task;
import io.kserf.swim.runtime.Timers.ScheduledTask;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A clock that advances only while it is run, by jumping from one task to the next. Tasks that are
 * due at the same time run in the order in which they were scheduled.
 */
public final class VirtualTime {
  private static final Object NO_OWNER = new Object();

  /** 2026-07-01. */
  private static final long BEGINNING_MICROS = 1_782_864_000_000_000L;

  /** Packets in flight are due within this time. The members' timers are usually due later. */
  private static final long SOON_NANOS = 5_000_000;

  /**
   * Most new tasks are due soon, but most pending tasks are not, so a small separate heap is
   * faster.
   */
  private final TaskHeap soon = new TaskHeap();

  private final TaskHeap later = new TaskHeap();
  private long now;
  private long nextOrder;

  /** Nanoseconds since the start of the simulation. */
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

  /**
   * Reschedules all tasks of one owner earlier, or later if the amount is negative. No task moves
   * into the past.
   */
  void shift(Object owner, long nanosSooner) {
    var all = new TaskHeap();
    soon.drain(all::add);
    later.drain(all::add);
    all.drain((at, task) -> add(task.isOf(owner) ? Math.max(now, at - nanosSooner) : at, task));
  }

  /** Advances the time by this duration. */
  public void run(Duration duration) {
    runUntil(() -> false, duration);
  }

  /**
   * Advances the time until the condition holds or the limit is reached, and returns whether the
   * condition holds. The condition is checked after each task.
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
