package io.kserf.operator.kubernetes.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.binaries.Patience;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class UrgentRequestsTest {
  @Test
  void aRequestThatIsRefusedIsNotRepeated() {
    var refusal =
        new KubernetesClientException(
            new StatusBuilder().withCode(404).withMessage("not found").build());
    var attempts = new AtomicInteger();
    Supplier<String> request =
        () -> {
          attempts.incrementAndGet();
          throw refusal;
        };

    assertThatThrownBy(() -> UrgentRequests.send(request, Patience.DEADLINE)).isSameAs(refusal);
    assertThat(attempts).hasValue(1);
  }

  @Test
  void aWriteThatConflictsWithItsOwnRepetitionSucceeds() {
    var repetition = new CompletableFuture<Thread>();
    var attempts = new AtomicInteger();
    Supplier<String> request =
        () -> {
          if (attempts.getAndIncrement() == 0) {
            assertThatCode(repetition.join()::join).doesNotThrowAnyException();
            return "written";
          }
          repetition.complete(Thread.currentThread());
          throw new KubernetesClientException(
              new StatusBuilder().withCode(409).withMessage("conflict").build());
        };

    assertThat(UrgentRequests.send(request, Duration.ofSeconds(3))).isEqualTo("written");
  }
}
