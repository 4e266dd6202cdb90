package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.StepState;
import io.kserf.operator.apiserver.RequestTimeout;
import io.kserf.operator.apiserver.UrgentRequests;
import io.kserf.operator.conditions.Conditions;
import io.kserf.operator.config.OperatorSettings;
import io.kserf.operator.healing.HealingPlanner.Decision;
import io.kserf.operator.healing.HealingPlanner.Diagnosed;
import io.kserf.operator.healing.HealingPlanner.Ended;
import io.kserf.operator.healing.HealingPlanner.Verdict;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.steps.NodeMarkExecutor;
import io.kserf.operator.healing.steps.StepExecutors;
import io.kserf.operator.healing.steps.StepOutcome;
import io.kserf.operator.healing.steps.StepRequest;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.StatusPatcher;
import io.kserf.operator.leadership.Leadership;
import io.kserf.operator.watches.SerfClusterLookup;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Runs the steps of a SerfHealing, one attempt in each reconciliation. The start of a step is
 * written to the status before the step is executed, so the next operator continues from there. If
 * the healing is deleted, its steps are undone.
 */
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 500, maxInterval = 5_000)
@ControllerConfiguration(
    name = "serfhealing",
    informer =
        @Informer(
            namespaces = Constants.WATCH_ALL_NAMESPACES,
            labelSelector = "!" + SerfHealing.FINISHED_LABEL),
    finalizerName = PolicyController.FINALIZER,
    fieldManager = ResourceNames.MANAGER)
public final class SerfHealingReconciler implements Reconciler<SerfHealing>, Cleaner<SerfHealing> {
  /** How long a finished healing still corrects taints that another client brings back. */
  private static final Duration ARCHIVE_AFTER = Duration.ofSeconds(6);

  private static final StepOutcome DISTRUSTED =
      new StepOutcome.Completed(
          StepState.FAILED,
          "the fence method cannot be trusted, because it reported the machine as off during the preflight check, while the node was running");

  /**
   * Limits concurrent attempts, which may hang in a webhook, so that the other reconcilers still
   * get threads.
   */
  private final Semaphore attempts = new Semaphore(32);

  private final Set<String> namespaces;
  private final Verdicts verdicts;
  private final Leadership leadership;
  private final Clock clock;
  private final StatusPatcher<SerfHealing, SerfHealingStatus> statusPatcher;
  private final StepExecutors executors;
  private final HealingEventRecorder eventRecorder;

  public SerfHealingReconciler(
      OperatorSettings settings, Verdicts verdicts, Leadership leadership) {
    this.leadership = leadership;
    this.namespaces = settings.namespaces();
    this.verdicts = verdicts;
    executors = new StepExecutors(settings.agentImage());
    clock = verdicts.clock();
    statusPatcher = new StatusPatcher<>(SerfHealing::new, clock).urgent();
    eventRecorder = new HealingEventRecorder(settings.instance());
  }

  @Override
  public UpdateControl<SerfHealing> reconcile(SerfHealing healing, Context<SerfHealing> context) {
    if (!leadership.leads()) {
      return Leadership.postponed();
    }
    if (isOfAnotherOperator(healing)) {
      return UpdateControl.noUpdate();
    }
    var verdict = verdicts.of(healing);
    if (verdict instanceof Diagnosed diagnosed
        && HealingPlanner.hasStarted(healing)
        && healing.getSpec().mode() == SerfHealingPolicySpec.Mode.ENFORCE) {
      new NodeMarkExecutor(context.getClient())
          .followChanges(healing, diagnosed.node().node(), clock.instant());
    }
    if (hasOutdatedConfirmation(healing)) {
      var removal =
          "{\"metadata\": {\"annotations\": {\"%s\": null}}}".formatted(SerfHealing.OFF_ANNOTATION);
      context.getClient().resource(healing).patch(PatchContext.of(PatchType.JSON_MERGE), removal);
      return UpdateControl.<SerfHealing>noUpdate().rescheduleAfter(Duration.ofMillis(100));
    }
    var completionTime = HealingPlanner.statusOf(healing).completionTime();
    if (completionTime != null) {
      return archive(healing, completionTime, context);
    }
    return UpdateControl.<SerfHealing>noUpdate()
        .rescheduleAfter(
            advance(
                    healing,
                    verdict instanceof Ended ? howItEnds(healing, context) : verdict,
                    context)
                .nextIn());
  }

  @Override
  public DeleteControl cleanup(SerfHealing healing, Context<SerfHealing> context) {
    if (isOfAnotherOperator(healing)) {
      return DeleteControl.noFinalizerRemoval();
    }
    if (!leadership.leads()) {
      return DeleteControl.noFinalizerRemoval().rescheduleAfter(Leadership.RECHECK_INTERVAL);
    }
    return HealingPlanner.isActive(healing)
        ? DeleteControl.noFinalizerRemoval()
            .rescheduleAfter(advance(healing, howItEnds(healing, context), context).nextIn())
        : DeleteControl.defaultDelete();
  }

  /**
   * Whether a person has confirmed a fence that has to be repeated. The machine may have booted
   * without its kubelet reporting the new boot ID, so the confirmation must not count again.
   */
  private static boolean hasOutdatedConfirmation(SerfHealing healing) {
    return healing.getMetadata().getAnnotations().containsKey(SerfHealing.OFF_ANNOTATION)
        && HealingPlanner.statusOf(healing).steps().stream()
            .anyMatch(
                step ->
                    step.state() == StepState.REVERTED && step.method() != null
                        || (step.state() == StepState.PENDING && step.detail() != null));
  }

  private boolean isOfAnotherOperator(SerfHealing healing) {
    return !namespaces.isEmpty()
        && !namespaces.contains(healing.getSpec().clusterRef().namespace());
  }

  /**
   * Asks the API server whether the healing has to end, because a watch may be late or incomplete.
   */
  private static Verdict howItEnds(SerfHealing healing, Context<SerfHealing> context) {
    var node = context.getClient().nodes().withName(healing.getSpec().node().name()).get();
    if (node == null || !node.getMetadata().getUid().equals(healing.getSpec().node().uid())) {
      return new Ended(HealingOutcome.NODE_GONE);
    }
    boolean continues =
        !healing.isMarkedForDeletion()
            && (NodeExemption.isPaused(node)
                || isCovered(node, healing.getSpec().policy(), context));
    return continues ? new HealingPlanner.Unknown() : new Ended(HealingOutcome.RELEASED);
  }

  private static boolean isCovered(
      Node node, SerfHealingSpec.ObjectRef policyRef, Context<SerfHealing> context) {
    var policy =
        context.getClient().resources(SerfHealingPolicy.class).withName(policyRef.name()).get();
    return policy != null
        && policy.getMetadata().getUid().equals(policyRef.uid())
        && !policy.isMarkedForDeletion()
        && policy.getSpec().nodeSelector().matches(node.getMetadata().getLabels())
        && PolicyStatusFactory.statusOf(policy)
            .condition(Conditions.READY)
            .filter(ready -> ready.reason().equals(SerfClusterLookup.NOT_FOUND))
            .isEmpty();
  }

  private Decision advance(SerfHealing healing, Verdict verdict, Context<SerfHealing> context) {
    var decision = new HealingPlanner(healing, clock.instant()).decide(verdict);
    if (decision.action().isEmpty()) {
      return write(healing, decision, context);
    }
    if (!leadership.isExclusive() || !attempts.tryAcquire()) {
      return new Decision(
          HealingPlanner.statusOf(healing), Optional.empty(), Duration.ofMillis(200));
    }
    try {
      // If another operator has written the status meanwhile, the patch fails and no step is
      // executed.
      var started =
          decision.status().equals(healing.getStatus())
              ? healing
              : statusPatcher.patchIfUnchanged(healing, decision.status(), context);
      eventRecorder.recordChanges(healing, decision.status(), clock.instant(), context.getClient());
      var outcome =
          yieldToControlPlane(healing, started, context)
              .orElseGet(() -> attempt(started, decision.action().orElseThrow(), verdict, context));
      return write(started, outcome, context);
    } finally {
      attempts.release();
    }
  }

  /**
   * Two policies or operators may each create a healing of a control plane node at the same time.
   * Each healing first records its start and then lists the others, so at least one of them sees
   * the other and yields. If both yield, the random pause lets one go first.
   */
  private Optional<Decision> yieldToControlPlane(
      SerfHealing before, SerfHealing started, Context<SerfHealing> context) {
    var spec = started.getSpec();
    boolean isFirstStep =
        HealingPlanner.statusOf(started).steps().getFirst().state() == StepState.RUNNING
            && HealingPlanner.statusOf(started).steps().getFirst().detail() == null;
    if (!spec.controlPlane() || (HealingPlanner.hasStarted(before) && !isFirstStep)) {
      return Optional.empty();
    }
    var others =
        UrgentRequests.send(
            () ->
                context
                    .getClient()
                    .resources(SerfHealing.class)
                    .withoutLabel(SerfHealing.FINISHED_LABEL)
                    .list()
                    .getItems());
    var blocker =
        HealingBudget.controlPlaneBlocker(
            spec.node().name(), spec.mode(), others.stream().filter(HealingPlanner::hasStarted));
    if (blocker.isEmpty()) {
      return Optional.empty();
    }
    var pause = Duration.ofMillis(ThreadLocalRandom.current().nextLong(2_000, 10_000));
    // An operator that has crashed may have executed the step already.
    if (HealingPlanner.hasStarted(before)) {
      var undone =
          attempt(
              started,
              new HealingPlanner.Action(HealingPlanner.Operation.UNDO, 0),
              new HealingPlanner.Unknown(),
              context);
      if (undone.status().steps().getFirst().state() != StepState.REVERTED) {
        return Optional.of(new Decision(started.getStatus(), Optional.empty(), pause));
      }
    }
    return Optional.of(new HealingPlanner(started, clock.instant()).yieldTo(blocker.get(), pause));
  }

  private Decision attempt(
      SerfHealing healing,
      HealingPlanner.Action action,
      Verdict verdict,
      Context<SerfHealing> context) {
    var step = healing.getStatus().steps().get(action.step());
    Supplier<Instant> observedAt =
        () ->
            verdict instanceof Diagnosed diagnosed
                ? verdicts.confirmedAt(healing, diagnosed)
                : Instant.EPOCH;
    var request =
        new StepRequest(
            healing,
            action.step(),
            Objects.requireNonNullElse(step.method(), 0),
            Objects.requireNonNull(step.operationStartTime()),
            observedAt,
            leadership,
            clock);
    // The timeout must exceed the time that the API server waits for an admission webhook whose
    // failure is ignored.
    var client = RequestTimeout.withTimeout(context.getClient(), RequestTimeout.LONGEST);
    var outcome =
        switch (action.operation()) {
          case EXECUTE -> isDistrusted(request) ? DISTRUSTED : executors.execute(request, client);
          case UNDO -> executors.undo(request, client);
          case CANCEL -> executors.cancel(request, client);
        };
    if (outcome instanceof StepOutcome.Retry) {
      eventRecorder.recordRetry(step.name());
    }
    var decision = new HealingPlanner(healing, clock.instant()).after(action, outcome);
    var next = decision.status().steps().get(action.step());
    boolean isAbandoned =
        request.step().fence() != null
            && (next.state() == StepState.FAILED || !Objects.equals(next.method(), step.method()));
    // A Job's deadline runs only while a controller-manager leads, so the Job could still start
    // much later.
    if (isAbandoned && executors.cancel(request, client) instanceof StepOutcome.Retry) {
      return new Decision(healing.getStatus(), Optional.empty(), Duration.ofSeconds(1));
    }
    return decision;
  }

  private boolean isDistrusted(StepRequest request) {
    return request.step().fence() instanceof Fence fence
        && fence.methods().get(request.method()).method().controlsPower()
        && verdicts.isUnfenceable(request.healing());
  }

  private Decision write(SerfHealing healing, Decision decision, Context<SerfHealing> context) {
    if (!decision.status().equals(healing.getStatus())) {
      statusPatcher.patchIfUnchanged(healing, decision.status(), context);
      eventRecorder.recordChanges(healing, decision.status(), clock.instant(), context.getClient());
    }
    return decision;
  }

  /**
   * Labels a finished healing so that this reconciler no longer sees it, and removes its finalizer
   * so that it can be deleted while no operator runs.
   */
  private UpdateControl<SerfHealing> archive(
      SerfHealing healing, Instant completionTime, Context<SerfHealing> context) {
    var left = Duration.between(clock.instant(), completionTime.plus(ARCHIVE_AFTER));
    if (left.isPositive() && left.compareTo(ARCHIVE_AFTER) <= 0) {
      return UpdateControl.<SerfHealing>noUpdate().rescheduleAfter(left);
    }
    var finalizers =
        healing.getFinalizers().stream()
            .filter(name -> !name.equals(PolicyController.FINALIZER))
            .toList();
    var patch =
        Map.of(
            "metadata",
            Map.of("labels", Map.of(SerfHealing.FINISHED_LABEL, "true"), "finalizers", finalizers));
    context
        .getClient()
        .resource(healing)
        .patch(PatchContext.of(PatchType.JSON_MERGE), Json.write(patch));
    return UpdateControl.noUpdate();
  }

  @Override
  public List<EventSource<?, SerfHealing>> prepareEventSources(
      EventSourceContext<SerfHealing> context) {
    var changes = new SimpleInboundEventSource<SerfHealing>("verdicts");
    verdicts.onChange(changes::propagateEvent);
    return List.of(changes);
  }
}
