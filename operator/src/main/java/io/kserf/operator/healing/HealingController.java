package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec.Mode;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.StepStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatusBuilder;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.healing.HealingEffect.Archive;
import io.kserf.operator.healing.HealingEffect.Attempt;
import io.kserf.operator.healing.HealingEffect.FollowNodeChanges;
import io.kserf.operator.healing.HealingEffect.ListHealings;
import io.kserf.operator.healing.HealingEffect.ReadNode;
import io.kserf.operator.healing.HealingEffect.ReadPolicy;
import io.kserf.operator.healing.HealingEffect.Wait;
import io.kserf.operator.healing.HealingEffect.WriteStatus;
import io.kserf.operator.healing.HealingPlanner.Action;
import io.kserf.operator.healing.HealingPlanner.Decision;
import io.kserf.operator.healing.HealingPlanner.Diagnosed;
import io.kserf.operator.healing.HealingPlanner.Ended;
import io.kserf.operator.healing.HealingPlanner.Operation;
import io.kserf.operator.healing.HealingPlanner.Unknown;
import io.kserf.operator.healing.HealingPlanner.Verdict;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.steps.NodeMarks;
import io.kserf.operator.healing.steps.StepOutcome;
import io.kserf.operator.healing.steps.StepRequest;
import io.kserf.operator.kubernetes.conditions.Durations;
import io.kserf.operator.kubernetes.leadership.Leadership;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one pass over a SerfHealing, with at most one attempt at a step. {@link HealingPlanner}
 * chooses the step, and this class has the rules that make it safe to run while other operators,
 * policies and people act too. It does no I/O, and returns {@link HealingEffect}s instead, so that
 * the operator and the simulator run the same rules. An instance is for one pass.
 *
 * <p>The start of a step is written to the status before the step is executed, so the next operator
 * continues from there. If the healing is deleted, its steps are undone.
 */
final class HealingController {
  private static final Logger LOG = LoggerFactory.getLogger(HealingController.class);

  /** How long a finished healing still corrects taints that another client brings back. */
  private static final Duration ARCHIVE_AFTER = Duration.ofSeconds(6);

  private static final Duration MALFORMED_REMINDER = Duration.ofMinutes(10);
  private static final Duration SOON = Duration.ofMillis(200);

  /** An old pod has to be deleted soon after its replacement is ready, before its node is back. */
  private static final Duration FOLLOW_UP_WHILE_DETACHED = Duration.ofSeconds(1);

  private static final Duration FOLLOW_UP_OTHERWISE = Duration.ofSeconds(5);

  /** If many nodes are lost, their pods are read less often, to protect the API server. */
  private static final Duration FOLLOW_UP_PER_LOST_NODE = Duration.ofMillis(200);

  private final Supplier<Verdicts> verdicts;
  private final Leadership leadership;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final boolean hasCapacity;

  /**
   * @param verdicts supplies the latest verdicts
   * @param hasCapacity whether the runner can afford an attempt, which may hang
   */
  HealingController(
      Supplier<Verdicts> verdicts,
      Leadership leadership,
      InstantSource clock,
      RandomGenerator random,
      boolean hasCapacity) {
    this.verdicts = verdicts;
    this.leadership = leadership;
    this.clock = clock;
    this.random = random;
    this.hasCapacity = hasCapacity;
  }

  /** Returns the first effect of the pass. */
  HealingEffect start(SerfHealing healing) {
    if (!leadership.leads()) {
      return new Wait(Leadership.RECHECK_INTERVAL);
    }
    if (!HealingPlanner.isWellFormed(healing)) {
      LOG.warn(
          "SerfHealing {} is ignored, because its steps are malformed: delete it, and remove its taints and its cordon from node {}",
          healing.getMetadata().getName(),
          healing.getSpec().node().name());
      return healing.isMarkedForDeletion() ? new Archive() : new Wait(MALFORMED_REMINDER);
    }
    if (healing.isMarkedForDeletion()) {
      return HealingPlanner.isActive(healing) ? confirmEnd(healing) : new Archive();
    }
    var verdict = verdicts.get().of(healing);
    return verdict instanceof Diagnosed diagnosed
            && HealingPlanner.hasStarted(healing)
            && healing.getSpec().mode() == Mode.ENFORCE
        ? new FollowNodeChanges(diagnosed.node().node(), () -> proceed(healing, verdict))
        : proceed(healing, verdict);
  }

  private HealingEffect proceed(SerfHealing healing, Verdict verdict) {

    if (HealingPlanner.statusOf(healing).completionTime() instanceof Instant completionTime) {
      var left = Duration.between(clock.instant(), completionTime.plus(ARCHIVE_AFTER));
      return left.isPositive() && left.compareTo(ARCHIVE_AFTER) <= 0
          ? new Wait(left)
          : new Archive();
    }
    return verdict instanceof Ended ? confirmEnd(healing) : advance(healing, verdict);
  }

  /**
   * Asks the API server whether the healing has to end, because a watch may be late or incomplete.
   */
  private HealingEffect confirmEnd(SerfHealing healing) {
    var target = healing.getSpec().node();
    return new ReadNode(
        target.name(),
        found ->
            found
                .filter(node -> node.getMetadata().getUid().equals(target.uid()))
                .map(node -> confirmRelease(healing, node))
                .orElseGet(() -> advance(healing, new Ended(HealingOutcome.NODE_GONE))));
  }

  private HealingEffect confirmRelease(SerfHealing healing, Node node) {
    if (healing.isMarkedForDeletion()) {
      return release(healing, node);
    }
    if (NodeExemption.isPaused(node)) {
      return advance(healing, new Unknown());
    }
    return new ReadPolicy(
        healing.getSpec().policy().name(),
        policy ->
            policy.filter(found -> covers(found, healing, node)).isPresent()
                ? advance(healing, new Unknown())
                : release(healing, node));
  }

  /** If a backup has restored the healing without its status, the node shows what to undo. */
  private HealingEffect release(SerfHealing healing, Node node) {
    var released = new Ended(HealingOutcome.RELEASED);
    if (HealingPlanner.hasStarted(healing)) {
      return advance(healing, released);
    }
    var steps =
        healing.getSpec().steps().stream()
            .map(
                step ->
                    NodeMarks.of(node).isHeldBy(healing, step)
                            || (step.replacePods() != null
                                && healing.getSpec().mode() == Mode.ENFORCE)
                        ? StepStatus.of(step.title(), StepPhase.DONE, clock.instant())
                        : HealingPlanner.pending(step))
            .toList();
    var status = SerfHealingStatusBuilder.builder(SerfHealingStatus.empty()).steps(steps).build();
    return write(healing, status, written -> advance(written, released));
  }

  private boolean covers(SerfHealingPolicy policy, SerfHealing healing, Node node) {
    return HealingPlanner.belongsTo(healing, policy)
        && !policy.isMarkedForDeletion()
        && policy.getSpec().nodeSelector().matches(node.getMetadata().getLabels())
        && !verdicts.get().lacksCluster(healing);
  }

  private HealingEffect advance(SerfHealing healing, Verdict verdict) {
    var decision = planner(healing).decide(verdict);
    if (decision.action().isEmpty()) {
      return concludeAndFollowUp(healing, decision, verdict);
    }
    if (!leadership.isExclusive() || !hasCapacity) {
      return new Wait(SOON);
    }
    var action = decision.action().get();
    boolean wasStarted = HealingPlanner.hasStarted(healing);
    return write(
        healing,
        decision.status(),
        started ->
            started.getSpec().controlPlane() && (!wasStarted || isAtFirstAttempt(started))
                ? takeTurn(started, wasStarted, action, verdict)
                : attempt(
                    started,
                    action,
                    verdict,
                    next ->
                        started.getSpec().steps().get(action.step()).replacePods() != null
                            ? conclude(started, next)
                            : concludeAndFollowUp(started, next, verdict)));
  }

  private HealingEffect concludeAndFollowUp(
      SerfHealing healing, Decision decision, Verdict verdict) {
    return write(
        healing, decision.status(), written -> followUp(written, verdict, decision.nextIn()));
  }

  /**
   * Continues the step {@code replacePods} while the healing waits. Even in a pause, its detached
   * pods have to be deleted or reattached.
   */
  private HealingEffect followUp(SerfHealing healing, Verdict verdict, Duration pause) {
    var step = planner(healing).stepWithDetachedPods();
    if (step.isEmpty() || pause.compareTo(SOON) <= 0) {
      return new Wait(pause);
    }
    if (!hasCapacity || !leadership.isExclusive()) {
      return new Wait(SOON);
    }
    var request = requestFor(healing, step.getAsInt(), verdict);
    return new Attempt(
        Operation.FOLLOW_UP, request, outcome -> afterFollowUp(request, outcome, pause));
  }

  private HealingEffect afterFollowUp(StepRequest request, StepOutcome outcome, Duration pause) {
    var healing = request.healing();
    var status = planner(healing).afterFollowUp(request.index(), outcome);
    boolean isSettled =
        outcome instanceof StepOutcome.Completed(_, _, var pods)
            && (pods.isEmpty() || pods.get().detached() == 0);
    var interval =
        Collections.max(
            List.of(
                isSettled ? FOLLOW_UP_OTHERWISE : FOLLOW_UP_WHILE_DETACHED,
                FOLLOW_UP_PER_LOST_NODE.multipliedBy(request.lostNodes().size())));
    long millis =
        Math.clamp(pause.toMillis(), FOLLOW_UP_WHILE_DETACHED.toMillis(), interval.toMillis());
    return write(healing, status, _ -> new Wait(Duration.ofMillis(millis)));
  }

  private static boolean isAtFirstAttempt(SerfHealing healing) {
    var first = HealingPlanner.statusOf(healing).steps().getFirst();
    return first.phase() == StepPhase.RUNNING && !first.attempted();
  }

  /**
   * Two policies or operators may each create a healing of a control plane node at the same time.
   * Each healing first records its start and then lists the others, so at least one of them sees
   * the other and yields.
   */
  private HealingEffect takeTurn(
      SerfHealing healing, boolean wasStarted, Action action, Verdict verdict) {
    var spec = healing.getSpec();
    return new ListHealings(
        all ->
            HealingBudget.controlPlaneBlocker(
                    spec.node().name(),
                    spec.mode(),
                    all.stream().filter(HealingPlanner::hasStarted))
                .map(blocker -> yieldTo(blocker, healing, wasStarted))
                .orElseGet(
                    () -> attempt(healing, action, verdict, next -> conclude(healing, next))));
  }

  /** If two healings yield to each other, the random pause lets one go first. */
  private HealingEffect yieldTo(
      HealingBudget.Blocker blocker, SerfHealing healing, boolean wasStarted) {
    var pause = Duration.ofMillis(random.nextLong(2_000, 10_000));
    if (!wasStarted) {
      return conclude(healing, planner(healing).yieldTo(blocker, pause));
    }
    // An operator that has crashed may have executed the step already.
    return attempt(
        healing,
        new Action(Operation.UNDO, 0),
        new Unknown(),
        undone ->
            undone.status().steps().getFirst().phase() == StepPhase.REVERTED
                ? conclude(healing, planner(healing).yieldTo(blocker, pause))
                : new Wait(pause));
  }

  private HealingEffect attempt(
      SerfHealing healing, Action action, Verdict verdict, Function<Decision, HealingEffect> then) {
    return new Attempt(
        action.operation(),
        requestFor(healing, action.step(), verdict),
        outcome -> then.apply(planner(healing).after(action, outcome)));
  }

  private StepRequest requestFor(SerfHealing healing, int index, Verdict verdict) {
    var step = healing.getStatus().steps().get(index);
    return new StepRequest(
        healing,
        index,
        verdict instanceof Diagnosed found && isNodeBack(healing, found),
        planner(healing).downFor(index, verdict),
        verdict instanceof Diagnosed found ? found.lostNodes() : Set.of(),
        Objects.requireNonNull(step.operationStartTime()),
        () ->
            verdict instanceof Diagnosed diagnosed
                ? verdicts.get().confirmedAt(healing, diagnosed)
                : Instant.EPOCH,
        leadership,
        clock);
  }

  /** A node that loses packets answers now and then, so it is back only when it is stable. */
  private boolean isNodeBack(SerfHealing healing, Diagnosed verdict) {
    var stableFor =
        healing.getSpec().diagnosis() == Diagnosis.DEGRADED
            ? Durations.parse(verdict.policy().recovery().stableFor())
            : Duration.ZERO;
    return verdict.node().isUpFor(stableFor, clock.instant())
        && verdict.node().degradation().isEmpty();
  }

  private static HealingEffect conclude(SerfHealing healing, Decision decision) {
    return write(healing, decision.status(), _ -> new Wait(decision.nextIn()));
  }

  private static HealingEffect write(
      SerfHealing healing, SerfHealingStatus status, Function<SerfHealing, HealingEffect> then) {
    return status.equals(healing.getStatus())
        ? then.apply(healing)
        : new WriteStatus(healing, status, then);
  }

  private HealingPlanner planner(SerfHealing healing) {
    return new HealingPlanner(healing, clock.instant());
  }
}
