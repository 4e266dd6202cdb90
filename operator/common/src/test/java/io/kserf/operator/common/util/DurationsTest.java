package io.kserf.operator.common.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationsTest {
  @ParameterizedTest
  @CsvSource({
    "30s, PT30S",
    "1h30m, PT1H30M",
    "1.5h, PT1H30M",
    "500ms, PT0.5S",
    "1m0.25s, PT1M0.25S",
    "0s, PT0S"
  })
  void aDurationIsReadAsGoReadsIt(String text, Duration duration) {
    assertThat(Durations.parse(text)).isEqualTo(duration);
  }
}
