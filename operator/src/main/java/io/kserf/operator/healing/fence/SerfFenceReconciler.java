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
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.operator.healing.HealingRunner;
import io.kserf.operator.healing.fence.FenceEffect.CancelJobs;
import io.kserf.operator.healing.fence.FenceEffect.CheckQuorum;
import io.kserf.operator.healing.fence.FenceEffect.Delete;
import io.kserf.operator.healing.fence.FenceEffect.ListFences;
import io.kserf.operator.healing.fence.FenceEffect.Observe;
import io.kserf.operator.healing.fence.FenceEffect.Power;
import io.kserf.operator.healing.fence.FenceEffect.ReleaseLeases;
import io.kserf.operator.healing.fence.FenceEffect.ReleasePods;
import io.kserf.operator.healing.fence.FenceEffect.RunHook;
import io.kserf.operator.healing.fence.FenceEffect.SetFinalizer;
import io.kserf.operator.healing.fence.FenceEffect.Wait;
import io.kserf.operator.healing.fence.FenceEffect.WriteMarks;
import io.kserf.operator.healing.fence.FenceEffect.WriteStatus;
import io.kserf.operator.healing.steps.JobExecutor;
import io.kserf.operator.healing.steps.NodeMarkExecutor;
import io.kserf.operator.healing.steps.NodeMarks;
import io.kserf.operator.healing.steps.PodRequests;
import io.kserf.operator.healing.steps.StepExecutors;
import io.kserf.operator.kubernetes.EventRecorder;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.OperatorSettings;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.StatusPatcher;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.RequestTimeout;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.conditions.Conditions;
import io.kserf.operator.kubernetes.leadership.Leadership;
import io.kserf.operator.kubernetes.watches.NodeWatch;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;

/** Performs the effects that a {@link FenceController} requests for a SerfFence. */
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 500, maxInterval = 5_000)
@ControllerConfiguration(
    name = "serffence",
    informer = @Informer(namespaces = Constants.WATCH_ALL_NAMESPACES),
    fieldManager = ResourceNames.MANAGER,
    // Users confirm and take over with annotations.
    generationAwareEventProcessing = false,
    // The controller manages the finalizer itself, and continues while a fence is being deleted.
    triggerReconcilerOnAllEvents = true)
public final class SerfFenceReconciler implements Reconciler<SerfFence> {
  private final HealingRunner runner;
  private final Leadership leadership;
  private final NodeWatch nodes;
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
      OperatorSettings settings, HealingRunner runner, NodeWatch nodes, Leadership leadership) {
    this.runner = runner;
    this.nodes = nodes;
    this.leadership = leadership;
    executor = new FenceExecutor(settings.agentImage());
    statusPatcher = new StatusPatcher<>(SerfFence::new, runner.clock()).urgent();
    events = new EventRecorder(settings.instance());
  }

  @Override
  public UpdateControl<SerfFence> reconcile(SerfFence fence, Context<SerfFence> context) {
    var control = UpdateControl.<SerfFence>noUpdate();
    var watched = context.getPrimaryCache().list().toList();
    updateMetric(watched);
    if (context.isPrimaryResourceDeleted() || !runner.manages(fence.getSpec().clusterRef())) {
      return control;
    }
    boolean hasPermit = passes.tryAcquire();
    try {
      var inputs =
          new FenceController.Inputs(
              () -> runner.evidenceFor(fence),
              () -> watched,
              leadership,
              runner.clock(),
              ThreadLocalRandom.current());
      perform(FenceController.start(fence, inputs, hasPermit), fence, context)
          .ifPresent(control::rescheduleAfter);
      return control;
    } finally {
      passes.release(hasPermit ? 1 : 0);
    }
  }

  /** Returns the pause until the next pass; empty if the fence needs none. */
  private Optional<Duration> perform(
      FenceEffect first, SerfFence fence, Context<SerfFence> context) {
    var client = context.getClient();
    // The timeout must exceed the time that the API server waits for an admission webhook.
    var patient = RequestTimeout.withTimeout(client, RequestTimeout.LONGEST);
    var spec = fence.getSpec();
    var effect = first;
    while (true) {
      switch (effect) {
        case Wait(var pause) -> {
          return Optional.of(pause);
        }
        case Delete() -> {
          client.resource(fence).delete();
          return Optional.empty();
        }
        case Observe(var then) -> effect = then.apply(executor.observe(spec, client));
        case CheckQuorum(var then) ->
            effect =
                then.apply(
                    QuorumCheck.without(spec.node().name(), nodes.snapshot().values(), client));
        case ListFences(var then) ->
            effect =
                then.apply(
                    UrgentRequests.send(() -> client.resources(SerfFence.class).list().getItems()));
        case WriteStatus(var current, var status, var then) -> {
          var written = statusPatcher.patchIfUnchanged(current, status, context);
          recordChanges(current, status, client);
          effect = then.apply(written);
        }
        case SetFinalizer change -> effect = change.then().apply(setFinalizer(change, context));
        case Power(var method, var action, var node, var request, var then) ->
            effect = then.apply(executor.power(method, action, node, request, patient));
        case RunHook(var hook, var request, var then) ->
            effect = then.apply(executor.runHook(hook, request, patient));
        case CancelJobs(var request, var then) -> {
          new JobExecutor(patient).cancel(request);
          effect = then.get();
        }
        case ReleaseLeases(var failureTime, var mayAct, var then) ->
            effect =
                then.apply(
                    StepExecutors.retryIfRefused(
                        () ->
                            new LeaseReleaseExecutor(patient, spec.node().name(), mayAct)
                                .execute(failureTime)));
        case ReleasePods(var proofTime, var mayAct, var then) ->
            effect =
                then.apply(
                    StepExecutors.retryIfRefused(
                        () ->
                            new PodReleaseExecutor(patient, podRequests)
                                .execute(spec.node().name(), proofTime, mayAct)));
        case WriteMarks(var node, var marks, var then) ->
            effect = then.apply(writeMarks(node, marks, patient));
      }
    }
  }

  private static Optional<String> writeMarks(Node node, NodeMarks marks, KubernetesClient client) {
    try {
      UrgentRequests.send(() -> new NodeMarkExecutor(client).write(marks, node));
      return Optional.empty();
    } catch (KubernetesClientException e) {
      return Optional.of(ApiServerErrors.of(e));
    }
  }

  /** Writes through the SDK, so that the next pass has the result. */
  private static SerfFence setFinalizer(SetFinalizer change, Context<SerfFence> context) {
    var fence = change.fence();
    var finalizers = new ArrayList<>(fence.getFinalizers());
    finalizers.remove(Fences.FINALIZER);
    if (change.isPresent()) {
      finalizers.add(Fences.FINALIZER);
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
                    change.labels())));
    var resource = context.getClient().resource(fence);
    return context
        .resourceOperations()
        .resourcePatch(
            fence,
            _ ->
                UrgentRequests.send(
                    () -> resource.patch(PatchContext.of(PatchType.JSON_MERGE), patch)),
            context.eventSourceRetriever().getControllerEventSource());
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
              : "Fence" + Json.nameOf(Objects.requireNonNull(after.phase()));
      boolean isWarning = needsUser || after.phase() == Phase.TURNING_OFF;
      events.record(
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
      Fences.problemOf(fence)
          .filter(_ -> runner.manages(fence.getSpec().clusterRef()))
          .map(
              problem ->
                  Tags.of(
                      "node",
                      fence.getSpec().node().name(),
                      "problem",
                      problem.name().toLowerCase(Locale.ROOT)))
          .ifPresent(tags -> rows.add(MultiGauge.Row.of(tags, 1)));
    }
    problems.register(rows);
  }

  @Override
  public List<EventSource<?, SerfFence>> prepareEventSources(
      EventSourceContext<SerfFence> context) {
    var changes = new SimpleInboundEventSource<SerfFence>("verdicts");
    var fences = context.getPrimaryCache();
    runner.onVerdictChange(
        healing ->
            fences
                .list(fence -> fence.getSpec().healing().name().equals(healing.getName()))
                .map(ResourceID::fromResource)
                .forEach(changes::propagateEvent));
    return List.of(changes);
  }
}
