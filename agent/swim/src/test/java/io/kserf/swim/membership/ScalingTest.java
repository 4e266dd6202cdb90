package io.kserf.swim.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kserf.swim.Instance;
import io.kserf.swim.Pacing;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.Vectors;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ScalingTest {
  private static final long MILLI = 1_000_000;

  static List<JsonNode> computed() {
    return Vectors.list("computed", "scaling");
  }

  @ParameterizedTest
  @MethodSource("computed")
  void everyFormulaGivesWhatMemberlistComputes(JsonNode vector) {
    int nodes = vector.path("nodes").intValue();

    assertThat(asSerf(SwimConfig.Profile.LOCAL).retransmits(nodes))
        .isEqualTo(vector.path("retransmit_limit_mult2").intValue());
    assertThat(asSerf(SwimConfig.Profile.LAN).retransmits(nodes))
        .isEqualTo(vector.path("retransmit_limit_mult4").intValue());
    assertThat(PushPull.intervalNanos(30_000 * MILLI, nodes))
        .isEqualTo(vector.path("push_pull_interval_ms_base30s").longValue() * MILLI);
  }

  private static SwimConfig asSerf(SwimConfig.Profile profile) {
    return SwimConfig.of(profile, "self", Instance.ADDRESS).withPacing(Pacing.SERF);
  }
}
