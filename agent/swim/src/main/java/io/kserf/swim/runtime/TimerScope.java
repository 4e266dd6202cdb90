package io.kserf.swim.runtime;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Tracks all timers of one instance, so that {@link #stop()} can cancel them together. An exception
 * in a task affects neither the shell's thread nor other tasks. Use it only on the instance's
 * thread.
 */
public final class TimerScope implements Timers {
  /** 2026-01-01. */
  private static final long EARLIEST_EPOCH_MICROS = 1_767_225_600_000_000L;

  private final Timers shell;
  private final Consumer<Runnable> guard;
  private final Set<Pending> waiting = new LinkedHashSet<>();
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

  /** Returns at least 2026-01-01, in case the host's clock was never set. */
  @Override
  public long epochMicros() {
    return Math.max(EARLIEST_EPOCH_MICROS, shell.epochMicros());
  }

  /** Schedules a task with the shell. Has no effect after {@link #stop()}. */
  @Override
  public ScheduledTask after(long delayNanos, Runnable task) {
    if (stopped) {
      return () -> {};
    }
    return new Pending(delayNanos, task);
  }

  /**
   * Runs {@code task} every {@code intervalNanos}. The first run follows a random fraction of the
   * interval, so that members that start together are not synchronised. An interval of 0 disables
   * the task.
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
    List.copyOf(waiting).forEach(Pending::cancel);
  }

  private final class Pending implements ScheduledTask, Runnable {
    private final Runnable task;
    private final ScheduledTask timer;

    Pending(long delayNanos, Runnable task) {
      this.task = task;
      this.timer = shell.after(delayNanos, this);
      waiting.add(this);
    }

    @Override
    public void run() {
      if (waiting.remove(this)) {
        guard.accept(task);
      }
    }

    @Override
    public void cancel() {
      if (waiting.remove(this)) {
        timer.cancel();
      }
    }
  }
}
