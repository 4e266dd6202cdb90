package io.kserf.operator.healing.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BackgroundAttemptsTest {
  private static final StepOutcome DONE = StepOutcome.completed(StepPhase.DONE);
  private static final Duration LONG = Duration.ofMinutes(1);

  private final BackgroundAttempts attempts = new BackgroundAttempts();

  private static StepRequest step(int index) {
    var healing = new SerfHealing();
    healing.getMetadata().setUid("a");
    return new StepRequest(
        healing,
        index,
        false,
        Optional.empty(),
        Set.of(),
        Instant.EPOCH,
        () -> true,
        InstantSource.system());
  }

  @Test
  void anAttemptThatHangsIsNotRepeatedAndHoldsOnlyTheUndoing() {
    var answer = new CompletableFuture<StepOutcome>();
    assertThat(attempts.run(step(0), answer::join, Duration.ZERO))
        .isEqualTo(StepRequest.UNANSWERED);
    assertThat(attempts.run(step(1), () -> DONE, LONG)).isEqualTo(DONE);
    assertThat(attempts.discard(step(0))).isFalse();

    answer.complete(new StepOutcome.Retry("refused"));
    assertThat(attempts.run(step(0), () -> DONE, LONG)).isEqualTo(answer.join());
    assertThat(attempts.discard(step(0))).isTrue();
  }
}
