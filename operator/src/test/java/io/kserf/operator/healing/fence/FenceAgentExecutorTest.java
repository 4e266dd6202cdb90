package io.kserf.operator.healing.fence;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FenceAgentExecutorTest {
  @ParameterizedTest
  @CsvSource({
    "kserf, kserf-fence-agents:1.2.3",
    "ghcr.io/kserf/kserf:2, ghcr.io/kserf/kserf-fence-agents:2",
    "mirror:5000/kserf@sha256:abc, mirror:5000/kserf-fence-agents:1.2.3",
    "mirror:5000/kserf:2@sha256:abc, mirror:5000/kserf-fence-agents:2"
  })
  void theDefaultImageAlwaysHasATag(String agentImage, String expected) {
    assertThat(FenceAgentExecutor.defaultImage(agentImage, "1.2.3")).isEqualTo(expected);
  }
}
