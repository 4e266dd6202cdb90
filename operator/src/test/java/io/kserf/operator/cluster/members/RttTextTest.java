package io.kserf.operator.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RttTextTest {
  @ParameterizedTest(name = "{0} us are {1}")
  @CsvSource({"20, 0.02ms", "424, 0.42ms", "1890, 1.9ms", "12345, 12ms", "1234567, 1235ms"})
  void twoSignificantDigitsAreWritten(long micros, String text) {
    assertThat(settled(null, micros)).isEqualTo(text);
  }

  @ParameterizedTest(name = "{0} stays though it is {1} us now")
  @CsvSource({"12ms, 15000", "12ms, 9500", "0.42ms, 500", "0.02ms, 110"})
  void aSmallChangeIsNotWritten(String written, long micros) {
    assertThat(settled(written, micros)).isEqualTo(written);
  }

  @ParameterizedTest(name = "{0} becomes {2}")
  @CsvSource({"12ms, 17000, 17ms", "12ms, 8000, 8.0ms", "0.42ms, 600, 0.60ms"})
  void aLargeChangeIsWritten(String written, long micros, String text) {
    assertThat(settled(written, micros)).isEqualTo(text);
  }

  @Test
  void anUnknownTimeKeepsTheWrittenText() {
    assertThat(RttText.update("12ms", Optional.empty())).isEqualTo("12ms");
    assertThat(RttText.update(null, Optional.empty())).isNull();
  }

  @Test
  void aTextThatIsNoRoundTripTimeIsReplaced() {
    assertThat(settled("soon", 12_000)).isEqualTo("12ms");
  }

  private static @Nullable String settled(@Nullable String written, long micros) {
    return RttText.update(written, Optional.of(Duration.ofNanos(micros * 1000)));
  }
}
