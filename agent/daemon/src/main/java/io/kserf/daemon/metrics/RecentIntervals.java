package io.kserf.daemon.metrics;

import io.kserf.swim.Telemetry;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last minute of metrics in aligned intervals of {@value #LENGTH_MILLIS} ms. It is always
 * on, so it must be cheap: recording a known metric allocates nothing, and an idle agent has no
 * intervals. Thread-safe.
 */
final class RecentIntervals implements Telemetry {
  static final long LENGTH_MILLIS = 10_000;

  private static final long KEPT_MILLIS = 60_000;

  private final Clock clock;
  private final Deque<Interval> intervals = new ArrayDeque<>();

  /** The newest interval that callers of {@link #completed()} may read without the lock. */
  private @Nullable Interval handedOut;

  RecentIntervals(Clock clock) {
    this.clock = clock;
  }

  @Override
  public void count(String name, long by) {
    add(interval -> interval.counters, name, by, false);
  }

  @Override
  public void sample(String name, double value) {
    add(interval -> interval.samples, name, value, false);
  }

  @Override
  public void gauge(String name, double value) {
    add(interval -> interval.gauges, name, value, false);
  }

  @Override
  public void countNamed(String name, String part) {
    count(name, 1);
    add(interval -> interval.counters, name + "." + part, 1, true);
  }

  @Override
  public void sampleNamed(String name, String part, double value) {
    add(interval -> interval.samples, name + "." + part, value, true);
  }

  private synchronized void add(
      Function<Interval, Map<String, Aggregate>> kind,
      String name,
      double value,
      boolean external) {
    long now = clock.millis();
    Interval interval = intervalAt(now);
    Map<String, Aggregate> metrics = kind.apply(interval);
    if (!external || interval.admits(metrics, name)) {
      metrics.computeIfAbsent(name, _ -> new Aggregate()).add(value, now);
    }
  }

  private Interval intervalAt(long now) {
    Interval newest = intervals.peekLast();
    // This also applies after the clock is set back, so that no value is lost.
    if (newest != null && newest != handedOut && now < newest.startMillis + LENGTH_MILLIS) {
      return newest;
    }
    removeOld(now);
    var fresh = new Interval(now - Math.floorMod(now, LENGTH_MILLIS));
    intervals.addLast(fresh);
    return fresh;
  }

  private void removeOld(long now) {
    while (!intervals.isEmpty() && intervals.peekFirst().startMillis <= now - KEPT_MILLIS) {
      intervals.removeFirst();
    }
  }

  /** Returns the completed intervals of the last minute, oldest first. They no longer change. */
  synchronized List<Interval> completed() {
    long now = clock.millis();
    removeOld(now);
    List<Interval> completed = new ArrayList<>(intervals);
    completed.removeIf(interval -> now < interval.startMillis + LENGTH_MILLIS);
    handedOut = completed.isEmpty() ? null : completed.getLast();
    return completed;
  }
}
