package io.kserf.simulation;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** The time from sender to receiver, drawn at random for each datagram or segment. */
public sealed interface Latency {
  long drawNanos(RandomGenerator random);

  /** A bound that is hardly ever exceeded. */
  long longestNanos();

  /** Uniformly distributed between the bounds. */
  static Latency between(Duration min, Duration max) {
    return new Uniform(min, max);
  }

  /**
   * As in real networks: most take about the median, few many times as long (log-normal).
   *
   * @param p99 exceeded by one in a hundred, longer than {@code median}
   */
  static Latency longTailed(Duration median, Duration p99) {
    return new LongTailed(median, p99);
  }

  /** See {@link #between}. */
  record Uniform(Duration min, Duration max) implements Latency {
    public Uniform {
      if (min.isNegative() || max.compareTo(min) < 0) {
        throw new IllegalArgumentException("latency of " + min + " to " + max + " is no range");
      }
    }

    @Override
    public long drawNanos(RandomGenerator random) {
      return min.toNanos() + random.nextLong(max.toNanos() - min.toNanos() + 1);
    }

    @Override
    public long longestNanos() {
      return max.toNanos();
    }
  }

  /** See {@link #longTailed}. */
  record LongTailed(Duration median, Duration p99) implements Latency {
    /** The 99th percentile of the normal distribution, in standard deviations. */
    private static final double DEVIATIONS_OF_P99 = 2.326;

    /** The longest latency, as a multiple of the 99th percentile. */
    private static final int MAX_P99_MULTIPLE = 10;

    public LongTailed {
      if (!median.isPositive() || p99.compareTo(median) <= 0) {
        throw new IllegalArgumentException(
            "latency with a median of " + median + " and a p99 of " + p99 + " has no long tail");
      }
    }

    @Override
    public long drawNanos(RandomGenerator random) {
      double sigma = Math.log((double) p99.toNanos() / median.toNanos()) / DEVIATIONS_OF_P99;
      long drawn = (long) (median.toNanos() * Math.exp(sigma * random.nextGaussian()));
      return Math.min(drawn, MAX_P99_MULTIPLE * p99.toNanos());
    }

    @Override
    public long longestNanos() {
      return p99.toNanos();
    }
  }
}
