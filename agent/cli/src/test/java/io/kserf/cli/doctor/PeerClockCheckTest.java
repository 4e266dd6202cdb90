package io.kserf.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.cli.doctor.Finding.Verdict;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class PeerClockCheckTest {
  private static final Instant BEFORE = Instant.parse("2026-11-24T15:00:00.400Z");
  private static final Instant AFTER = Instant.parse("2026-11-24T15:00:00.600Z");

  private static Finding at(String time) {
    return PeerClockCheck.of("clock", "Tue, 24 Nov 2026 " + time + " GMT", BEFORE, AFTER);
  }

  @Test
  void clocksThatAgreeToASecondAreFine() {
    assertThat(at("15:00:00").verdict()).isEqualTo(Verdict.OK);
    assertThat(at("15:00:02").verdict()).isEqualTo(Verdict.OK);
    assertThat(at("14:59:58").verdict()).isEqualTo(Verdict.OK);
  }

  @Test
  void moreThanTwoSecondsAreWarnedOfInEitherDirection() {
    assertThat(at("15:00:03"))
        .isEqualTo(
            Finding.warn(
                "clock",
                "3.0 s ahead of this host, accurate to 0.5 s",
                "synchronise both hosts with NTP (systemd-timesyncd, chrony)"));
    assertThat(at("14:00:00").found()).startsWith("3600.0 s behind");
  }

  @Test
  void anAnswerWithoutADateIsNoClock() {
    assertThat(PeerClockCheck.of("clock", "", BEFORE, AFTER).found()).contains("no date");
  }
}
