package io.kserf.simulation.measurement;

import java.time.Duration;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * A number of a report with its unit; people read it rounded.
 *
 * @param unit empty for a plain number
 * @param decimals that people read
 */
public record Figure(double value, String unit, int decimals) {
  /** Below a tenth of a second people read milliseconds. */
  public static Figure seconds(double seconds) {
    return new Figure(seconds, "s", seconds < 0.1 ? 3 : 2);
  }

  /** The duration of a measurement, as text: it is a condition of the run and not a result. */
  public static String minutes(Duration time) {
    int decimals = time.toSecondsPart() == 0 ? 0 : 1;
    return new Figure(time.toMillis() / 60_000.0, "min", decimals).toString();
  }

  @Override
  public String toString() {
    if (Double.isNaN(value)) {
      return "-";
    }
    String number = String.format(Locale.ROOT, "%,." + decimals + "f", value);
    return unit.isEmpty() ? number : number + " " + unit;
  }

  /** The smallest of these times in milliseconds that {@code percent} of all do not exceed. */
  static Figure percentile(double percent, LongStream millis) {
    return seconds(percentileValue(percent, millis) / 1000.0);
  }

  /** The smallest value that {@code percent} of all do not exceed. */
  public static long percentileValue(double percent, LongStream values) {
    long[] sorted = values.sorted().toArray();
    int rank = (int) Math.ceil(percent / 100.0 * sorted.length);
    return sorted[Math.max(rank, 1) - 1];
  }
}
