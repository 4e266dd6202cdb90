package io.kserf.operator.cluster.members;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Formats round-trip times for a status as milliseconds with two significant digits, such as {@code
 * 0.42ms}. Estimates change constantly and each write costs a request, so a value is kept until the
 * estimate clearly differs from it.
 */
public final class RttText {
  /** The ratio of the smaller to the larger value above which both count as equal. */
  private static final double SIMILAR_RATIO = 0.75;

  /** Smaller differences are noise from a busy machine. */
  private static final double NOISE_MILLIS = 0.1;

  private static final double NANOS_PER_MILLI = 1e6;
  private static final String UNIT = "ms";
  private static final Pattern FORMAT = Pattern.compile("[0-9]{1,9}(\\.[0-9]{1,9})?" + UNIT);

  private RttText() {}

  /**
   * @param written the value in the status; null if there is none
   * @param measured the current estimate; if it is empty, the written value is kept
   */
  static @Nullable String update(@Nullable String written, Optional<Duration> measured) {
    return measured.map(rtt -> isNear(written, rtt) ? written : of(rtt)).orElse(written);
  }

  /** Whether the written value is close enough to be kept. */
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

  /** Parses a formatted value. Empty if it is malformed. */
  private static Optional<Double> millis(@Nullable String text) {
    if (text == null || !FORMAT.matcher(text).matches()) {
      return Optional.empty();
    }
    return Optional.of(Double.valueOf(text.substring(0, text.length() - UNIT.length())));
  }
}
