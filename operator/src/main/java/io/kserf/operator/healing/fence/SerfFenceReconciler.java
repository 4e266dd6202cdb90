package io.kserf.operator.healing.fence;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.healing.actions.fence.FenceClient;
import io.kserf.healing.actions.fence.FenceClient.Observation;
import io.kserf.healing.actions.fence.FenceController;
import io.kserf.healing.actions.fence.Fences;
import io.kserf.healing.actions.fence.PowerResult;
import io.kserf.healing.actions.steps.HookRequest;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.permission.Quorum;
import io.kserf.healing.permission.Verdict.Diagnosed;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Enums;
import io.kserf.operator.healing.steps.JobExecutor;
import io.kserf.operator.healing.steps.NodeMarkExecutor;
import io.kserf.operator.healing.steps.PodRequests;
import io.kserf.operator.healing.steps.StepExecutors;
import io.kserf.operator.healing.steps.VerdictSource;
import io.kserf.operator.kubernetes.EventRecorder;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.OperatorSettings;
import io.kserf.operator.kubernetes.StatusPatcher;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.RequestTimeout;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.watches.NodeWatch;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/** Runs a {@link FenceController} for each SerfFence, and sends its requests. */
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 500, maxInterval = 5_000)
@ControllerConfiguration(
    name = SerfFenceReconciler.NAME,
    informer = @Informer(namespaces = Constants.WATCH_ALL_NAMESPACES),
    fieldManager = ResourceNames.MANAGER,
    // Users confirm and take over with annotations.
    generationAwareEventProcessing = false,
    // The controller manages the finalizer itself, and continues while a fence is being deleted.
    triggerReconcilerOnAllEvents = true)
public final class SerfFenceReconciler implements Reconciler<SerfFence> {
  static final String NAME = "serffence";

  private final VerdictSource policies;
  private final NodeWatch nodes;
  private final RecreatedFences recreated;
  private final FenceExecutor executor;
  private final PodRequests podRequests = new PodRequests();
  private final StatusPatcher<SerfFence, SerfFenceStatus> statusPatcher;
  private final EventRecorder events;
  private final MultiGauge problems =
      MultiGauge.builder("serf.operator.fence.problem")
          .description("1 for each node whose SerfFence is in a state that must not last")
          .register(Metrics.globalRegistry);

  /** Limits the passes that may wait for a silent BMC, so that other reconcilers get threads. */
  private final Semaphore passes = new Semaphore(12);

  public SerfFenceReconciler(
      OperatorSettings settings,
      VerdictSource policies,
      NodeWatch nodes,
      RecreatedFences recreated) {
    this.policies = policies;
    this.nodes = nodes;
    this.recreated = recreated;

    executor =
        new FenceExecutor(
            settings.agentImage(), settings.version(), () -> nodes.snapshot().values());
    statusPatcher = new StatusPatcher<>(SerfFence::new, policies.environment().clock()).urgent();
    events = new EventRecorder(settings.instance());
  }

  @Override
  public UpdateControl<SerfFence> reconcile(SerfFence fence, Context<SerfFence> context) {
    var control = UpdateControl.<SerfFence>noUpdate();
    var watched = context.getPrimaryCache().list().toList();
    updateMetric(watched);
    if (context.isPrimaryResourceDeleted() || !policies.manages(fence.getSpec().clusterRef())) {
      return control;
    }
    boolean hasPermit = passes.tryAcquire();
    try {
      var pause =
          FenceController.run(
              fence, new Client(fence, watched, context), policies.environment(), hasPermit);
      if (pause.isPresent()) {
        return control.rescheduleAfter(pause.get());
      }
      context.getClient().resource(fence).delete();
      return control;
    } finally {
      passes.release(hasPermit ? 1 : 0);
    }
  }

  /** The requests of one reconciliation. */
  private final class Client implements FenceClient {
    private final SerfFence reconciled;
    private final String nodeName;
    private final List<SerfFence> watched;
    private final Context<SerfFence> context;
    private final KubernetesClient client;

    /** Its timeout exceeds the time that the API server waits for an admission webhook. */
    private final KubernetesClient patientClient;

    Client(SerfFence reconciled, List<SerfFence> watched, Context<SerfFence> context) {
      this.reconciled = reconciled;
      this.watched = watched;
      this.context = context;
      nodeName = reconciled.getSpec().node().name();
      client = context.getClient();
      patientClient = RequestTimeout.withTimeout(client, RequestTimeout.LONGEST);
    }

    @Override
    public Optional<Diagnosed> verdict() {
      return policies.verdicts().of(reconciled);
    }

    @Override
    public List<SerfFence> watchedFences() {
      return watched;
    }

    @Override
    public Observation observe() {
      return executor.observe(reconciled.getSpec(), client);
    }

    @Override
    public Quorum checkQuorum() {
      return QuorumCheck.without(nodeName, nodes.snapshot().values(), client);
    }

    @Override
    public List<SerfFence> listFences() {
      return UrgentRequests.send(() -> client.resources(SerfFence.class).list().getItems());
    }

    @Override
    public SerfFence writeStatus(SerfFence fence, SerfFenceStatus status) {
      var written = statusPatcher.patchIfUnchanged(fence, status, context);
      recordChanges(fence, status, client);
      return written;
    }

    /** Writes through the SDK, so that the next pass has the result. */
    @Override
    public SerfFence setFinalizer(SerfFence fence, boolean isPresent) {
      var finalizers = new ArrayList<>(fence.getFinalizers());
      finalizers.remove(SerfFence.FINALIZER);
      if (isPresent) {
        finalizers.add(SerfFence.FINALIZER);
      }
      var patch =
          Json.write(
              Map.of(
                  "metadata",
                  Map.of(
                      "resourceVersion",
                      fence.getMetadata().getResourceVersion(),
                      "finalizers",
                      finalizers,
                      "labels",
                      Fences.labelsOf(fence))));
      var resource = client.resource(fence);
      return context
          .resourceOperations()
          .resourcePatch(
              fence,
              _ ->
                  UrgentRequests.send(
                      () -> resource.patch(PatchContext.of(PatchType.JSON_MERGE), patch)),
              context.eventSourceRetriever().getControllerEventSource());
    }

    @Override
    public PowerResult power(PowerRequest power) {
      return executor.power(
          power.method(),
          power.action(),
          power.node(),
          reconciled.getSpec().clusterRef(),
          power.request(),
          patientClient);
    }

    @Override
    public StepOutcome runHook(Fence.Hook hook, HookRequest request) {
      return executor.runHook(hook, request, patientClient);
    }

    @Override
    public void cancelJobs(HookRequest request) {
      new JobExecutor(patientClient).cancel(request);
    }

    @Override
    public StepOutcome releaseLeases(Instant failureTime, BooleanSupplier mayAct) {
      var leases = new LeaseReleaseExecutor(patientClient, nodeName, mayAct);
      return StepExecutors.retryIfRefused(() -> leases.execute(failureTime));
    }

    @Override
    public StepOutcome releasePods(Instant proofTime, BooleanSupplier mayAct) {
      var pods = new PodReleaseExecutor(patientClient, podRequests);
      return StepExecutors.retryIfRefused(() -> pods.execute(nodeName, proofTime, mayAct));
    }

    @Override
    public Optional<String> writeMarks(Node node, NodeMarks marks) {
      try {
        UrgentRequests.send(() -> new NodeMarkExecutor(patientClient).write(marks, node));
        return Optional.empty();
      } catch (KubernetesClientException e) {
        return Optional.of(ApiServerErrors.of(e));
      }
    }
  }

  /** Records an Event for each new phase, and whenever the fence starts to need a user. */
  private void recordChanges(SerfFence fence, SerfFenceStatus after, KubernetesClient client) {
    var before = fence.statusOrEmpty();
    boolean needsUser =
        after.waitingFor() == SerfFenceStatus.WaitingFor.USER
            && before.waitingFor() != after.waitingFor();
    if (needsUser || (after.phase() != before.phase() && after.phase() != Phase.REQUESTED)) {
      var message = after.condition(Conditions.READY).map(Condition::message).orElse("");
      var reason =
          needsUser
              ? "FenceNeedsUser"
              : "Fence" + Enums.nameOf(Objects.requireNonNull(after.phase()));
      boolean isWarning = needsUser || after.phase() == Phase.TURNING_OFF;
      events.recordWithoutLog(
          fence,
          reason,
          isWarning,
          "node %s: %s".formatted(fence.getSpec().node().name(), message),
          client);
    }
  }

  private synchronized void updateMetric(List<SerfFence> fences) {
    var rows = new ArrayList<MultiGauge.Row<?>>();
    for (var fence : fences) {
      var problem = Fences.problemOf(fence);
      if (problem.isPresent() && policies.manages(fence.getSpec().clusterRef())) {
        var tags =
            Tags.of(
                "node",
                fence.getSpec().node().name(),
                "problem",
                problem.get().name().toLowerCase(Locale.ROOT));
        rows.add(MultiGauge.Row.of(tags, 1));
      }
    }
    problems.register(rows);
  }

  @Override
  public List<EventSource<?, SerfFence>> prepareEventSources(
      EventSourceContext<SerfFence> context) {
    var changes = new SimpleInboundEventSource<SerfFence>("verdicts");
    var fences = context.getPrimaryCache();
    policies.onVerdictChange(
        healing ->
            fences
                .list(fence -> fence.getSpec().healing().name().equals(healing.getName()))
                .map(ResourceID::fromResource)
                .forEach(changes::propagateEvent));
    return List.of(changes, recreated.eventSource(fences));
  }
}
