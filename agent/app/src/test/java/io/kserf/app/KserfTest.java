package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class KserfTest {
  @Test
  void onlyTheAgentCommandWithoutHelpOrVersionRunsAnAgent() {
    assertThat(Kserf.runsAgent(List.of("agent", "-node=a"))).isTrue();
    assertThat(Kserf.runsAgent(List.of("agent", "-help"))).isFalse();
    assertThat(Kserf.runsAgent(List.of("agent", "--version"))).isFalse();
    assertThat(Kserf.runsAgent(List.of("members", "agent"))).isFalse();
    assertThat(Kserf.runsAgent(List.of())).isFalse();
  }
}
