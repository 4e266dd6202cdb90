package io.kserf.serf.coordinate;

import java.util.Arrays;

/** A moving median of round-trip times, so that a single slow packet has no effect. */
final class LatencyFilter {
  static final int SAMPLES = 3;

  private LatencyFilter() {}

  /** Marks all samples of a member as not measured yet. */
  static void clear(double[] row, int offset) {
    Arrays.fill(row, offset, offset + SAMPLES, Double.NaN);
  }

  /**
   * Adds a round-trip time and returns the median, both in seconds.
   *
   * @param row holds the latest samples at {@code offset}, newest first
   */
  static double filter(double[] row, int offset, double seconds) {
    System.arraycopy(row, offset, row, offset + 1, SAMPLES - 1);
    row[offset] = seconds;
    double[] sorted = Arrays.copyOfRange(row, offset, offset + SAMPLES);
    // Samples that were not measured yet are NaN, which is sorted to the end.
    Arrays.sort(sorted);
    int taken = SAMPLES;
    while (Double.isNaN(sorted[taken - 1])) {
      taken--;
    }
    return sorted[taken / 2];
  }
}
