package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.rpc.RpcClient;
import io.kserf.swim.Telemetry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that the server survives running out of threads or file descriptors, and reports the
 * cause.
 */
@Timeout(120)
class ResourceExhaustionTest {
  private static final Runnable NO_THREADS =
      () -> {
        throw new CompletionException(new OutOfMemoryError("unable to create native thread"));
      };
  private static final Runnable NO_FILES =
      () -> {
        throw new UncheckedIOException(new IOException("Too many open files"));
      };

  /**
   * The server counts each client and command first, so a failing counter simulates a failure
   * there.
   */
  private final Map<String, Runnable> faults = new ConcurrentHashMap<>();

  private final ServedAgent served =
      ServedAgent.start(
          ServedAgent.NO_TIMEOUTS,
          new Telemetry() {
            @Override
            public void count(String name, long by) {
              faults.getOrDefault(name, () -> {}).run();
            }

            @Override
            public void sample(String name, double value) {}

            @Override
            public void gauge(String name, double value) {}
          },
          "one");

  @AfterEach
  void stop() {
    served.close();
  }

  @Test
  void clientsThatCannotBeAcceptedAreDisconnectedAndLoggedOnce() {
    faults.put("agent.ipc.accept", NO_FILES);
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> RpcClient.connect(served.options()))
          .hasMessageContaining("closed the connection; check its log");
    }

    assertRecoversAfterLogging(
        "Failed to accept client: too many open files (raise the agent's limit");
  }

  @Test
  void aCommandThatCannotStartAThreadFailsWithTheReason() {
    try (var client = RpcClient.connect(served.options())) {
      faults.put("agent.ipc.command", NO_THREADS);

      assertThatThrownBy(() -> client.join(List.of("127.0.0.1:1"), false))
          .hasMessageStartingWith("out of threads or memory (check the agent's limits");
    }
    assertRecoversAfterLogging("'join' failed: out of threads or memory");
  }

  private void assertRecoversAfterLogging(String text) {
    faults.clear();
    try (var client = RpcClient.connect(served.options())) {
      assertThat(client.members()).hasSize(1);
    }
    await()
        .untilAsserted(
            () ->
                assertThat(served.logged())
                    .filteredOn(line -> line.contains("[ERR]"))
                    .singleElement()
                    .asString()
                    .contains(text));
  }
}
