package io.kserf.operator.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatusBuilder;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StatusWriterTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final SerfClusterStatus STATUS = SerfClusterStatus.empty();

  private final SerfClusterStatus written = StatusWriter.withUpdateTime(STATUS, null, START);

  @Test
  void anUnchangedStatusIsRefreshedOnlyAfterAMinute() {
    assertThat(StatusWriter.withUpdateTime(STATUS, written, START.plusSeconds(59)))
        .isEqualTo(written);
    assertThat(StatusWriter.withUpdateTime(STATUS, written, START.plusSeconds(60)).lastUpdateTime())
        .isEqualTo(START.plusSeconds(60));
  }

  @Test
  void aChangedStatusGetsTheCurrentTime() {
    var changed = SerfClusterStatusBuilder.builder(STATUS).reason("AgentFailed").build();

    assertThat(StatusWriter.withUpdateTime(changed, written, START.plusSeconds(1)).lastUpdateTime())
        .isEqualTo(START.plusSeconds(1));
  }
}
