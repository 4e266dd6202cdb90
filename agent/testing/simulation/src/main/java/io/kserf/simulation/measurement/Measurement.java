package io.kserf.simulation.measurement;

import java.time.Duration;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * A measurement with its unit. It is rounded when it is printed.
 *
 * @param unit empty for a plain number
 * @param decimals the number of decimal places to print
 */
public record Measurement(double value, String unit, int decimals) {
  /** Times below 0.1 s are printed with millisecond precision. */
  public static Measurement seconds(double seconds) {
    return new Measurement(seconds, "s", seconds < 0.1 ? 3 : 2);
  }

  /** Formats the duration of a run in minutes. */
  public static String minutes(Duration time) {
    int decimals = time.toSecondsPart() == 0 ? 0 : 1;
    return new Measurement(time.toMillis() / 60_000.0, "min", decimals).toString();
  }

  @Override
  public String toString() {
    if (Double.isNaN(value)) {
      return "-";
    }
    String number = String.format(Locale.ROOT, "%,." + decimals + "f", value);
    return unit.isEmpty() ? number : number + " " + unit;
  }

  /** The nearest-rank percentile of these times, which are given in milliseconds. */
  static Measurement percentile(double percent, LongStream millis) {
    return seconds(percentileValue(percent, millis) / 1000.0);
  }

  /** The nearest-rank percentile of these values. */
  public static long percentileValue(double percent, LongStream values) {
    long[] sorted = values.sorted().toArray();
    int rank = (int) Math.ceil(percent / 100.0 * sorted.length);
    return sorted[Math.max(rank, 1) - 1];
  }
}
