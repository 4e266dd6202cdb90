package io.kserf.operator.healing.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.kserf.operator.healing.Healings;
import io.kserf.operator.leadership.Leadership;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class OutOfServiceExecutorTest {
  /** Undoing would be given up at the step's timeout, and the taint would stay on the node. */
  @Test
  void theTaintIsRemovedLaterIfTheNodeCannotBeRead() {
    var now = Instant.parse("2026-01-01T12:00:00Z");
    var request =
        new StepRequest(
            Healings.of(Healings.policy("steps: [{outOfService: {}}]"), "n1", now),
            0,
            0,
            now,
            () -> now,
            Leadership.SOLE,
            () -> now);
    var unreachable =
        new ConfigBuilder()
            .withAutoConfigure(false)
            .withMasterUrl("http://127.0.0.1:1")
            .withRequestRetryBackoffLimit(0)
            .build();

    try (var client = new KubernetesClientBuilder().withConfig(unreachable).build()) {
      assertThat(new OutOfServiceExecutor(client, new PodRequests()).undo(request))
          .isInstanceOf(StepOutcome.Postponed.class);
    }
  }
}
