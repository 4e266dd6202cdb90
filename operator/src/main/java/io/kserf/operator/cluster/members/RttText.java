package io.kserf.operator.cluster.members;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Round trips in a status: milliseconds with two significant digits, such as {@code 0.42ms}.
 * Estimates change all the time, and each write costs a request, so a text stays until the estimate
 * clearly differs.
 */
public final class RttText {
  /** The ratio of the smaller to the larger value above which both count as equal. */
  private static final double SIMILAR_RATIO = 0.75;

  /** Differences below this are noise of a busy machine. */
  private static final double NOISE_MILLIS = 0.1;

  private static final double NANOS_PER_MILLI = 1e6;
  private static final String UNIT = "ms";
  private static final Pattern FORMAT = Pattern.compile("[0-9]{1,9}(\\.[0-9]{1,9})?" + UNIT);

  private RttText() {}

  /**
   * @param written the text in the status; null if there is none
   * @param measured empty if unknown; the text then stays
   */
  static @Nullable String update(@Nullable String written, Optional<Duration> measured) {
    return measured.map(rtt -> isNear(written, rtt) ? written : of(rtt)).orElse(written);
  }

  /** Whether the text need not be written anew. */
  public static boolean isNear(@Nullable String written, Duration measured) {
    return millis(written).filter(millis -> isNear(millis, measured)).isPresent();
  }

  private static boolean isNear(double writtenMillis, Duration measured) {
    double measuredMillis = measured.toNanos() / NANOS_PER_MILLI;
    return Math.abs(measuredMillis - writtenMillis) <= NOISE_MILLIS
        || Math.min(measuredMillis, writtenMillis)
            >= SIMILAR_RATIO * Math.max(measuredMillis, writtenMillis);
  }

  public static String of(Duration measured) {
    double millis = measured.toNanos() / NANOS_PER_MILLI;
    var format = millis < 1 ? "%.2f" : millis < 10 ? "%.1f" : "%.0f";
    return String.format(Locale.ROOT, format, millis) + UNIT;
  }

  /** Empty if it has another form. */
  private static Optional<Double> millis(@Nullable String text) {
    if (text == null || !FORMAT.matcher(text).matches()) {
      return Optional.empty();
    }
    return Optional.of(Double.valueOf(text.substring(0, text.length() - UNIT.length())));
  }
}
