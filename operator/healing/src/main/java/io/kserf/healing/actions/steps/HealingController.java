package io.kserf.healing.actions.steps;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.StepStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatusBuilder;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.StepSequence.Attempt;
import io.kserf.healing.actions.steps.StepSequence.Decision;
import io.kserf.healing.actions.steps.StepSequence.Operation;
import io.kserf.healing.diagnosis.Recovery;
import io.kserf.healing.permission.Action;
import io.kserf.healing.permission.Permission;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.healing.permission.Permissions;
import io.kserf.healing.permission.Verdict;
import io.kserf.healing.permission.Verdict.Diagnosed;
import io.kserf.healing.permission.Verdict.Ended;
import io.kserf.healing.permission.Verdict.Unknown;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.ResourceNames;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Makes one pass over a SerfHealing, with at most one attempt at its current step. {@link
 * StepSequence} chooses the step, and this class makes it safe to run while other operators,
 * policies and people act too.
 *
 * <p>The start of a step is written to the status before the step is executed, so the next operator
 * continues from there. If the healing is deleted, its steps are undone.
 */
public final class HealingController {
  /** How long a finished healing still corrects taints that another client brings back. */
  private static final Duration ARCHIVE_AFTER = Duration.ofSeconds(6);

  private static final Duration MALFORMED_REMINDER = Duration.ofMinutes(10);
  private static final Duration SOON = Duration.ofMillis(200);

  /** An old pod has to be deleted soon after its replacement is ready, before its node is back. */
  private static final Duration FOLLOW_UP_WHILE_DETACHED = Duration.ofSeconds(1);

  private static final Duration FOLLOW_UP_OTHERWISE = Duration.ofSeconds(5);

  /** If many nodes are lost, their pods are read less often, to protect the API server. */
  private static final Duration FOLLOW_UP_PER_LOST_NODE = Duration.ofMillis(200);

  private final HealingClient client;
  private final Environment environment;
  private final Permissions permissions;
  private final InstantSource clock;
  private final boolean hasCapacity;
  private final SerfHealingStatus statusAtStart;

  /** The healing as it was last written. */
  private SerfHealing healing;

  private Verdict verdict;
  private boolean wasRefused;

  private HealingController(
      SerfHealing healing, HealingClient client, Environment environment, boolean hasCapacity) {
    this.healing = healing;
    this.client = client;
    this.environment = environment;
    this.hasCapacity = hasCapacity;
    permissions = environment.permissions();
    clock = environment.clock();
    statusAtStart = healing.statusOrEmpty();
    verdict = client.verdicts().of(healing);
  }

  /**
   * Makes a pass, and blocks meanwhile.
   *
   * @param hasCapacity whether the caller can afford an attempt, which may hang
   * @return the pause until the next pass, which is also due when the verdict changes. It is empty
   *     if the healing is over, and the caller has to remove its finalizer
   */
  public static Optional<Duration> run(
      SerfHealing healing, HealingClient client, Environment environment, boolean hasCapacity) {
    return new HealingController(healing, client, environment, hasCapacity).run();
  }

  private Optional<Duration> run() {
    if (!permissions.allows(new Action.Reconcile())) {
      return Optional.of(Leadership.RECHECK_INTERVAL);
    }
    if (!StepSequence.isWellFormed(healing)) {
      environment
          .log()
          .warn(
              "SerfHealing {} is ignored, because its steps are malformed: delete it, and remove its taints and its cordon from node {}",
              ResourceNames.nameOf(healing),
              healing.getSpec().node().name());
      return healing.isMarkedForDeletion() ? Optional.empty() : Optional.of(MALFORMED_REMINDER);
    }
    if (healing.isMarkedForDeletion()) {
      if (!healing.isActive()) {
        return Optional.empty();
      }
      verdict = new Ended(HealingOutcome.RELEASED);
    }
    if (verdict instanceof Diagnosed diagnosed && healing.hasStarted() && !healing.isDryRun()) {
      client.followNodeChanges(healing, diagnosed.node().node());
    }
    if (healing.statusOrEmpty().completionTime() instanceof Instant completionTime) {
      var left = Duration.between(clock.instant(), completionTime.plus(ARCHIVE_AFTER));
      return left.isPositive() && left.compareTo(ARCHIVE_AFTER) <= 0
          ? Optional.of(left)
          : Optional.empty();
    }
    if (verdict instanceof Ended) {
      verdict = confirmEnd();
    }
    return Optional.of(advance());
  }

  /**
   * Asks the API server whether the healing has to end, because a watch may be late or incomplete.
   */
  private Verdict confirmEnd() {
    var target = healing.getSpec().node();
    var node = client.readNode(target.name()).orElse(null);
    if (node == null || !node.getMetadata().getUid().equals(target.uid())) {
      return new Ended(HealingOutcome.NODE_GONE);
    }
    if (!healing.isMarkedForDeletion()
        && (!permissions.allows(new Action.UndoOnNode(node)) || isCoveredByPolicy(node))) {
      return new Unknown();
    }
    if (!healing.hasStarted()) {
      write(statusShownBy(node));
    }
    return new Ended(HealingOutcome.RELEASED);
  }

  private boolean isCoveredByPolicy(Node node) {
    var policy = client.readPolicy(healing.getSpec().policy().name()).orElse(null);
    return policy != null
        && healing.belongsTo(policy)
        && !policy.isMarkedForDeletion()
        && policy.getSpec().nodeSelector().matches(node.getMetadata().getLabels())
        && !client.verdicts().lacksCluster(healing);
  }

  /** If a backup has restored the healing without its status, the node shows what to undo. */
  private SerfHealingStatus statusShownBy(Node node) {
    var steps = new ArrayList<StepStatus>();
    for (var step : healing.getSpec().steps()) {
      boolean mayHaveRun =
          NodeMarks.of(node).isHeldBy(healing, step)
              || (step.replacePods() != null && !healing.isDryRun());
      steps.add(
          mayHaveRun
              ? StepStatus.of(step.title(), StepPhase.DONE, clock.instant())
              : StepSequence.pending(step));
    }
    return SerfHealingStatusBuilder.builder(SerfHealingStatus.empty()).steps(steps).build();
  }

  private Duration advance() {
    var decision = sequence().decide(verdict);
    if (decision.attempt().isEmpty()) {
      return retry(followUp(conclude(decision)));
    }
    if (!mayAttempt()) {
      return SOON;
    }
    var attempt = decision.attempt().get();
    boolean hadStarted = healing.hasStarted();
    write(decision.status());
    if (healing.getSpec().controlPlane()
        && (!hadStarted || isAtFirstAttempt())
        && takeTurn() instanceof Held held) {
      return yieldTo(held, hadStarted);
    }
    var pause = conclude(make(attempt, verdict));
    boolean hasReplacedPods = healing.getSpec().steps().get(attempt.step()).replacePods() != null;
    return retry(hasReplacedPods ? pause : followUp(pause));
  }

  private boolean mayAttempt() {
    return hasCapacity && permissions.allows(new Action.SendRequest());
  }

  private boolean isAtFirstAttempt() {
    var first = healing.statusOrEmpty().steps().getFirst();
    return first.phase() == StepPhase.RUNNING && !first.attempted();
  }

  /**
   * Two policies or operators may each create a healing of a control plane node at the same time.
   * Each healing first records its start and then lists the others, so at least one of them sees
   * the other and yields.
   */
  private Permission takeTurn() {
    var started = client.listHealings().stream().filter(SerfHealing::hasStarted).toList();
    return permissions.permit(new Action.TakeTurn(healing, started));
  }

  /** If two healings yield to each other, the random pause lets one go first. */
  private Duration yieldTo(Held held, boolean hadStarted) {
    var pause = Duration.ofMillis(environment.random().nextLong(2_000, 10_000));
    if (hadStarted) {
      // An operator that has crashed may have executed the step already.
      var undone = make(new Attempt(Operation.UNDO, 0), new Unknown());
      if (undone.status().steps().getFirst().phase() != StepPhase.REVERTED) {
        return pause;
      }
    }
    return conclude(sequence().yieldTo(held, pause));
  }

  /**
   * Continues the step {@code replacePods} while the healing waits. Even in a pause, its detached
   * pods have to be deleted or reattached.
   */
  private Duration followUp(Duration pause) {
    var step = sequence().stepWithDetachedPods();
    if (step.isEmpty() || pause.compareTo(SOON) <= 0) {
      return pause;
    }
    if (!mayAttempt()) {
      return SOON;
    }
    var request = requestFor(step.getAsInt(), verdict);
    var outcome = send(Operation.FOLLOW_UP, request);
    write(
        new StepResults(healing, request.index(), clock.instant())
            .afterFollowUp(outcome, request.downFor().isPresent()));
    if (healing.getStatus().pendingReplacements().isEmpty()
        != statusAtStart.pendingReplacements().isEmpty()) {
      return SOON; // The next pass corrects the condition Ready.
    }

    boolean isSettled =
        outcome instanceof StepOutcome.Completed(_, _, var pods)
            && (pods.isEmpty() || pods.get().detached() == 0);
    long interval =
        Math.max(
            (isSettled ? FOLLOW_UP_OTHERWISE : FOLLOW_UP_WHILE_DETACHED).toMillis(),
            FOLLOW_UP_PER_LOST_NODE.toMillis() * request.lostNodes().size());
    return Duration.ofMillis(
        Math.clamp(pause.toMillis(), FOLLOW_UP_WHILE_DETACHED.toMillis(), interval));
  }

  /** Tries a step again that has timed out, while the healing waits. */
  private Duration retry(Duration pause) {
    var step = sequence().stepToRetry(verdict);
    if (step.isEmpty() || pause.compareTo(SOON) <= 0) {
      return pause;
    }
    var untilRetry = sequence().untilRetry(step.get());
    if (untilRetry.isPositive()) {
      return Collections.min(List.of(pause, untilRetry));
    }
    if (mayAttempt()) {
      var outcome = send(Operation.RETRY, requestFor(step.get(), verdict));
      write(new StepResults(healing, step.get(), clock.instant()).afterRetry(outcome));
    }
    return SOON;
  }

  private Decision make(Attempt attempt, Verdict basis) {
    var outcome = send(attempt.operation(), requestFor(attempt.step(), basis));
    return sequence().after(attempt, outcome);
  }

  private StepOutcome send(Operation operation, StepRequest request) {
    var outcome = client.attempt(operation, request);
    wasRefused = outcome instanceof StepOutcome.Retry;
    return outcome;
  }

  private StepRequest requestFor(int index, Verdict basis) {
    var started = healing; // The request may outlast this pass, on another thread.
    boolean isNodeBack = false;
    Set<String> lostNodes = Set.of();
    if (basis instanceof Diagnosed diagnosed) {
      isNodeBack =
          Recovery.getsPodsBack(
              diagnosed.node(),
              started.getSpec().diagnosis(),
              diagnosed.policy().getSpec().recovery(),
              clock.instant());
      lostNodes = diagnosed.lostNodes();
    }
    BooleanSupplier mayAct =
        () ->
            permissions.allows(
                new Action.ContinueAttempt(started, basis, client.verdicts().of(started)));
    var startTime =
        Objects.requireNonNull(started.getStatus().steps().get(index).operationStartTime());
    return new StepRequest(
        started,
        index,
        isNodeBack,
        sequence().downFor(index, basis),
        lostNodes,
        startTime,
        mayAct,
        clock);
  }

  private Duration conclude(Decision decision) {
    write(decision.status());
    return decision.nextIn();
  }

  private void write(SerfHealingStatus status) {
    if (!status.equals(healing.getStatus())) {
      var before = healing.statusOrEmpty();
      healing = client.writeStatus(healing, status);
      new HealingLog(environment.log(), healing, verdict, wasRefused, clock.instant())
          .logChangesSince(before, statusAtStart);
    }
  }

  private StepSequence sequence() {
    return new StepSequence(healing, permissions, clock.instant());
  }
}
