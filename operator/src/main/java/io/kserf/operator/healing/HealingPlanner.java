package io.kserf.operator.healing;

import io.kserf.api.v1alpha1.healing.BlockedBy;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec.Mode;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.SkippedPods;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.StepStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatusBuilder;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.healing.HealingBudget.Blocker;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.diagnosis.NodeMonitor;
import io.kserf.operator.healing.steps.StepDelays;
import io.kserf.operator.healing.steps.StepOutcome;
import io.kserf.operator.healing.traffic.PodChanges;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.conditions.Conditions;
import io.kserf.operator.kubernetes.conditions.Durations;
import io.kserf.operator.kubernetes.conditions.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next step of one SerfHealing. Pure; an instance makes one decision.
 *
 * <ul>
 *   <li>A step runs only while recent evidence says that the node has the healing's diagnosis, no
 *       limit forbids it, and the node has been away for the step's {@code after}.
 *   <li>A step that cannot be undone also needs an overdue Lease unless the node is degraded, and
 *       time under a block does not count towards its delay.
 *   <li>A fence starts at once, because its SerfFence checks these conditions itself. It has no
 *       timeout, and is due again in each absence. If a user takes it over, all later steps are
 *       skipped.
 *   <li>Steps are undone, the last first, once the node has been back for {@code
 *       recovery.stableFor}. If the node is lost again before that is finished, the undone steps
 *       are due again.
 * </ul>
 */
final class HealingPlanner {
  /** The polling interval for changes that trigger no reconciliation. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private static final Duration RESYNC = Duration.ofSeconds(30);
  private static final Duration AT_ONCE = Duration.ofMillis(1);

  private final SerfHealing healing;
  private final List<HealingStep> steps;
  private final List<StepStatus> progress;
  private final SerfHealingStatusBuilder status;
  private final Instant now;

  /** The policy's conclusion about the node of a healing. */
  sealed interface Verdict {}

  /** The policy has no recent diagnosis. */
  record Unknown() implements Verdict {}

  /** The healing has to end, whatever the state of the node. */
  record Ended(HealingOutcome outcome) implements Verdict {}

  /**
   * @param policy the current spec of the policy
   * @param waitingSince since when the node has been away without a block; empty if it is not away
   * @param observedAt when the evidence was collected
   * @param lostNodes all nodes whose pods cannot be relied on
   * @param unmarked the pods of the node that were not marked not ready
   */
  record Diagnosed(
      SerfHealingPolicySpec policy,
      NodeHealth node,
      Optional<Blocker> blocker,
      Optional<Instant> waitingSince,
      Instant observedAt,
      Set<String> lostNodes,
      List<SkippedPods> unmarked)
      implements Verdict {}

  /** The operations on a step. */
  enum Operation {
    EXECUTE,
    UNDO,
    /** Executes {@code replacePods} again, because its pods and their replacements change. */
    FOLLOW_UP,
    /** Stops a step whose Node is gone. */
    CANCEL
  }

  /** An attempt at a step. The decision's status must be written before the attempt starts. */
  record Action(Operation operation, int step) {}

  /**
   * @param nextIn when to decide again if nothing changes; ignored if there is an action
   */
  record Decision(SerfHealingStatus status, Optional<Action> action, Duration nextIn) {}

  HealingPlanner(SerfHealing healing, Instant now) {
    this.healing = healing;
    this.now = now;
    steps = healing.getSpec().steps();
    var previous = statusOf(healing);
    progress =
        new ArrayList<>(
            previous.steps().isEmpty()
                ? steps.stream().map(HealingPlanner::pending).toList()
                : previous.steps());
    status =
        SerfHealingStatusBuilder.builder(previous)
            .observedGeneration(healing.getMetadata().getGeneration())
            .blockedBy(null);
  }

  static SerfHealingStatus statusOf(SerfHealing healing) {
    return Objects.requireNonNullElse(healing.getStatus(), SerfHealingStatus.empty());
  }

  /** Only a healing that was written or edited by hand can be malformed. */
  static boolean isWellFormed(SerfHealing healing) {
    var steps = healing.getSpec().steps();
    var progress = statusOf(healing).steps();
    return steps.stream().allMatch(step -> step.actions().count() == 1)
        && (progress.isEmpty() || progress.size() == steps.size())
        && progress.stream().allMatch(step -> step.phase() != null);
  }

  /** Backup tools restore a healing without its owner and its status, so it cannot continue. */
  static boolean belongsTo(SerfHealing healing, SerfHealingPolicy policy) {
    return healing.getSpec().policy().uid().equals(policy.getMetadata().getUid())
        && !healing.getMetadata().getOwnerReferences().isEmpty();
  }

  /** Backup tools restore the label of a finished healing, but not its status. */
  static boolean isActive(SerfHealing healing) {
    return statusOf(healing).outcome() == null
        && !healing.getMetadata().getLabels().containsKey(SerfHealing.FINISHED_LABEL);
  }

  /** Whether any step has left its initial state. */
  static boolean hasStarted(SerfHealing healing) {
    return statusOf(healing).steps().stream().anyMatch(step -> step.phase() != StepPhase.PENDING);
  }

  private static boolean startedDuringAbsence(StepStatus step, NodeHealth node) {
    return node.awaySince()
        .filter(since -> step.startTime() != null && !step.startTime().isBefore(since))
        .isPresent();
  }

  Decision decide(Verdict verdict) {
    return switch (verdict) {
      case Unknown _ -> {
        status.diagnosis(Diagnosis.INSUFFICIENT_DATA);
        yield waitFor(
            "InsufficientData",
            "the policy has no recent diagnosis: see its conditions",
            POLL_INTERVAL);
      }
      case Ended(var outcome) ->
          outcome == HealingOutcome.NODE_GONE ? cancelOrFinish() : undoOrFinish(outcome);
      case Diagnosed diagnosed -> decide(diagnosed);
    };
  }

  private Decision decide(Diagnosed verdict) {
    var node = verdict.node();
    status.diagnosis(node.diagnosis());
    if (!verdict.unmarked().isEmpty()) {
      setSkippedPods(PodChanges.ACTION, verdict.unmarked());
    }
    boolean isPaused =
        verdict.blocker().filter(blocker -> blocker.rule() == BlockedBy.PAUSED).isPresent();

    if (isPaused) {
      return blocked(verdict.blocker().get());
    }
    if (healing.getSpec().mode() == Mode.OBSERVE && verdict.policy().mode() == Mode.ENFORCE) {
      return finish(HealingOutcome.RELEASED); // The policy starts a real healing instead.
    }
    if (node.upSince().isPresent()) {
      return recover(node.upSince().get(), verdict.policy().recovery().stableFor());
    }
    repeatFenceOfEarlierAbsence(node);
    var next = first(HealingPlanner::isToBeDone);
    if (next.isEmpty()) {
      if (node.diagnosis() == Diagnosis.INSUFFICIENT_DATA) {
        return waitFor("InsufficientData", node.finding().evidence(), RESYNC);
      }
      return new Decision(build(null, afterLastStep()), Optional.empty(), RESYNC);
    }
    if (node.diagnosis() != healing.getSpec().diagnosis()) {
      return waitFor("NotDown", node.finding().evidence(), RESYNC);
    }
    if (healing.getSpec().mode() == Mode.ENFORCE && verdict.policy().mode() == Mode.OBSERVE) {
      return blocked(Blocker.OBSERVING);
    }
    return verdict
        .blocker()
        .filter(blocker -> blocker.holds(steps.get(next.getAsInt())))
        .map(this::blocked)
        .orElseGet(() -> advance(next.getAsInt(), verdict));
  }

  /** When the node came back, the fence's taint was removed. */
  private void repeatFenceOfEarlierAbsence(NodeHealth node) {
    for (int i = 0; i < steps.size(); i++) {
      var step = progress.get(i);
      boolean hasEnded = step.phase() == StepPhase.DONE || step.phase() == StepPhase.FAILED;
      if (steps.get(i).fence() != null
          && hasEnded
          && node.diagnosis() == healing.getSpec().diagnosis()
          && !startedDuringAbsence(step, node)) {
        progress.set(i, pending(steps.get(i)));
      }
    }
  }

  private Conditions afterLastStep() {
    var failed = first(step -> step.phase() == StepPhase.FAILED);
    if (failed.isPresent()) {
      var step = progress.get(failed.getAsInt());
      return conditions()
          .setNotReady(
              Problem.permanent(
                  "StepsFailed", "step %s has failed: %s".formatted(step.name(), step.message())));
    }
    return conditions()
        .setReady(
            healing.getSpec().mode() == Mode.OBSERVE ? "Observed" : "Healed",
            "all steps have run, and will be undone when the node is back");
  }

  private Decision advance(int index, Diagnosed verdict) {
    var step = steps.get(index);
    if (followsFailedFence(index)) {
      return skip(index, StepPhase.FAILED, "skipped, because the fence has not released the node");
    }
    boolean isDryRun = healing.getSpec().mode() == Mode.OBSERVE;
    var waiting =
        step.fence() == null || isDryRun ? awaitDelay(index, verdict) : Optional.<Decision>empty();
    if (waiting.isPresent()) {
      return waiting.get();
    }
    if (isDryRun) {
      return skip(index, StepPhase.DRY_RUN, null);
    }
    if (!NodeMonitor.isRecent(verdict.observedAt(), now)) {
      return waitFor(
          "InsufficientData",
          "the evidence is outdated, and is being collected again",
          POLL_INTERVAL);
    }
    if (progress.get(index).phase() != StepPhase.RUNNING || hasTimedOutWhileHeld(index, verdict)) {
      progress.set(index, StepStatus.of(step.title(), StepPhase.RUNNING, now));
    }
    return act(Operation.EXECUTE, index);
  }

  private Optional<Decision> awaitDelay(int index, Diagnosed verdict) {
    var step = steps.get(index);
    var after = StepDelays.of(steps, index);
    var start = HealingBudget.isHarmful(step) ? verdict.waitingSince() : verdict.node().awaySince();
    // The delay is compared with the time of the evidence, because the node may have come back
    // since then.
    if (start.filter(it -> !verdict.observedAt().isBefore(it.plus(after))).isEmpty()) {
      var left = Duration.between(now, start.orElse(now).plus(after));
      var why =
          "step %s waits until the node has been %s for %d s"
              .formatted(
                  step.title(),
                  healing.getSpec().diagnosis() == Diagnosis.DEGRADED ? "degraded" : "down",
                  after.toSeconds());
      return Optional.of(
          waitFor("Waiting", why, left.isPositive() ? left : POLL_INTERVAL.dividedBy(10)));
    }
    var why = "step %s cannot be undone, so it waits until the node's Lease is overdue";
    return step.isIrreversible()
            && healing.getSpec().diagnosis() == Diagnosis.NODE_DOWN
            && !verdict.node().finding().isLeaseOverdue()
        ? Optional.of(waitFor("Waiting", why.formatted(step.title()), POLL_INTERVAL))
        : Optional.empty();
  }

  /**
   * The irreversible steps can safely be repeated. Such a step starts again at its timeout if a
   * limit or missing evidence has held it since its start.
   */
  private boolean hasTimedOutWhileHeld(int index, Diagnosed verdict) {
    var step = steps.get(index);
    var start = Objects.requireNonNull(progress.get(index).startTime());
    var deadline = start.plus(Durations.parse(step.timeout()));
    boolean wasHeld =
        verdict.waitingSince().filter(start::isBefore).isPresent()
            || statusOf(healing).diagnosis() != healing.getSpec().diagnosis();
    return wasHeld && !now.isBefore(deadline) && step.isIrreversible() && step.fence() == null;
  }

  private Decision recover(Instant upSince, String stableFor) {
    var left = Duration.between(now, upSince.plus(Durations.parse(stableFor)));
    if (!left.isPositive()) {
      return undoOrFinish(HealingOutcome.RECOVERED);
    }
    return waitFor(
        "Recovering",
        "the node is back; the steps are undone when it has been stable for " + stableFor,
        left);
  }

  private Decision undoOrFinish(HealingOutcome outcome) {
    var last = IntStream.range(0, steps.size()).filter(i -> isToBeUndone(progress.get(i))).max();
    return last.isPresent() ? undo(Operation.UNDO, last.getAsInt()) : finish(outcome);
  }

  /** Detached pods survive their Node if its kubelet registers it again. */
  private Decision cancelOrFinish() {
    var running = first(HealingPlanner::isUnderWay);
    var next = running.isPresent() ? running : stepWithDetachedPods();
    return next.isPresent()
        ? undo(Operation.CANCEL, next.getAsInt())
        : finish(HealingOutcome.NODE_GONE);
  }

  /** Returns the last step {@code replacePods} that has run and has not been undone. */
  OptionalInt stepWithDetachedPods() {
    return IntStream.range(0, steps.size())
        .filter(i -> steps.get(i).replacePods() != null && isToBeUndone(progress.get(i)))
        .max();
  }

  /**
   * Returns how long the node has had the healing's diagnosis while Kserf was free to act. The
   * result is empty if the step must not act on further pods now, for the same reasons for which it
   * could not start.
   */
  Optional<Duration> downFor(int index, Verdict verdict) {
    if (!(verdict instanceof Diagnosed diagnosed)
        || diagnosed.node().diagnosis() != healing.getSpec().diagnosis()
        || diagnosed.policy().mode() != Mode.ENFORCE
        || diagnosed.blocker().filter(blocker -> blocker.holds(steps.get(index))).isPresent()
        || !diagnosed.node().isAwayFor(StepDelays.of(steps, index), diagnosed.observedAt())
        || followsFailedFence(index)) {
      return Optional.empty();
    }
    var elapsed = Duration.between(diagnosed.waitingSince().orElseThrow(), diagnosed.observedAt());
    return Optional.of(elapsed.isNegative() ? Duration.ZERO : elapsed);
  }

  private boolean followsFailedFence(int index) {
    return IntStream.range(0, index)
        .anyMatch(i -> steps.get(i).fence() != null && progress.get(i).phase() == StepPhase.FAILED);
  }

  /**
   * Returns the status with the result of a follow-up, which may complete a step that has failed.
   */
  SerfHealingStatus afterFollowUp(int index, StepOutcome outcome) {
    var step = progress.get(index);
    if (outcome instanceof StepOutcome.Completed(_, var detail, var pods) && pods.isPresent()) {
      setSkippedPods(step.name(), pods.get().skipped());
      progress.set(index, step.afterAttempt(StepPhase.DONE, detail));
    } else if (outcome instanceof StepOutcome.Retry) {
      progress.set(index, step.afterAttempt(step.phase(), outcome.detail()));
    }
    return status.blockedBy(statusOf(healing).blockedBy()).steps(progress).build();
  }

  private void setSkippedPods(String action, List<SkippedPods> pods) {
    var all = new ArrayList<>(status.skippedPods());
    all.removeIf(entry -> entry.action().equals(action));
    all.addAll(pods);
    all.sort(Comparator.comparing(SkippedPods::action));
    status.skippedPods(all);
  }

  private Decision undo(Operation operation, int index) {
    var step = progress.get(index);
    if (step.phase() != StepPhase.REVERTING) {
      progress.set(
          index,
          new StepStatus(step.name(), StepPhase.REVERTING, null, step.startTime(), now, false));
    }
    return act(operation, index);
  }

  /**
   * Returns the decision that follows an attempt at a step. The healing must have the status with
   * which the attempt started.
   */
  Decision after(Action action, StepOutcome outcome) {
    int index = action.step();
    var step = progress.get(index);
    var elapsed = Duration.between(Objects.requireNonNull(step.operationStartTime()), now);
    var timeout = Durations.parse(steps.get(index).timeout());
    var detail = outcome.detail();
    if (outcome instanceof StepOutcome.Completed(_, _, var pods) && pods.isPresent()) {
      setSkippedPods(step.name(), pods.get().skipped());
    }
    var state =
        outcome instanceof StepOutcome.Completed completed ? completed.state() : step.phase();
    if (state == step.phase()
        && !(outcome instanceof StepOutcome.Postponed)
        && steps.get(index).fence() == null
        && elapsed.compareTo(timeout) >= 0) {
      state = state == StepPhase.REVERTING ? StepPhase.REVERTED : StepPhase.FAILED;
      detail = "timed out after %d s: %s".formatted(timeout.toSeconds(), detail);
    }

    progress.set(index, step.afterAttempt(state, detail));
    long pause = outcome.pauseAfter(elapsed).toMillis();
    var untilTimeout = timeout.minus(elapsed);
    return new Decision(
        act(action.operation(), index).status(),
        Optional.empty(),
        state != step.phase()
            ? AT_ONCE
            : Duration.ofMillis(
                untilTimeout.isPositive() ? Math.min(pause, untilTimeout.toMillis() + 1) : pause));
  }

  /** Withdraws the start of the first step, because another control plane node is being healed. */
  Decision yieldTo(Blocker blocker, Duration pause) {
    progress.replaceAll(step -> StepStatus.of(step.name(), StepPhase.PENDING, null));
    return new Decision(blocked(blocker).status(), Optional.empty(), pause);
  }

  private Decision act(Operation operation, int index) {
    var step = progress.get(index);
    var problem =
        Problem.temporary(
            operation == Operation.EXECUTE ? "Running" : "Undoing",
            "step " + step.name() + (step.message() == null ? "" : ": " + step.message()));
    return new Decision(
        build(step.name(), conditions().setNotReady(problem)),
        Optional.of(new Action(operation, index)),
        AT_ONCE);
  }

  private Decision skip(int index, StepPhase state, @Nullable String why) {
    progress.set(index, new StepStatus(steps.get(index).title(), state, why, now, null, false));
    return new Decision(act(Operation.EXECUTE, index).status(), Optional.empty(), AT_ONCE);
  }

  private Decision blocked(Blocker blocker) {
    status.blockedBy(blocker.rule());
    return waitFor(Json.nameOf(blocker.rule()), blocker.message(), RESYNC);
  }

  private Decision waitFor(String reason, String message, Duration pause) {
    var next = first(HealingPlanner::isToBeDone);
    var stepName = next.isPresent() ? progress.get(next.getAsInt()).name() : null;
    return new Decision(
        build(stepName, conditions().setNotReady(Problem.temporary(reason, message))),
        Optional.empty(),
        pause);
  }

  private Decision finish(HealingOutcome outcome) {
    var message =
        switch (outcome) {
          case RECOVERED -> "the node is back, and the steps are undone";
          case RELEASED -> "the policy no longer applies to the node, and the steps are undone";
          case NODE_GONE -> "the Node was deleted";
        };
    status.outcome(outcome).completionTime(now);
    return new Decision(
        build(null, conditions().setReady(Json.nameOf(outcome), message)),
        Optional.empty(),
        AT_ONCE);
  }

  private SerfHealingStatus build(@Nullable String currentStep, Conditions conditions) {
    return status.currentStep(currentStep).steps(progress).conditions(conditions.list()).build();
  }

  private Conditions conditions() {
    return new Conditions(
        statusOf(healing).conditions(),
        healing.getMetadata().getGeneration(),
        now.truncatedTo(ChronoUnit.SECONDS));
  }

  private OptionalInt first(Predicate<StepStatus> wanted) {
    return IntStream.range(0, progress.size())
        .filter(i -> wanted.test(progress.get(i)))
        .findFirst();
  }

  static StepStatus pending(HealingStep step) {
    return StepStatus.of(step.title(), StepPhase.PENDING, null);
  }

  private static boolean isUnderWay(StepStatus step) {
    return step.phase() == StepPhase.RUNNING || step.phase() == StepPhase.REVERTING;
  }

  static boolean isToBeDone(StepStatus step) {
    return switch (step.phase()) {
      case PENDING, RUNNING, REVERTING, REVERTED -> true;
      case DONE, ALREADY_PRESENT, FAILED, DRY_RUN -> false;
    };
  }

  /** Includes running and failed steps, because they may have had a partial effect. */
  private static boolean isToBeUndone(StepStatus step) {
    return switch (step.phase()) {
      case RUNNING, DONE, FAILED, REVERTING -> true;
      case PENDING, ALREADY_PRESENT, REVERTED, DRY_RUN -> false;
    };
  }
}
