package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.Node;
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
import io.kserf.healing.actions.steps.HealingClient;
import io.kserf.healing.actions.steps.HealingController;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.healing.actions.steps.StepSequence.Operation;
import io.kserf.healing.actions.steps.Verdicts;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.OperatorSettings;
import io.kserf.operator.kubernetes.StatusPatcher;
import io.kserf.operator.kubernetes.apiserver.RequestTimeout;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Runs a {@link HealingController} for each SerfHealing, and sends its requests. */
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 500, maxInterval = 5_000)
@ControllerConfiguration(
    name = "serfhealing",
    informer =
        @Informer(
            namespaces = Constants.WATCH_ALL_NAMESPACES,
            labelSelector = "!" + SerfHealing.FINISHED_LABEL),
    finalizerName = SerfHealing.FINALIZER,
    fieldManager = ResourceNames.MANAGER)
public final class SerfHealingReconciler implements Reconciler<SerfHealing>, Cleaner<SerfHealing> {
  /**
   * Limits concurrent attempts, which may hang in a webhook, so that the other reconcilers still
   * get threads.
   */
  private final Semaphore attempts = new Semaphore(32);

  private final VerdictSource policies;

  private final InstantSource clock;
  private final StatusPatcher<SerfHealing, SerfHealingStatus> statusPatcher;
  private final StepExecutors executors = new StepExecutors();
  private final HealingEventRecorder eventRecorder;

  public SerfHealingReconciler(OperatorSettings settings, VerdictSource policies) {
    this.policies = policies;

    clock = policies.environment().clock();
    statusPatcher = new StatusPatcher<>(SerfHealing::new, clock).urgent();
    eventRecorder = new HealingEventRecorder(settings.instance());
  }

  @Override
  public UpdateControl<SerfHealing> reconcile(SerfHealing healing, Context<SerfHealing> context) {
    var control = UpdateControl.<SerfHealing>noUpdate();
    if (isOfAnotherOperator(healing)) {
      return control;
    }
    var pause = runPass(healing, context);
    if (pause.isPresent()) {
      return control.rescheduleAfter(pause.get());
    }
    archive(healing, context.getClient());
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
    return !policies.manages(healing.getSpec().clusterRef());
  }

  /** Returns the pause until the next pass; empty if the healing needs none. */
  private Optional<Duration> runPass(SerfHealing healing, Context<SerfHealing> context) {
    boolean hasPermit = attempts.tryAcquire();
    try {
      return HealingController.run(healing, new Client(context), policies.environment(), hasPermit);
    } finally {
      attempts.release(hasPermit ? 1 : 0);
    }
  }

  /** The requests of one reconciliation. */
  private final class Client implements HealingClient {
    private final Context<SerfHealing> context;
    private final KubernetesClient client;

    Client(Context<SerfHealing> context) {
      this.context = context;
      client = context.getClient();
    }

    @Override
    public Verdicts verdicts() {
      return policies.verdicts();
    }

    @Override
    public Optional<Node> readNode(String name) {
      return Optional.ofNullable(client.nodes().withName(name).get());
    }

    @Override
    public Optional<SerfHealingPolicy> readPolicy(String name) {
      return Optional.ofNullable(client.resources(SerfHealingPolicy.class).withName(name).get());
    }

    @Override
    public List<SerfHealing> listHealings() {
      var open = client.resources(SerfHealing.class).withoutLabel(SerfHealing.FINISHED_LABEL);
      return UrgentRequests.send(() -> open.list().getItems());
    }

    @Override
    public SerfHealing writeStatus(SerfHealing healing, SerfHealingStatus status) {
      var written = statusPatcher.patchIfUnchanged(healing, status, context);
      eventRecorder.recordChanges(healing, status, clock.instant(), client);
      return written;
    }

    @Override
    public void followNodeChanges(SerfHealing healing, Node node) {
      new NodeMarkExecutor(client).followChanges(healing, node, clock.instant());
    }

    @Override
    public StepOutcome attempt(Operation operation, StepRequest request) {
      // The timeout must exceed the time that the API server waits for an admission webhook.
      var patientClient = RequestTimeout.withTimeout(client, RequestTimeout.LONGEST);
      var outcome =
          switch (operation) {
            case EXECUTE -> executors.execute(request, patientClient);
            case UNDO -> executors.undo(request, patientClient);
            case FOLLOW_UP -> executors.followUp(request, patientClient);
            case RETRY -> executors.retry(request, patientClient);
            case CANCEL -> executors.cancel(request, patientClient);
          };
      if (outcome instanceof StepOutcome.Retry) {
        eventRecorder.recordRetry(request.step().title());
      }
      return outcome;
    }
  }

  /**
   * The label hides the healing from this reconciler. Without its finalizer, it can be deleted
   * while no operator runs. The request fails if the healing has changed, as after a restore of
   * etcd.
   */
  private static void archive(SerfHealing healing, KubernetesClient client) {
    var finalizers =
        healing.getFinalizers().stream()
            .filter(name -> !name.equals(SerfHealing.FINALIZER))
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
    policies.onVerdictChange(changes::propagateEvent);
    return List.of(changes);
  }
}
