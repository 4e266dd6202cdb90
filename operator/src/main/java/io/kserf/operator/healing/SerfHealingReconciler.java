package io.kserf.operator.healing;

import io.fabric8.kubernetes.client.KubernetesClient;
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
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.operator.healing.HealingEffect.Archive;
import io.kserf.operator.healing.HealingEffect.Attempt;
import io.kserf.operator.healing.HealingEffect.FollowNodeChanges;
import io.kserf.operator.healing.HealingEffect.ListHealings;
import io.kserf.operator.healing.HealingEffect.ReadNode;
import io.kserf.operator.healing.HealingEffect.ReadPolicy;
import io.kserf.operator.healing.HealingEffect.Wait;
import io.kserf.operator.healing.HealingEffect.WriteStatus;
import io.kserf.operator.healing.steps.NodeMarkExecutor;
import io.kserf.operator.healing.steps.StepExecutors;
import io.kserf.operator.healing.steps.StepOutcome;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.OperatorSettings;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.StatusPatcher;
import io.kserf.operator.kubernetes.apiserver.RequestTimeout;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.leadership.Leadership;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;

/** Performs the effects that a {@link HealingController} requests for a SerfHealing. */
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 500, maxInterval = 5_000)
@ControllerConfiguration(
    name = "serfhealing",
    informer =
        @Informer(
            namespaces = Constants.WATCH_ALL_NAMESPACES,
            labelSelector = "!" + SerfHealing.FINISHED_LABEL),
    finalizerName = HealingFactory.FINALIZER,
    fieldManager = ResourceNames.MANAGER)
public final class SerfHealingReconciler implements Reconciler<SerfHealing>, Cleaner<SerfHealing> {
  /**
   * Limits concurrent attempts, which may hang in a webhook, so that the other reconcilers still
   * get threads.
   */
  private final Semaphore attempts = new Semaphore(32);

  private final HealingRunner runner;
  private final Leadership leadership;
  private final Clock clock;
  private final StatusPatcher<SerfHealing, SerfHealingStatus> statusPatcher;
  private final StepExecutors executors = new StepExecutors();
  private final HealingEventRecorder eventRecorder;

  public SerfHealingReconciler(
      OperatorSettings settings, HealingRunner runner, Leadership leadership) {
    this.leadership = leadership;
    this.runner = runner;

    clock = runner.clock();
    statusPatcher = new StatusPatcher<>(SerfHealing::new, clock).urgent();
    eventRecorder = new HealingEventRecorder(settings.instance());
  }

  @Override
  public UpdateControl<SerfHealing> reconcile(SerfHealing healing, Context<SerfHealing> context) {
    var control = UpdateControl.<SerfHealing>noUpdate();
    if (!isOfAnotherOperator(healing)) {
      runPass(healing, context).ifPresent(control::rescheduleAfter);
    }
    return control;
  }

  @Override
  public DeleteControl cleanup(SerfHealing healing, Context<SerfHealing> context) {
    var keep = DeleteControl.noFinalizerRemoval();
    return isOfAnotherOperator(healing)
        ? keep
        : runPass(healing, context)
            .map(keep::rescheduleAfter)
            .orElseGet(DeleteControl::defaultDelete);
  }

  private boolean isOfAnotherOperator(SerfHealing healing) {
    return !runner.manages(healing.getSpec().clusterRef());
  }

  /** Returns the pause until the next pass; empty if the healing needs none. */
  private Optional<Duration> runPass(SerfHealing healing, Context<SerfHealing> context) {
    boolean hasPermit = attempts.tryAcquire();
    try {
      var controller =
          new HealingController(
              runner::verdicts, leadership, clock, ThreadLocalRandom.current(), hasPermit);
      return perform(controller.start(healing), healing, context);
    } finally {
      attempts.release(hasPermit ? 1 : 0);
    }
  }

  private Optional<Duration> perform(
      HealingEffect first, SerfHealing healing, Context<SerfHealing> context) {
    var client = context.getClient();
    var effect = first;
    while (true) {
      switch (effect) {
        case Wait(var pause) -> {
          return Optional.of(pause);
        }
        case Archive() -> {
          if (!healing.isMarkedForDeletion()) {
            archive(healing, client);
          }
          return Optional.empty();
        }
        case FollowNodeChanges(var node, var then) -> {
          new NodeMarkExecutor(client).followChanges(healing, node, clock.instant());
          effect = then.get();
        }

        case ReadNode(var name, var then) ->
            effect = then.apply(Optional.ofNullable(client.nodes().withName(name).get()));
        case ReadPolicy(var name, var then) -> {
          var policy = client.resources(SerfHealingPolicy.class).withName(name).get();
          effect = then.apply(Optional.ofNullable(policy));
        }
        case ListHealings(var then) -> {
          var open = client.resources(SerfHealing.class).withoutLabel(SerfHealing.FINISHED_LABEL);
          effect = then.apply(UrgentRequests.send(() -> open.list().getItems()));
        }
        case WriteStatus(var current, var status, var then) -> {
          var written = statusPatcher.patchIfUnchanged(current, status, context);
          eventRecorder.recordChanges(current, status, clock.instant(), client);
          effect = then.apply(written);
        }
        case Attempt attempt -> effect = attempt.then().apply(run(attempt, client));
      }
    }
  }

  private StepOutcome run(Attempt attempt, KubernetesClient client) {
    // The timeout must exceed the time that the API server waits for an admission webhook whose
    // failure is ignored.
    var patientClient = RequestTimeout.withTimeout(client, RequestTimeout.LONGEST);
    var request = attempt.request();
    var outcome =
        switch (attempt.operation()) {
          case EXECUTE -> executors.execute(request, patientClient);
          case UNDO -> executors.undo(request, patientClient);
          case FOLLOW_UP -> executors.followUp(request, patientClient);
          case CANCEL -> executors.cancel(request, patientClient);
        };
    if (outcome instanceof StepOutcome.Retry) {
      eventRecorder.recordRetry(request.step().title());
    }
    return outcome;
  }

  /**
   * The label hides the healing from this reconciler. Without its finalizer, it can be deleted
   * while no operator runs. The request fails if the healing has changed, as after a restore of
   * etcd.
   */
  private static void archive(SerfHealing healing, KubernetesClient client) {
    var finalizers =
        healing.getFinalizers().stream()
            .filter(name -> !name.equals(HealingFactory.FINALIZER))
            .toList();
    var metadata =
        Map.of(
            "labels",
            Map.of(SerfHealing.FINISHED_LABEL, "true"),
            "finalizers",
            finalizers,
            "resourceVersion",
            healing.getMetadata().getResourceVersion());
    client
        .resource(healing)
        .patch(PatchContext.of(PatchType.JSON_MERGE), Json.write(Map.of("metadata", metadata)));
  }

  @Override
  public List<EventSource<?, SerfHealing>> prepareEventSources(
      EventSourceContext<SerfHealing> context) {
    var changes = new SimpleInboundEventSource<SerfHealing>("verdicts");
    runner.onVerdictChange(changes::propagateEvent);
    return List.of(changes);
  }
}
