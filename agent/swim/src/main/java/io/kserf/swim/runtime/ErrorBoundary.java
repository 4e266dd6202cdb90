package io.kserf.swim.runtime;

import io.kserf.swim.Log;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks so that a defect, in Kserf or in the application, costs only one input. The exception
 * is counted, and logged as one line, at most one a second. It also catches errors from classes
 * that are missing because a running process's files were replaced. Use it on one thread.
 */
public final class ErrorBoundary {
  private final String component;
  private final RateLimitedLog log;
  private final Runnable counter;

  /**
   * @param component the beginning of each log line, such as {@code memberlist}
   * @param nanoTime monotonic
   * @param counter counts errors
   */
  public ErrorBoundary(String component, Log log, LongSupplier nanoTime, Runnable counter) {
    this.component = component;
    this.log = new RateLimitedLog(log, Log.Level.ERR, nanoTime);
    this.counter = counter;
  }

  /**
   * @param what the input that is handled, for the log
   */
  public void run(String what, Runnable task) {
    run(() -> what, task);
  }

  /**
   * As {@link #run(String, Runnable)}, for frequent tasks: creates the description only when it is
   * needed.
   */
  public void run(Supplier<String> what, Runnable task) {
    this.<Boolean>call(
        what,
        () -> {
          task.run();
          return true;
        });
  }

  /** As {@link #run}; null when the task fails. */
  public <T> @Nullable T call(Supplier<String> what, Supplier<? extends @Nullable T> task) {
    try {
      return task.get();
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
      counter.run();
      log.log(
          () ->
              "%s: internal error while handling %s: %s%s (please report it)"
                  .formatted(component, what.get(), e, location(e)));
      return null;
    }
  }

  private static String location(Throwable failure) {
    StackTraceElement[] trace = failure.getStackTrace();
    return trace.length == 0 ? "" : " at " + trace[0];
  }
}
