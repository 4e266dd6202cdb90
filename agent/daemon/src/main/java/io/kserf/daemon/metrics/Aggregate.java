package io.kserf.daemon.metrics;

import java.util.DoubleSummaryStatistics;

/** The values of one metric in one interval. */
final class Aggregate extends DoubleSummaryStatistics {
  private double sumOfSquares;
  private double last;
  private long lastMillis;

  void add(double value, long nowMillis) {
    accept(value);
    sumOfSquares += value * value;
    last = value;
    lastMillis = nowMillis;
  }

  /** The newest value, which is what a gauge reports. */
  double last() {
    return last;
  }

  /** The time of the newest value, in milliseconds since the epoch. */
  long lastMillis() {
    return lastMillis;
  }

  /** The sample standard deviation, which is 0 for a single value. */
  double standardDeviation() {
    double count = getCount();
    double spread = Math.max(0, count * sumOfSquares - getSum() * getSum());
    return count < 2 ? 0 : Math.sqrt(spread / (count * (count - 1)));
  }
}
