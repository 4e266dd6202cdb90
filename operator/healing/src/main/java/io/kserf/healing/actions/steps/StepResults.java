package io.kserf.healing.actions.steps;

import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.SkippedPods;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.StepStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatusBuilder;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.permission.StepDelays;
import io.kserf.operator.common.util.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * What the outcome of one attempt means for its step. Pure; an instance records one outcome.
 *
 * <p>A step that has not finished at its timeout fails, so that the next step can start. It is
 * still tried again while the node is down, until it has a result. A Job that has run is never
 * repeated. Neither is a harmful hook that a fence or the deletion of the Machine follows, because
 * the hook might turn that machine on.
 */
final class StepResults {
  private final int index;
  private final List<HealingStep> steps;
  private final HealingStep step;
  private final StepStatus progress;
  private final SerfHealingStatusBuilder status;
  private final Instant now;
  private final Duration elapsed;
  private final Duration timeout;

  /**
   * @param healing with the status that it had when the attempt started
   */
  StepResults(SerfHealing healing, int index, Instant now) {
    this.index = index;
    this.now = now;
    steps = healing.getSpec().steps();
    step = steps.get(index);
    progress = healing.getStatus().steps().get(index);
    status = SerfHealingStatusBuilder.builder(healing.getStatus());
    elapsed = Duration.between(Objects.requireNonNull(progress.operationStartTime()), now);
    timeout = Durations.parse(step.timeout());
  }

  /** Returns the status after an attempt at the step that is being executed or undone. */
  SerfHealingStatus afterAttempt(StepOutcome outcome) {
    if (outcome instanceof StepOutcome.Completed completed) {
      return complete(completed);
    }
    if (outcome instanceof StepOutcome.Postponed
        || step.fence() != null
        || elapsed.compareTo(timeout) < 0) {
      return with(progress.afterAttempt(progress.phase(), outcome.detail()));
    }
    if (progress.phase() == StepPhase.REVERTING) {
      return with(timedOut(StepPhase.REVERTED, outcome));
    }
    var failed = timedOut(StepPhase.FAILED, outcome);
    return with(isRetried(outcome) ? failed.retriedAt(now.plus(pauseAfter(outcome))) : failed);
  }

  private boolean isRetried(StepOutcome outcome) {
    if (step.replacePods() != null) {
      return false; // Its follow-ups are its retries.
    }
    if (step.job() != null && outcome instanceof StepOutcome.Running) {
      return false;
    }

    return !StepDelays.isHarmfulHook(step)
        || steps.stream()
            .skip(index)
            .noneMatch(later -> later.fence() != null || later.deleteMachine() != null);
  }

  /** Returns the status after another attempt at a step that has timed out. */
  SerfHealingStatus afterRetry(StepOutcome outcome) {
    if (outcome instanceof StepOutcome.Completed completed) {
      return complete(completed);
    }
    var failed =
        outcome.equals(StepRequest.UNANSWERED) ? progress : timedOut(StepPhase.FAILED, outcome);
    return with(failed.retriedAt(now.plus(pauseAfter(outcome))));
  }

  /**
   * Returns the status after a follow-up, which may complete a step that has failed.
   *
   * @param isDown whether the step was allowed to replace further pods
   */
  SerfHealingStatus afterFollowUp(StepOutcome outcome, boolean isDown) {
    if (outcome instanceof StepOutcome.Completed completed && completed.pods().isPresent()) {
      return complete(completed);
    }
    if (outcome instanceof StepOutcome.Retry) {
      // Pods become due long after the step is done, and a refusal then means that they are not
      // healed.
      boolean fails = progress.phase() == StepPhase.DONE && isDown;
      return with(
          progress.afterAttempt(fails ? StepPhase.FAILED : progress.phase(), outcome.detail()));
    }
    return status.build();
  }

  /** Returns the pause before the next attempt. One attempt is made just after the timeout. */
  Duration pauseAfter(StepOutcome outcome) {
    var pause = outcome.pauseAfter(elapsed);
    var untilTimeout = timeout.minus(elapsed);
    return untilTimeout.isPositive() && untilTimeout.compareTo(pause) < 0
        ? untilTimeout.plusMillis(1)
        : pause;
  }

  private StepStatus timedOut(StepPhase phase, StepOutcome outcome) {
    return progress.afterAttempt(
        phase, "timed out after %d s: %s".formatted(timeout.toSeconds(), outcome.detail()));
  }

  private SerfHealingStatus complete(StepOutcome.Completed outcome) {
    if (outcome.pods().isPresent()) {
      setSkippedPods(status, progress.name(), outcome.pods().get().skipped());
    }
    if (step.replacePods() != null) {
      var pending = outcome.pods().map(StepOutcome.PodReport::pending).orElse(List.of());
      status.pendingReplacements(
          pending.stream().limit(SerfHealingStatus.MAX_PENDING_REPLACEMENTS).toList());
    }
    return with(progress.afterAttempt(outcome.state(), outcome.detail()));
  }

  private SerfHealingStatus with(StepStatus changed) {
    var steps = new ArrayList<>(status.steps());
    steps.set(index, changed);
    return status.steps(steps).build();
  }

  /** Replaces the entries of one action. */
  static void setSkippedPods(
      SerfHealingStatusBuilder status, String action, List<SkippedPods> pods) {
    var all = new ArrayList<>(status.skippedPods());
    all.removeIf(entry -> entry.action().equals(action));
    all.addAll(pods);
    all.sort(Comparator.comparing(SkippedPods::action));
    status.skippedPods(all);
  }
}
