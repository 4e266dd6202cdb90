package io.kserf.operator.healing.steps;

import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The attempts that may hang, for example in an admission webhook on the lost node. They continue
 * in the background, so that later steps are not delayed. Each step has at most one attempt at a
 * time. Thread-safe.
 */
final class BackgroundAttempts {
  /** The attempts whose outcomes have not been reported yet. */
  private final Map<Step, CompletableFuture<StepOutcome>> attempts = new ConcurrentHashMap<>();

  private record Step(String healing, int index) {
    Step(StepRequest request) {
      this(request.healing().getMetadata().getUid(), request.index());
    }
  }

  /**
   * Starts an attempt unless the step has one, and returns its outcome or {@link
   * StepRequest#UNANSWERED}.
   */
  StepOutcome run(StepRequest request, Supplier<StepOutcome> attempt, Duration patience) {
    var step = new Step(request);
    var running = attempts.remove(step);
    if (running == null) {
      running = CompletableFuture.supplyAsync(attempt, Thread::startVirtualThread);
    }
    var outcome =
        running
            .copy()
            .completeOnTimeout(StepRequest.UNANSWERED, patience.toMillis(), TimeUnit.MILLISECONDS)
            .join();
    if (outcome.equals(StepRequest.UNANSWERED)) {
      attempts.put(step, running);
    }
    return outcome;
  }

  /** Discards the outcome of the step's attempt, and returns false if it is still running. */
  boolean discard(StepRequest request) {
    return attempts.computeIfPresent(
            new Step(request), (_, attempt) -> attempt.isDone() ? null : attempt)
        == null;
  }
}
