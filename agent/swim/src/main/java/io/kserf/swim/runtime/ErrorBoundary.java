package io.kserf.swim.runtime;

import io.kserf.swim.Log;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks so that a bug in Kserf or in the application affects only one input. Each exception is
 * counted and logged as a single line, at most once per second. Linkage errors are also caught,
 * because they occur when the files of a running process are replaced. This class is not
 * thread-safe.
 */
public final class ErrorBoundary {
  private final String component;
  private final RateLimitedLog log;
  private final Runnable counter;

  /**
   * @param component the prefix of each log line, such as {@code memberlist}
   * @param nanoTime a monotonic clock
   * @param counter called once for each error
   */
  public ErrorBoundary(String component, Log log, LongSupplier nanoTime, Runnable counter) {
    this.component = component;
    this.log = new RateLimitedLog(log, Log.Level.ERR, nanoTime);
    this.counter = counter;
  }

  /**
   * @param what describes the input being handled, for the log
   */
  public void run(String what, Runnable task) {
    run(() -> what, task);
  }

  /**
   * Runs a task as {@link #run(String, Runnable)} does, but creates the description only if the
   * task fails.
   */
  public void run(Supplier<String> what, Runnable task) {
    this.<Boolean>call(
        what,
        () -> {
          task.run();
          return true;
        });
  }

  /** Runs a task and returns its result, or null if the task fails. */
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
