package io.kserf.healing.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MonotonicClockTest {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);

  private Instant system = START;
  private long nanos = 42;
  private final MonotonicClock clock = new MonotonicClock(() -> system, () -> nanos);

  private void pass(Duration duration) {
    system = system.plus(duration);
    nanos += duration.toNanos();
  }

  @Test
  void itFollowsTheSystemClock() {
    pass(Duration.ofSeconds(7));

    assertThat(clock.instant()).isEqualTo(system);
  }

  @Test
  void afterAJumpOfTheSystemClockItCatchesUpGradually() {
    system = system.plus(HOUR);
    pass(Duration.ofSeconds(10));
    assertThat(clock.instant()).isEqualTo(START.plusMillis(10_100));

    system = system.minus(HOUR.multipliedBy(2));
    pass(Duration.ofSeconds(10));
    assertThat(clock.instant()).isEqualTo(START.plusSeconds(20));

    for (int i = 0; i < 11_000; i++) {
      pass(Duration.ofSeconds(60));
      clock.instant();
    }
    assertThat(clock.instant()).isEqualTo(system);
  }
}
