package io.kserf.serf;

import io.kserf.swim.Log;
import io.kserf.swim.Telemetry;
import io.kserf.swim.runtime.ErrorBoundary;
import io.kserf.swim.runtime.RateLimitedLog;
import io.kserf.swim.runtime.TimerScope;
import io.kserf.swim.runtime.Timers;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The clock, randomness, log and telemetry that all parts of the instance use. All timers of the
 * instance are set here, so that {@link #stop()} cancels them together.
 */
final class SerfContext {
  private final TimerScope timers;
  private final Log log;
  private final Telemetry telemetry;
  private final RandomGenerator random;
  private final SerfInputErrors errors;
  private final ErrorBoundary errorBoundary;

  SerfContext(Timers timers, Log log, Telemetry telemetry, RandomGenerator random) {
    this.log = log;
    this.telemetry = telemetry;
    this.random = random;
    this.errors = new SerfInputErrors(log, telemetry, timers);
    this.errorBoundary =
        new ErrorBoundary(
            "serf",
            log,
            timers::nowNanos,
            () -> telemetry.count(SerfInputErrors.INTERNAL_ERROR, 1));
    this.timers = new TimerScope(timers, task -> errorBoundary.run("a timer", task));
  }

  long nowNanos() {
    return timers.nowNanos();
  }

  /** See {@link Timers#epochMicros()}. */
  long epochMicros() {
    return timers.epochMicros();
  }

  RandomGenerator random() {
    return random;
  }

  SerfInputErrors inputErrors() {
    return errors;
  }

  ErrorBoundary errorBoundary() {
    return errorBoundary;
  }

  /** Runs {@code task} once; never, if the instance stops before. */
  Timers.ScheduledTask after(Duration delay, Runnable task) {
    return after(delay.toNanos(), task);
  }

  Timers.ScheduledTask after(long delayNanos, Runnable task) {
    return timers.after(delayNanos, task);
  }

  /** Runs {@code task} after the current call has returned. */
  void runLater(Runnable task) {
    after(0, task);
  }

  /** Runs {@code task} once every interval, first after one interval; never, if it is 0. */
  void every(Duration interval, Runnable task) {
    if (interval.isPositive()) {
      after(
          interval,
          () -> {
            every(interval, task);
            task.run();
          });
    }
  }

  void stop() {
    timers.stop();
  }

  void debug(Supplier<String> message) {
    log.log(Log.Level.DEBUG, message);
  }

  void info(Supplier<String> message) {
    log.log(Log.Level.INFO, message);
  }

  void warn(Supplier<String> message) {
    log.log(Log.Level.WARN, message);
  }

  void error(Supplier<String> message) {
    log.log(Log.Level.ERR, message);
  }

  /** For errors that forged packets can cause. */
  RateLimitedLog rateLimitedErrors() {
    return new RateLimitedLog(log, Log.Level.ERR, timers);
  }

  void log(Log.Level level, Supplier<String> message) {
    log.log(level, message);
  }

  void count(String name) {
    telemetry.count(name, 1);
  }

  void countNamed(String name, String part) {
    telemetry.countNamed(name, part);
  }

  void sample(String name, double value) {
    telemetry.sample(name, value);
  }
}
