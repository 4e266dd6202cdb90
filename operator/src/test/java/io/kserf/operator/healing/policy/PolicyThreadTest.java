package io.kserf.operator.healing.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.healing.RecordedLog;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PolicyThreadTest {
  private final RecordedLog log = new RecordedLog();
  private volatile Instant now = Instant.EPOCH;

  @AutoClose private final PolicyThread thread = new PolicyThread(() -> now, log);

  private static String fail(String reason) {
    throw new KubernetesClientException(reason);
  }

  private String readLeases() throws Exception {
    var result = new CompletableFuture<String>();
    thread.perform("reading Leases", () -> fail("no answer"), _ -> "fallback", result::complete);
    return result.get(1, TimeUnit.MINUTES);
  }

  @Test
  void aFailedRequestIsLoggedOncePerMinuteAndItsRepeatsAreCounted() throws Exception {
    for (int i = 0; i < 3; i++) {
      assertThat(readLeases()).isEqualTo("fallback");
    }
    assertThat(log.lines())
        .singleElement()
        .asString()
        .contains("reading Leases has failed: ", "no answer");

    now = now.plusSeconds(60);
    readLeases();
    assertThat(log.lines()).hasSize(3).anyMatch(line -> line.endsWith("(reading Leases: 2)"));
  }

  @Test
  void anExceptionInACallbackOrATaskIsLogged() {
    thread.execute(() -> fail("in the task"));
    thread.perform(
        "reading Leases", () -> "in the callback", reason -> reason, PolicyThreadTest::fail);

    await()
        .untilAsserted(
            () -> assertThat(log.lines().toString()).contains("in the task", "in the callback"));
  }
}
