package io.kserf.daemon.flags;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats Go durations, such as {@code 300ms}, {@code 1.5h}, {@code 2h45m} and {@code
 * -3s}.
 */
public final class GoDuration {
  private static final Pattern PART =
      Pattern.compile(
          "([0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)(ns|us|\u00b5s|\u03bcs|ms|s|m|h)(?=[0-9.]|$)");

  private static final Pattern UNKNOWN_PART =
      Pattern.compile("(?:[0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)([^0-9.]*)");

  private static final BigDecimal MAX_NANOS = BigDecimal.valueOf(Long.MAX_VALUE);

  private GoDuration() {}

  /**
   * @throws IllegalArgumentException with Go's message if {@code text} is invalid or exceeds ±292
   *     years
   */
  public static Duration parse(String text) {
    boolean negative = text.startsWith("-");
    String rest = negative || text.startsWith("+") ? text.substring(1) : text;
    if (rest.equals("0")) {
      return Duration.ZERO;
    }
    BigDecimal nanos = BigDecimal.ZERO;
    Matcher part = PART.matcher(rest);
    int end = 0;
    while (part.lookingAt()) {
      long unit = unitNanos(part.group(2));
      nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
      end = part.end();
      part.region(end, rest.length());
    }
    if (end == 0 || end < rest.length() || nanos.compareTo(MAX_NANOS) > 0) {
      throw new IllegalArgumentException(
          "time: " + fault(rest.substring(end)) + "\"" + text + "\"");
    }
    return Duration.ofNanos(negative ? -nanos.longValue() : nanos.longValue());
  }

  /** Describes the error in the first part that could not be parsed. */
  private static String fault(String rest) {
    Matcher part = UNKNOWN_PART.matcher(rest);
    if (!part.lookingAt()) {
      return "invalid duration ";
    }
    String unit = part.group(1);
    return unit.isEmpty()
        ? "missing unit in duration "
        : "unknown unit \"" + unit + "\" in duration ";
  }

  private static long unitNanos(String unit) {
    return switch (unit) {
      case "ns" -> 1L;
      case "ms" -> 1_000_000L;
      case "s" -> 1_000_000_000L;
      case "m" -> 60_000_000_000L;
      case "h" -> 3_600_000_000_000L;
      default -> 1_000L; // Microseconds, which have three spellings.
    };
  }

  /** Formats a duration as Go does: {@code 1m30s}, {@code 1.5s}, {@code 300ms}, {@code 0s}. */
  public static String format(Duration duration) {
    long nanos = duration.toNanos();
    if (nanos <= 0) {
      return nanos == 0 ? "0s" : "-" + format(duration.negated());
    }
    if (duration.toSeconds() == 0) {
      return decimal(nanos, nanos < 1_000 ? "ns" : nanos < 1_000_000 ? "\u00b5s" : "ms");
    }
    String hours = duration.toHours() == 0 ? "" : duration.toHours() + "h";
    String minutes = duration.toMinutes() == 0 ? "" : duration.toMinutesPart() + "m";
    return hours + minutes + decimal(nanos % unitNanos("m"), "s");
  }

  private static String decimal(long nanos, String unit) {
    BigDecimal value = BigDecimal.valueOf(nanos).divide(BigDecimal.valueOf(unitNanos(unit)));
    return value.stripTrailingZeros().toPlainString() + unit;
  }
}
