package io.kserf.swim.runtime;

import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * All timers of one instance. {@link #stop()} cancels them together. An exception in a task affects
 * neither the shell's thread nor other tasks. Use it only on the instance's thread.
 */
public final class TimerScope implements Timers {
  /** 2026-01-01. */
  private static final long EARLIEST_EPOCH_MICROS = 1_767_225_600_000_000L;

  private final Timers shell;
  private final Consumer<Runnable> guard;
  private @Nullable Pending first;
  private boolean stopped;

  /**
   * @param guard runs each task when it is due, and catches its exceptions
   */
  public TimerScope(Timers shell, Consumer<Runnable> guard) {
    this.shell = shell;
    this.guard = guard;
  }

  @Override
  public long nowNanos() {
    return shell.nowNanos();
  }

  /** At least 2026-01-01, for hosts whose clock was never set. */
  @Override
  public long epochMicros() {
    return Math.max(EARLIEST_EPOCH_MICROS, shell.epochMicros());
  }

  /** As the shell's. Has no effect after {@link #stop()}. */
  @Override
  public ScheduledTask after(long delayNanos, Runnable task) {
    if (stopped) {
      return () -> {};
    }
    return new Pending(delayNanos, task);
  }

  /**
   * Runs {@code task} every {@code intervalNanos}, for the first time after a random part of it, so
   * that members that start together do not run in step. An interval of 0 means never.
   */
  public void every(long intervalNanos, RandomGenerator random, Runnable task) {
    if (intervalNanos > 0) {
      after(random.nextLong(intervalNanos), () -> runAndRepeat(intervalNanos, task));
    }
  }

  private void runAndRepeat(long intervalNanos, Runnable task) {
    after(intervalNanos, () -> runAndRepeat(intervalNanos, task));
    task.run();
  }

  public boolean isStopped() {
    return stopped;
  }

  /** Cancels all waiting tasks, and accepts no new ones. */
  public void stop() {
    stopped = true;
    while (first != null) {
      first.cancel();
    }
  }

  /** A waiting task, in a linked list of all: a member sets and cancels several a second. */
  private final class Pending implements ScheduledTask, Runnable {
    private final Runnable task;
    private final ScheduledTask timer;
    private boolean isWaiting = true;
    private @Nullable Pending previous;
    private @Nullable Pending next = first;

    Pending(long delayNanos, Runnable task) {
      this.task = task;
      if (next != null) {
        next.previous = this;
      }
      first = this;
      this.timer = shell.after(delayNanos, this);
    }

    @Override
    public void run() {
      if (unlink()) {
        guard.accept(task);
      }
    }

    @Override
    public void cancel() {
      if (unlink()) {
        timer.cancel();
      }
    }

    /** Removes the task from the list; false if it has run or was cancelled before. */
    private boolean unlink() {
      if (!isWaiting) {
        return false;
      }
      isWaiting = false;
      if (previous == null) {
        first = next;
      } else {
        previous.next = next;
      }
      if (next != null) {
        next.previous = previous;
      }
      // A reference to this task must not keep its former neighbours in memory.
      previous = null;
      next = null;
      return true;
    }
  }
}
