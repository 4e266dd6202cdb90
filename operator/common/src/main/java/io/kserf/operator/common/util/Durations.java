package io.kserf.operator.common.util;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Pattern;

/** Durations in Go's notation, as in manifests: {@code 30s}, {@code 1h30m}, {@code 1.5h}. */
public final class Durations {
  private static final Pattern PART = Pattern.compile("([0-9.]+)(ms|s|m|h)");

  private Durations() {}

  /** Parses a duration that admission has checked. */
  public static Duration parse(String text) {
    return PART.matcher(text)
        .results()
        .map(part -> new BigDecimal(part.group(1)).multiply(nanosPer(part.group(2))))
        .map(nanos -> Duration.ofNanos(nanos.longValue()))
        .reduce(Duration.ZERO, Duration::plus);
  }

  private static BigDecimal nanosPer(String unit) {
    return BigDecimal.valueOf(
        switch (unit) {
          case "ms" -> 1_000_000L;
          case "s" -> 1_000_000_000L;
          case "m" -> 60_000_000_000L;
          default -> 3_600_000_000_000L;
        });
  }
}
