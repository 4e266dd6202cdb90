package io.kserf.healing.permission;

import static io.kserf.healing.permission.Permission.ALLOWED;
import static io.kserf.healing.permission.Permission.DRY_RUN;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec.Mode;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.evidence.GrayFailure;
import io.kserf.healing.evidence.Timings;
import io.kserf.healing.permission.Action.ChangeCluster;
import io.kserf.healing.permission.Action.ClaimFence;
import io.kserf.healing.permission.Action.ContinueAttempt;
import io.kserf.healing.permission.Action.ContinueHealing;
import io.kserf.healing.permission.Action.CountFenceDelay;
import io.kserf.healing.permission.Action.HealAnyNode;
import io.kserf.healing.permission.Action.MarkOtherPods;
import io.kserf.healing.permission.Action.MarkSparePods;
import io.kserf.healing.permission.Action.Reconcile;
import io.kserf.healing.permission.Action.ReleaseMachine;
import io.kserf.healing.permission.Action.ReportDegradation;
import io.kserf.healing.permission.Action.ReportReachability;
import io.kserf.healing.permission.Action.ResetConnections;
import io.kserf.healing.permission.Action.RunStep;
import io.kserf.healing.permission.Action.SendRequest;
import io.kserf.healing.permission.Action.StartHealing;
import io.kserf.healing.permission.Action.TakeTurn;
import io.kserf.healing.permission.Action.TurnMachineOff;
import io.kserf.healing.permission.Action.UndoForPolicy;
import io.kserf.healing.permission.Action.UndoOnNode;
import io.kserf.healing.permission.Permission.Allowed;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.healing.permission.Verdict.Diagnosed;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What can hold an action. {@link #permit} is the only function that decides by a policy's mode, by
 * pauses, by limits and by leadership. Thread-safe.
 *
 * <ul>
 *   <li><b>Leadership</b> holds everything in a standby, except the marks on the leader's own node.
 *   <li><b>A pause</b> of the policy or the node holds every new action, and the undoing of steps.
 *       Pods still get their traffic back.
 *   <li><b>Mode Observe</b> turns every new action into a report, except the condition
 *       SerfDegraded.
 *   <li><b>Another tool's marker</b> on the Node holds steps, fences and resets. {@link
 *       NodeExemption} lists the markers.
 *   <li><b>Limits</b> hold steps and fences, but never traffic or node conditions.
 *   <li><b>Delays and outdated evidence</b> hold each action for as long as a mistake would cost.
 *       The delay of a harmful step or a fence starts again when a pause, a marker, a limit or mode
 *       Observe ends, and {@link Timings#STORM_COOLDOWN} after a storm. {@link BlockHistory}
 *       remembers these times.
 *   <li><b>Turning a machine off</b> is also held by a user's cordon, etcd's quorum, {@code
 *       limits.maxFenced}, a reboot loop, and any doubt that it is away. {@link FenceGate} lists
 *       these conditions.
 * </ul>
 *
 * <p>Once a fence has turned its machine off or has started to release it, or a user has confirmed
 * that it is off, no mode, pause or limit holds the release, because the pods are gone already.
 *
 * <p>An action that is allowed on a node still leaves out the pods that do not {@linkplain
 * PodConsent consent}.
 */
public final class Permissions {
  private static final int MAX_DEGRADED_PER_HOUR = 3;
  private static final Held OBSERVING =
      new Held(HoldReason.OBSERVING, "the policy is now in Observe mode, or needs a correction");
  static final Held OUTDATED =
      new Held(
          HoldReason.OUTDATED_EVIDENCE, "the evidence is outdated, and is being collected again");

  private final Leadership leadership;
  private final InstantSource clock;

  public Permissions(Leadership leadership, InstantSource clock) {
    this.leadership = leadership;
    this.clock = clock;
  }

  /** Returns whether the action may be taken now, or the first rule that holds it. */
  public Permission permit(Action action) {
    return switch (action) {
      case Reconcile _ -> leading();
      case SendRequest _ -> leadingExclusively();
      case ChangeCluster it -> changeCluster(it.policy());
      case MarkSparePods it -> markSparePods(it.policy(), it.node(), it.hasStarted());
      case MarkOtherPods it -> markOtherPods(it.policy(), it.node());
      case ResetConnections it -> resetConnections(it.policy(), it.node());
      case ReportReachability it -> reportReachability(it.policy(), it.node());
      case ReportDegradation it -> unlessPaused(it.policy(), it.node().node());
      case HealAnyNode it -> healAnyNode(it.budget());
      case StartHealing it -> startHealing(it.budget(), it.node());
      case ContinueHealing it -> continueHealing(it.budget(), it.node(), it.cooldownStart());
      case TakeTurn it -> takeTurn(it.healing(), it.started());
      case RunStep it -> runStep(it.healing(), it.index(), it.verdict());
      case ContinueAttempt it -> continueAttempt(it.healing(), it.atStart(), it.latest());
      case UndoForPolicy it -> unlessSuspended(it.policy());
      case UndoOnNode it -> unlessAnnotated(it.node());
      case CountFenceDelay it -> gate(it.fence()).block();
      case ClaimFence it -> gate(it.fence()).contention();
      case TurnMachineOff it -> gate(it.fence()).check();
      case ReleaseMachine it -> releaseMachine(it.verdict());
    };
  }

  /** Whether {@link #permit} allows the action, and not only as a dry run. */
  public boolean allows(Action action) {
    return permit(action) instanceof Allowed;
  }

  // Leadership, pauses and the mode

  private Permission leading() {
    return leadership.leads() ? ALLOWED : new Held(HoldReason.STANDBY, "another operator leads");
  }

  private Permission leadingExclusively() {
    if (leading() instanceof Held held) {
      return held;
    }
    return leadership.isExclusive()
        ? ALLOWED
        : new Held(
            HoldReason.LEADERSHIP_UNCERTAIN,
            "this operator has not renewed its Lease in time, so another may lead");
  }

  private static Permission unlessSuspended(SerfHealingPolicySpec policy) {
    return policy.suspend()
        ? new Held(HoldReason.PAUSED, "paused by spec.suspend of the policy")
        : ALLOWED;
  }

  private static Permission unlessAnnotated(Node node) {
    return NodeExemption.isPaused(node)
        ? new Held(HoldReason.PAUSED, "paused by the annotation " + NodeExemption.PAUSED_ANNOTATION)
        : ALLOWED;
  }

  private static Permission unlessPaused(SerfHealingPolicySpec policy, Node node) {
    return unlessSuspended(policy) instanceof Held held ? held : unlessAnnotated(node);
  }

  private Permission unlessPausedOrExempt(SerfHealingPolicySpec policy, NodeHealth node) {
    if (unlessPaused(policy, node.node()) instanceof Held held) {
      return held;
    }
    var marker = NodeExemption.of(node, clock.instant());
    return marker.isPresent() ? new Held(HoldReason.EXEMPT, marker.get()) : ALLOWED;
  }

  private static Permission byMode(SerfHealingPolicySpec policy) {
    return policy.mode() == Mode.OBSERVE ? DRY_RUN : ALLOWED;
  }

  private static Permission changeCluster(SerfHealingPolicySpec policy) {
    return policy.mode() == Mode.OBSERVE ? DRY_RUN : unlessSuspended(policy);
  }

  /** A node that seems to be away needs a recent read of its Lease from the time of its absence. */
  private Permission unlessUnconfirmed(NodeHealth node) {
    boolean isConfirmed =
        node.wasConfirmedAfter(node.awaySince(), Duration.ZERO)
            && node.hasRecentEvidence(clock.instant());
    return !node.isAway() || isConfirmed
        ? ALLOWED
        : new Held(
            HoldReason.OUTDATED_EVIDENCE,
            "the node's Lease has to be read from the API server first");
  }

  // Traffic

  /** The leader cannot mark the pods of its own node, so the standby does. */
  private Permission markSparePods(
      SerfHealingPolicySpec policy, NodeHealth node, boolean hasStarted) {
    boolean isNodeOfLeader = leadership.nodeOfOtherLeader().equals(Optional.of(node.name()));
    if (!hasStarted && !isNodeOfLeader && leading() instanceof Held held) {
      return held;
    }
    return unlessPaused(policy, node.node()) instanceof Held held ? held : byMode(policy);
  }

  /** These marks make requests fail or databases fail over, so they wait like a harmful step. */
  private Permission markOtherPods(SerfHealingPolicySpec policy, NodeHealth node) {
    if (node.diagnosis() != Diagnosis.NODE_DOWN || !node.finding().isSilent()) {
      return new Held(HoldReason.NOT_DOWN, node.finding().evidence());
    }
    var delay = StepDelays.ofOtherPods(policy);
    if (delay.isEmpty() || !node.isAwayFor(delay.get(), clock.instant())) {
      return new Held(HoldReason.DELAY, "traffic.markPodsNotReady.otherPodsAfter has not passed");
    }
    if (!node.finding().isLeaseOverdue()) {
      return new Held(HoldReason.LEASE_NOT_OVERDUE, "the node's Lease is not overdue yet");
    }
    return markSparePods(policy, node, true);
  }

  private Permission resetConnections(SerfHealingPolicySpec policy, NodeHealth node) {
    return unlessPausedOrExempt(policy, node) instanceof Held held ? held : byMode(policy);
  }

  private Permission reportReachability(SerfHealingPolicySpec policy, NodeHealth node) {
    if (unlessPaused(policy, node.node()) instanceof Held held) {
      return held;
    }
    return unlessUnconfirmed(node) instanceof Held held ? held : byMode(policy);
  }

  // Limits

  private static Permission healAnyNode(HealingBudget budget) {
    if (budget.isStorm()) {
      return new Held(
          HoldReason.STORM,
          budget.summary() + ": no node is healed until fewer nodes are unhealthy");
    }
    return unlessSuspended(budget.policy()) instanceof Held held ? held : byMode(budget.policy());
  }

  private Permission startHealing(HealingBudget budget, NodeHealth node) {
    var policy = budget.policy();
    boolean isDegraded = node.diagnosis() == Diagnosis.DEGRADED;
    if (isDegraded && !node.isAwayFor(Timings.DEGRADED_DELAY, clock.instant())) {
      return new Held(
          HoldReason.DELAY,
          "the node has not been degraded for %d s yet"
              .formatted(Timings.DEGRADED_DELAY.toSeconds()));
    }
    if (withinLimits(budget, node) instanceof Held held) {
      return held;
    }
    if (node.isControlPlane()
        && oneControlPlaneNode(node.name(), policy.mode(), budget.healings())
            instanceof Held held) {
      return held;
    }
    if (isDegraded && oneDegradedNode(budget, node) instanceof Held held) {
      return held;
    }
    long started = budget.startsInLastMinute();
    int limit = policy.limits().maxStartsPerMinute();
    if (started >= limit) {
      return new Held(
          HoldReason.START_RATE,
          "%d healings started within the last minute, and the limit is %d"
              .formatted(started, limit));
    }
    // A leader that has been replaced would create a second healing for the node.
    if (leadingExclusively() instanceof Held held) {
      return held;
    }
    return unlessUnconfirmed(node) instanceof Held held ? held : byMode(policy);
  }

  private Permission continueHealing(
      HealingBudget budget, NodeHealth node, Optional<Instant> cooldownStart) {
    if (withinLimits(budget, node) instanceof Held held) {
      return held;
    }
    if (cooldownStart.isEmpty()) {
      return ALLOWED;
    }
    var end = cooldownStart.get().plus(Durations.parse(budget.policy().limits().cooldown()));
    if (end.isAfter(clock.instant())) {
      return new Held(
          HoldReason.COOLDOWN,
          "the node was healed recently, so steps that cannot be undone wait until "
              + end.truncatedTo(ChronoUnit.SECONDS));
    }
    return ALLOWED;
  }

  /** Degraded nodes never hold the healing of a node that is down. */
  private Permission withinLimits(HealingBudget budget, NodeHealth node) {
    if (unlessPausedOrExempt(budget.policy(), node) instanceof Held held) {
      return held;
    }
    var down = budget.downBeside(node);
    int unhealthy = down.total() + (node.diagnosis() == Diagnosis.DEGRADED ? budget.degraded() : 0);
    if (unhealthy > budget.maxUnhealthy()) {
      return new Held(HoldReason.STORM, budget.summary());
    }
    int inZone = down.in(node.zone());
    var limit = budget.policy().limits().maxUnhealthyPerZone();
    if (limit != null && inZone > limit) {
      return new Held(
          HoldReason.ZONE_LIMIT,
          "%d nodes of zone '%s' are unhealthy, and the limit is %d"
              .formatted(inZone, node.zone(), limit));
    }
    return ALLOWED;
  }

  private static Permission takeTurn(SerfHealing healing, List<SerfHealing> started) {
    return oneControlPlaneNode(healing.getSpec().node().name(), healing.getSpec().mode(), started);
  }

  /** This limit applies across all policies. Two policies may heal the same node. */
  private static Permission oneControlPlaneNode(
      String node, Mode mode, List<SerfHealing> healings) {
    for (var other : healings) {
      var spec = other.getSpec();
      if (HealingBudget.isActiveForDownNode(other)
          && spec.controlPlane()
          && spec.mode() == mode
          && !spec.node().name().equals(node)) {
        return new Held(
            HoldReason.CONTROL_PLANE,
            "control plane nodes are healed one at a time, and SerfHealing %s has not finished"
                .formatted(ResourceNames.nameOf(other)));
      }
    }
    return ALLOWED;
  }

  /**
   * A pod can cause a gray failure, for example by filling the conntrack table, and would take it
   * from node to node. This limit applies across all policies.
   */
  private static Permission oneDegradedNode(HealingBudget budget, NodeHealth node) {
    long started = budget.degradedStartsInLastHour();
    if (started >= MAX_DEGRADED_PER_HOUR) {
      return new Held(
          HoldReason.DEGRADED_LIMIT,
          "%d healings of degraded nodes started within the last hour, which is the limit"
              .formatted(started));
    }
    for (var other : budget.degradedHealings()) {
      // A healing that only keeps new pods away must not hold that of a node whose pods fail.
      boolean isLessUrgent = wasStartedForClients(other) && !node.harmsOnlyClients();
      if (other.isActive() && !other.getSpec().node().uid().equals(node.uid()) && !isLessUrgent) {
        return new Held(
            HoldReason.DEGRADED_LIMIT,
            "degraded nodes are healed one at a time, and SerfHealing %s has not finished"
                .formatted(ResourceNames.nameOf(other)));
      }
    }
    return ALLOWED;
  }

  // Steps

  private Permission runStep(SerfHealing healing, int index, Diagnosed verdict) {
    var step = healing.getSpec().steps().get(index);
    var node = verdict.node();
    if (node.diagnosis() != healing.getSpec().diagnosis()) {
      return new Held(HoldReason.NOT_DOWN, node.finding().evidence());
    }
    if (!healing.isDryRun() && verdict.policy().getSpec().mode() == Mode.OBSERVE) {
      return OBSERVING;
    }
    if (verdict.limits() instanceof Held held
        && (held.reason() != HoldReason.COOLDOWN || StepDelays.hasCooldown(step))) {
      return held;
    }
    if ((step.deleteMachine() != null || StepDelays.isHarmfulHook(step))
        && NodeExemption.wasCordonedAndShutDown(node)) {
      return new Held(
          HoldReason.EXEMPT,
          "a user or another tool has cordoned the node and shut it down, so step %s does not run"
              .formatted(step.title()));
    }
    if ((step.isIrreversible() || step.replacePods() != null) && podsStillServe(healing, node)) {
      return new Held(
          HoldReason.PODS_SERVE,
          "step %s does not run while only the node's clients fail".formatted(step.title()));
    }
    // A SerfFence is created at once, because it applies the delay and the cooldown itself.
    boolean createsFence = step.fence() != null && !healing.isDryRun();
    if (!createsFence && afterDelay(healing, index, verdict) instanceof Held held) {
      return held;
    }
    if (healing.isDryRun()) {
      return DRY_RUN;
    }
    return node.hasRecentEvidence(clock.instant()) ? ALLOWED : OUTDATED;
  }

  /** If a fault of the pods follows, it must last as long as if it started the healing. */
  private boolean podsStillServe(SerfHealing healing, NodeHealth node) {

    return node.harmsOnlyClients()
        || (wasStartedForClients(healing)
            && !node.isAwayFor(Timings.DEGRADED_DELAY, clock.instant()));
  }

  private static boolean wasStartedForClients(SerfHealing healing) {
    return GrayFailure.Kind.named(healing.getSpec().cause())
        .filter(GrayFailure.Kind::harmsOnlyClients)
        .isPresent();
  }

  private static Permission afterDelay(SerfHealing healing, int index, Diagnosed verdict) {
    var step = healing.getSpec().steps().get(index);
    var delay = StepDelays.of(healing.getSpec().steps(), index);
    boolean isDegraded = healing.getSpec().diagnosis() == Diagnosis.DEGRADED;
    if (!verdict.node().wasConfirmedAfter(StepDelays.startOf(step, verdict), delay)) {
      return new Held(
          HoldReason.DELAY,
          "step %s waits until the node has been %s for %d s"
              .formatted(step.title(), isDegraded ? "degraded" : "down", delay.toSeconds()));
    }
    if (step.isIrreversible() && !isDegraded && !verdict.node().finding().isLeaseOverdue()) {
      return new Held(
          HoldReason.LEASE_NOT_OVERDUE,
          "step %s cannot be undone, so it waits until the node's Lease is overdue"
              .formatted(step.title()));
    }
    return ALLOWED;
  }

  /** The permission of an attempt lasts while nothing but the age of its evidence has changed. */
  private Permission continueAttempt(SerfHealing healing, Verdict atStart, Verdict latest) {
    boolean isUnchanged =
        atStart instanceof Diagnosed before
            && latest instanceof Diagnosed after
            && after.policy().getSpec().equals(before.policy().getSpec())
            && reasonOf(after.limits()) == reasonOf(before.limits())
            && after.node().diagnosis() == healing.getSpec().diagnosis()
            && after.node().awaySince().equals(before.node().awaySince())
            && after.node().harmsOnlyClients() == before.node().harmsOnlyClients()
            && after.node().hasRecentEvidence(clock.instant());
    return isUnchanged ? leadingExclusively() : OUTDATED;
  }

  private static @Nullable HoldReason reasonOf(Permission permission) {
    return permission instanceof Held held ? held.reason() : null;
  }

  // Fences

  private FenceGate gate(FenceState fence) {
    var byPolicy = fence.verdict().map(Permissions::fenceByPolicy).orElse(ALLOWED);
    return new FenceGate(fence, byPolicy, leadership, clock.instant());
  }

  private static Permission fenceByPolicy(Diagnosed verdict) {
    return verdict.policy().getSpec().mode() == Mode.OBSERVE ? OBSERVING : verdict.limits();
  }

  /** A machine that is off has nothing to lose, so neither the delay nor the cooldown applies. */
  private Permission releaseMachine(Diagnosed verdict) {
    if (!verdict.node().isDown(clock.instant())) {
      return new Held(HoldReason.NOT_DOWN, verdict.node().finding().evidence());
    }
    return fenceByPolicy(verdict) instanceof Held held && held.reason() != HoldReason.COOLDOWN
        ? held
        : ALLOWED;
  }
}
