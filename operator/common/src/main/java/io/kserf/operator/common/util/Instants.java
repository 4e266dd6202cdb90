package io.kserf.operator.common.util;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Comparisons of times. A null time stands for something that has never happened. */
public final class Instants {
  private Instants() {}

  /** Whether something has happened less than {@code duration} ago. */
  public static boolean isWithin(@Nullable Instant time, Duration duration, Instant now) {
    return time != null && now.isBefore(time.plus(duration));
  }

  /** Whether something has started, and at least {@code duration} ago. */
  public static boolean hasLasted(Optional<Instant> start, Duration duration, Instant now) {
    return start.isPresent() && !now.isBefore(start.get().plus(duration));
  }

  /**
   * Returns the age of a time in a status. The clock of an earlier operator may have been ahead,
   * and that must not stop its successor, so a time in the future has a positive age too.
   */
  public static Duration ageOf(Instant recorded, Instant now) {
    return Duration.between(recorded, now).abs();
  }

  /** Whether a time in a status is missing, or has at least this {@linkplain #ageOf age}. */
  public static boolean isOlder(@Nullable Instant recorded, Duration age, Instant now) {
    return recorded == null || ageOf(recorded, now).compareTo(age) >= 0;
  }

  public static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
