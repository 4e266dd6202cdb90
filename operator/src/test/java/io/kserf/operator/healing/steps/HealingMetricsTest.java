package io.kserf.operator.healing.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingSpecBuilder;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.StepStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatusBuilder;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.Healings;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HealingMetricsTest {
  private static final Instant FAILED = Instant.parse("2026-01-01T12:00:00Z");

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final HealingMetrics metrics = new HealingMetrics();
  private final SerfHealing healing =
      Healings.of(Healings.policy("steps: [{cordon: {}}]"), "n1", FAILED.plusSeconds(5));

  @BeforeEach
  void listen() {
    Metrics.addRegistry(registry);
  }

  @AfterEach
  void stop() {
    Metrics.removeRegistry(registry);
  }

  private void advanceTo(StepPhase state) {
    var status =
        SerfHealingStatusBuilder.builder()
            .steps(List.of(StepStatus.of("cordon", state, FAILED)))
            .build();
    metrics.recordTimes(healing, status, FAILED.plusSeconds(7));
    healing.setStatus(status);
  }

  private double seconds(String metric) {
    return registry.get(metric).timer().totalTime(TimeUnit.SECONDS);
  }

  @Test
  void eachHealingIsTimedOnceWhenItStartsAndOnceWhenItsLastStepIsDone() {
    healing.setSpec(SerfHealingSpecBuilder.builder(healing.getSpec()).failureTime(FAILED).build());

    advanceTo(StepPhase.RUNNING);
    assertThat(seconds("serf.operator.confirmation")).isEqualTo(5);
    assertThat(seconds("serf.operator.healing.duration")).isZero();

    List.of(StepPhase.DONE, StepPhase.DONE, StepPhase.REVERTING, StepPhase.REVERTED)
        .forEach(this::advanceTo);
    assertThat(seconds("serf.operator.confirmation")).isEqualTo(5);
    assertThat(seconds("serf.operator.healing.duration")).isEqualTo(7);
  }
}
