package io.kserf.serf.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SerfEngineConfigTest {
  private static final SerfEngineConfig AGENT = SerfEngineConfig.agent(Map.of());
  private static final SerfEngineConfig LIBRARY = SerfEngineConfig.library(Map.of());

  @Test
  void theDefaultsAreSerfs() {
    for (SerfEngineConfig settings : List.of(AGENT, LIBRARY)) {
      assertThat(settings.broadcastTimeout()).isEqualTo(Duration.ofSeconds(5));
      assertThat(settings.leavePropagateDelay()).isEqualTo(Duration.ofSeconds(1));
      assertThat(settings.reconnectInterval()).isEqualTo(Duration.ofSeconds(30));
      assertThat(settings.reconnectTimeout()).isEqualTo(Duration.ofHours(24));
      assertThat(settings.tombstoneTimeout()).isEqualTo(Duration.ofHours(24));
      assertThat(settings.userEventSizeLimit()).isEqualTo(512);
      assertThat(settings.querySizeLimit()).isEqualTo(1024);
      assertThat(settings.queryResponseSizeLimit()).isEqualTo(1024);
      assertThat(settings.nameConflictResolution()).isTrue();
      assertThat(settings.coordinates()).isTrue();
    }
  }

  @Test
  void anAgentCoalescesAndALibraryDoesNot() {
    assertThat(AGENT.coalesce()).isTrue();
    assertThat(LIBRARY.coalesce()).isFalse();
  }
}
