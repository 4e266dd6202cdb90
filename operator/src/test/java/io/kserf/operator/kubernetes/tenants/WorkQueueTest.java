package io.kserf.operator.kubernetes.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkQueueTest {
  private final Queue<String> started = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final WorkQueue queue =
      new WorkQueue(
          "test",
          id -> {
            started.add(id.getName());
            if (id.getNamespace().orElseThrow().equals("hangs")) {
              released.join();
            }
            return Optional.empty();
          });

  @AfterEach
  void close() {
    released.complete(true);
    assertThat(queue.close(Duration.ofSeconds(30))).isTrue();
  }

  @Test
  void aNamespaceThatHangsUsesOnlyItsOwnThreads() {
    IntStream.range(0, 100).forEach(i -> queue.add(new ResourceID("slow-" + i, "hangs")));
    queue.add(new ResourceID("other", "shop"));

    await()
        .untilAsserted(
            () -> assertThat(started).containsExactlyInAnyOrder("slow-0", "slow-1", "other"));
  }

  @Test
  void changesDuringAReconciliationCauseOneMoreAfterIt() {
    var id = new ResourceID("a", "hangs");
    queue.add(id);
    await().until(() -> started.size() == 1);
    IntStream.range(0, 10).forEach(_ -> queue.add(id));
    queue.add(new ResourceID("b", "hangs"));
    await().untilAsserted(() -> assertThat(started).containsExactly("a", "b"));

    released.complete(true);

    await().untilAsserted(() -> assertThat(started).containsExactly("a", "b", "a"));
  }
}
