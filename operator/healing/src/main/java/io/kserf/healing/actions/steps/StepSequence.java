package io.kserf.healing.actions.steps;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.HealingRecovery;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.PendingReplacement;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.StepStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatusBuilder;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.diagnosis.Recovery;
import io.kserf.healing.permission.Action;
import io.kserf.healing.permission.HoldReason;
import io.kserf.healing.permission.Permission.Allowed;
import io.kserf.healing.permission.Permission.DryRun;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.healing.permission.Permissions;
import io.kserf.healing.permission.StepDelays;
import io.kserf.healing.permission.Verdict;
import io.kserf.healing.permission.Verdict.Diagnosed;
import io.kserf.healing.permission.Verdict.Ended;
import io.kserf.healing.permission.Verdict.Unknown;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.util.Durations;
import io.kserf.operator.common.util.Enums;
import io.kserf.operator.common.util.Listing;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The order of a SerfHealing's steps, and its status. Pure; an instance makes one decision.
 *
 * <ul>
 *   <li>Steps run one after another, each as soon as {@link Permissions} allows it. {@link
 *       StepResults} says when a step has failed, and whether it is tried again.
 *   <li>A fence has no timeout, and is due again in each absence. If a user takes it over, all
 *       later steps are skipped.
 *   <li>Steps are undone, the last first, once the node has been back for {@code
 *       recovery.stableFor}. If the node is lost again before that is finished, the undone steps
 *       are due again.
 * </ul>
 */
public final class StepSequence {
  /** The polling interval for changes that trigger no reconciliation. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private static final Duration RESYNC = Duration.ofSeconds(30);
  private static final Duration AT_ONCE = Duration.ofMillis(1);

  private final SerfHealing healing;
  private final List<HealingStep> steps;
  private final List<StepStatus> progress;
  private final SerfHealingStatusBuilder status;
  private final Permissions permissions;
  private final Instant now;

  /** The operations on a step. */
  public enum Operation {
    EXECUTE,
    UNDO,
    /** Executes {@code replacePods} again, because its pods and their replacements change. */
    FOLLOW_UP,
    /** Executes a step that has timed out, without keeping later steps waiting. */
    RETRY,
    /** Stops a step whose Node is gone. */
    CANCEL
  }

  /** An attempt at a step. The decision's status must be written before the attempt starts. */
  record Attempt(Operation operation, int step) {}

  /**
   * @param nextIn when to decide again if nothing changes; ignored if there is an attempt
   */
  record Decision(SerfHealingStatus status, Optional<Attempt> attempt, Duration nextIn) {}

  StepSequence(SerfHealing healing, Permissions permissions, Instant now) {
    this(healing, healing.statusOrEmpty(), permissions, now);
  }

  private StepSequence(
      SerfHealing healing, SerfHealingStatus previous, Permissions permissions, Instant now) {
    this.permissions = permissions;
    this.healing = healing;
    this.now = now;
    steps = healing.getSpec().steps();

    progress =
        new ArrayList<>(
            previous.steps().isEmpty()
                ? steps.stream().map(StepSequence::pending).toList()
                : previous.steps());
    status =
        SerfHealingStatusBuilder.builder(previous)
            .observedGeneration(healing.getMetadata().getGeneration())
            .blockedBy(null);
  }

  /** Only a healing that was written or edited by hand can be malformed. */
  public static boolean isWellFormed(SerfHealing healing) {
    var steps = healing.getSpec().steps();
    var progress = healing.statusOrEmpty().steps();
    return steps.stream().allMatch(step -> step.actions().count() == 1)
        && (progress.isEmpty() || progress.size() == steps.size())
        && progress.stream().allMatch(step -> step.phase() != null);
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
      StepResults.setSkippedPods(
          status, verdict.unmarked().getFirst().action(), verdict.unmarked());
    }
    var policy = verdict.policy().getSpec();
    if (permissions.permit(new Action.UndoForPolicy(policy)) instanceof Held held) {
      return blocked(held);
    }
    if (permissions.permit(new Action.UndoOnNode(node.node())) instanceof Held held) {
      return blocked(held);
    }
    if (healing.isDryRun() && permissions.allows(new Action.ChangeCluster(policy))) {
      return finish(HealingOutcome.RELEASED); // The policy starts a real healing instead.
    }
    if (node.isUp()) {
      return recover(node, policy.recovery());
    }
    repeatFenceOfEarlierAbsence(node);
    var next = first(StepSequence::isToBeDone);
    if (next.isEmpty()) {
      if (node.diagnosis() == Diagnosis.INSUFFICIENT_DATA) {
        return waitFor("InsufficientData", node.finding().evidence(), RESYNC);
      }
      return new Decision(build(null, afterLastStep()), Optional.empty(), RESYNC);
    }
    return advance(next.getAsInt(), verdict);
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
    var messages = status.pendingReplacements().stream().map(PendingReplacement::message).toList();
    if (!messages.isEmpty()) {
      return conditions()
          .setNotReady(Problem.temporary("ReplacementPending", Listing.ofFirst(3, messages, "; ")));
    }
    return conditions()
        .setReady(
            healing.isDryRun() ? "Observed" : "Healed",
            "all steps have run, and will be undone when the node is back");
  }

  private Decision advance(int index, Diagnosed verdict) {
    var permission = permissions.permit(new Action.RunStep(healing, index, verdict));
    // The fence is repeated once the node is down again, so no step is given up before that.
    if (permission instanceof Held held
        && (held.reason() == HoldReason.NOT_DOWN || held.reason().isBlock())) {
      return hold(held, index, verdict);
    }
    if (followsFailedFence(index)) {
      return skip(index, StepPhase.FAILED, "skipped, because the fence has not released the node");
    }
    return switch (permission) {
      case Allowed _ -> execute(index, verdict);
      case DryRun _ -> skip(index, StepPhase.DRY_RUN, null);
      case Held held -> hold(held, index, verdict);
    };
  }

  private Decision execute(int index, Diagnosed verdict) {
    if (progress.get(index).phase() != StepPhase.RUNNING || hasTimedOutWhileHeld(index, verdict)) {
      progress.set(index, StepStatus.of(steps.get(index).title(), StepPhase.RUNNING, now));
    }
    return act(Operation.EXECUTE, index);
  }

  private Decision hold(Held held, int index, Diagnosed verdict) {
    return switch (held.reason()) {
      case NOT_DOWN -> waitFor("NotDown", held.message(), RESYNC);
      case PODS_SERVE -> waitFor("PodsStillServe", held.message(), POLL_INTERVAL);
      case DELAY -> waitFor("Waiting", held.message(), untilDelayEnds(index, verdict));
      case LEASE_NOT_OVERDUE -> waitFor("Waiting", held.message(), POLL_INTERVAL);
      case OUTDATED_EVIDENCE -> waitFor("InsufficientData", held.message(), POLL_INTERVAL);
      default -> blocked(held);
    };
  }

  private Duration untilDelayEnds(int index, Diagnosed verdict) {
    var start = StepDelays.startOf(steps.get(index), verdict).orElse(now);
    var left = Duration.between(now, start.plus(StepDelays.of(steps, index)));
    return left.isPositive() ? left : POLL_INTERVAL.dividedBy(10);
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
            || healing.statusOrEmpty().diagnosis() != healing.getSpec().diagnosis();
    return wasHeld && !now.isBefore(deadline) && step.isIrreversible() && step.fence() == null;
  }

  private Decision recover(NodeHealth node, HealingRecovery settings) {
    status.pendingReplacements(List.of());
    if (Recovery.isStable(node, settings, now)) {
      return undoOrFinish(HealingOutcome.RECOVERED);
    }
    return waitFor(
        "Recovering",
        "the node is back; the steps are undone when it has been stable for "
            + settings.stableFor(),
        Duration.between(now, Recovery.stableAt(node, settings)));
  }

  private Decision undoOrFinish(HealingOutcome outcome) {
    var last = IntStream.range(0, steps.size()).filter(i -> isToBeUndone(progress.get(i))).max();
    return last.isPresent() ? undo(Operation.UNDO, last.getAsInt()) : finish(outcome);
  }

  /** Detached pods survive their Node if its kubelet registers it again. */
  private Decision cancelOrFinish() {
    var running = first(step -> isUnderWay(step) || step.retryTime() != null);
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
    if (!(verdict instanceof Diagnosed diagnosed) || followsFailedFence(index)) {
      return Optional.empty();
    }
    // Newer evidence may arrive during the attempt, so its age is checked before each request.
    if (permissions.permit(new Action.RunStep(healing, index, diagnosed)) instanceof Held held
        && held.reason() != HoldReason.OUTDATED_EVIDENCE) {
      return Optional.empty();
    }
    var since = diagnosed.waitingSince().orElseThrow();
    var elapsed = Duration.between(since, diagnosed.node().confirmedAt().orElse(since));
    return Optional.of(elapsed.isNegative() ? Duration.ZERO : elapsed);
  }

  private boolean followsFailedFence(int index) {
    return IntStream.range(0, index)
        .anyMatch(i -> steps.get(i).fence() != null && progress.get(i).phase() == StepPhase.FAILED);
  }

  /** Returns the failed step that is tried again next, among those that could start now. */
  Optional<Integer> stepToRetry(Verdict verdict) {
    if (followsFailedFence(steps.size())) {
      return Optional.empty(); // A user has taken the machine over.
    }
    return IntStream.range(0, steps.size())
        .filter(i -> progress.get(i).retryTime() != null && downFor(i, verdict).isPresent())
        .boxed()
        .min(Comparator.comparing(this::untilRetry));
  }

  Duration untilRetry(int index) {
    return Duration.between(now, Objects.requireNonNull(progress.get(index).retryTime()));
  }

  private Decision undo(Operation operation, int index) {
    var step = progress.get(index);
    if (step.phase() != StepPhase.REVERTING) {
      progress.set(
          index,
          new StepStatus(
              step.name(), StepPhase.REVERTING, null, step.startTime(), now, null, false));
    }
    return act(operation, index);
  }

  /**
   * Returns the decision that follows an attempt at a step. The healing must have the status with
   * which the attempt started.
   */
  Decision after(Attempt attempt, StepOutcome outcome) {
    int index = attempt.step();
    var results = new StepResults(healing, index, now);
    var next = new StepSequence(healing, results.afterAttempt(outcome), permissions, now);
    boolean hasEnded = next.progress.get(index).phase() != progress.get(index).phase();
    return new Decision(
        next.act(attempt.operation(), index).status(),
        Optional.empty(),
        hasEnded ? AT_ONCE : results.pauseAfter(outcome));
  }

  /** Withdraws the start of the first step, because another control plane node is being healed. */
  Decision yieldTo(Held held, Duration pause) {
    progress.replaceAll(step -> StepStatus.of(step.name(), StepPhase.PENDING, null));
    return new Decision(blocked(held).status(), Optional.empty(), pause);
  }

  private Decision act(Operation operation, int index) {
    var step = progress.get(index);
    var problem =
        Problem.temporary(
            operation == Operation.EXECUTE ? "Running" : "Undoing",
            "step " + step.name() + (step.message() == null ? "" : ": " + step.message()));
    return new Decision(
        build(step.name(), conditions().setNotReady(problem)),
        Optional.of(new Attempt(operation, index)),
        AT_ONCE);
  }

  private Decision skip(int index, StepPhase state, @Nullable String why) {
    progress.set(
        index, new StepStatus(steps.get(index).title(), state, why, now, null, null, false));
    return new Decision(act(Operation.EXECUTE, index).status(), Optional.empty(), AT_ONCE);
  }

  private Decision blocked(Held held) {
    status.blockedBy(held.reason().blockedBy());
    return waitFor(Enums.nameOf(held.reason()), held.message(), RESYNC);
  }

  private Decision waitFor(String reason, String message, Duration pause) {
    var next = first(StepSequence::isToBeDone);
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
        build(null, conditions().setReady(Enums.nameOf(outcome), message)),
        Optional.empty(),
        AT_ONCE);
  }

  private SerfHealingStatus build(@Nullable String currentStep, Conditions conditions) {
    return status.currentStep(currentStep).steps(progress).conditions(conditions.list()).build();
  }

  private Conditions conditions() {
    return new Conditions(
        healing.statusOrEmpty().conditions(),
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

  static boolean isUnderWay(StepStatus step) {
    return step.phase() == StepPhase.RUNNING || step.phase() == StepPhase.REVERTING;
  }

  public static boolean isToBeDone(StepStatus step) {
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
