package io.kserf.serf.runtime;

import io.kserf.serf.SerfState;
import io.kserf.swim.Log;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.Telemetry;
import io.kserf.swim.runtime.ErrorBoundary;
import io.kserf.swim.runtime.RateLimitedLog;
import io.kserf.swim.runtime.TimerScope;
import io.kserf.swim.runtime.Timers;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The settings, life cycle, clock, randomness, log and telemetry that all parts of an instance
 * share. Every timer is set through this class, so that {@link #stop()} can cancel them all.
 */
public final class SerfContext {
  public static final String MALFORMED = "serf.msgs.malformed";
  public static final String INTERNAL_ERROR = "serf.internal-error";

  private final SerfEngineConfig settings;
  private final String self;
  private final TimerScope timers;
  private final Log log;
  private final Telemetry telemetry;
  private final RandomGenerator random;
  private final RateLimitedLog inputErrors;
  private final ErrorBoundary errorBoundary;
  private SerfState state = SerfState.ALIVE;

  public SerfContext(
      SerfEngineConfig settings,
      String self,
      Timers timers,
      Log log,
      Telemetry telemetry,
      RandomGenerator random) {
    this.settings = settings;
    this.self = self;
    this.log = log;
    this.telemetry = telemetry;
    this.random = random;
    this.inputErrors = new RateLimitedLog(log, Log.Level.WARN, timers);
    this.errorBoundary =
        new ErrorBoundary("serf", log, timers::nowNanos, () -> count(INTERNAL_ERROR));
    this.timers = new TimerScope(timers, task -> errorBoundary.run("a timer", task));
  }

  public SerfEngineConfig settings() {
    return settings;
  }

  /** Returns the name of the local member. */
  public String self() {
    return self;
  }

  public SerfState state() {
    return state;
  }

  public boolean isAlive() {
    return state == SerfState.ALIVE;
  }

  /** Moves to {@code next}, unless the member is already in a later state. */
  public void advance(SerfState next) {
    if (next.compareTo(state) > 0) {
      state = next;
    }
  }

  public long nowNanos() {
    return timers.nowNanos();
  }

  /** See {@link Timers#epochMicros()}. */
  public long epochMicros() {
    return timers.epochMicros();
  }

  public RandomGenerator random() {
    return random;
  }

  /** Calls a listener. An exception is logged and counted, and does not reach the caller. */
  public void guard(String what, Runnable call) {
    errorBoundary.run(what, call);
  }

  /** Logs valid input that is ignored. The log is rate-limited, because any host can send input. */
  public void reject(Supplier<String> message) {
    inputErrors.log(message);
  }

  /** Counts and logs a malformed message, at the level that Serf uses for it. */
  public void malformed(Log.Level level, MalformedMessageException cause) {
    count(MALFORMED);
    inputErrors.log(level, () -> "serf: " + cause.logText());
  }

  public void malformed(MalformedMessageException cause) {
    malformed(Log.Level.ERR, cause);
  }

  /** Runs {@code task} once after a delay, unless the instance stops first. */
  public Timers.ScheduledTask after(Duration delay, Runnable task) {
    return after(delay.toNanos(), task);
  }

  public Timers.ScheduledTask after(long delayNanos, Runnable task) {
    return timers.after(delayNanos, task);
  }

  /** Runs {@code task} after the current call has returned. */
  public void runLater(Runnable task) {
    after(0, task);
  }

  /**
   * Runs {@code task} periodically, starting after one interval. An interval of zero disables the
   * task.
   */
  public void every(Duration interval, Runnable task) {
    if (interval.isPositive()) {
      after(
          interval,
          () -> {
            every(interval, task);
            task.run();
          });
    }
  }

  public void stop() {
    state = SerfState.SHUTDOWN;
    timers.stop();
  }

  public void debug(Supplier<String> message) {
    log.log(Log.Level.DEBUG, message);
  }

  public void info(Supplier<String> message) {
    log.log(Log.Level.INFO, message);
  }

  public void warn(Supplier<String> message) {
    log.log(Log.Level.WARN, message);
  }

  public void error(Supplier<String> message) {
    log.log(Log.Level.ERR, message);
  }

  /** Creates a log for errors that forged packets can cause. */
  public RateLimitedLog rateLimitedLog(Log.Level level) {
    return new RateLimitedLog(log, level, timers);
  }

  public void log(Log.Level level, Supplier<String> message) {
    log.log(level, message);
  }

  public void count(String name) {
    telemetry.count(name, 1);
  }

  public void countNamed(String name, String part) {
    telemetry.countNamed(name, part);
  }

  public void sample(String name, double value) {
    telemetry.sample(name, value);
  }
}
