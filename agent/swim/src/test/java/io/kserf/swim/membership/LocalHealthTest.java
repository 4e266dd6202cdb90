package io.kserf.swim.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.CountingTelemetry;
import org.junit.jupiter.api.Test;

class LocalHealthTest {
  private final CountingTelemetry telemetry = new CountingTelemetry();
  private final LocalHealth localHealth = new LocalHealth(8, telemetry);

  @Test
  void theScoreStaysBetweenZeroAndTheMultiplierLessOne() {
    localHealth.improve();
    assertThat(localHealth.score()).isZero();
    localHealth.worsen(100);
    assertThat(localHealth.score()).isEqualTo(7);
    localHealth.improve();
    assertThat(localHealth.score()).isEqualTo(6);
  }

  @Test
  void anIntervalIsStretchedOnceMoreWithEachPoint() {
    assertThat(localHealth.stretch(1000)).isEqualTo(1000);
    localHealth.worsen(2);
    assertThat(localHealth.stretch(1000)).isEqualTo(3000);
  }

  @Test
  void everyChangeIsReportedAsAGauge() {
    localHealth.worsen(3);
    assertThat(telemetry.value("memberlist.health.score")).isEqualTo(3);
  }
}
