package io.kserf.operator.handler;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.kserf.api.v1alpha1.common.SecretRef;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.handler.SerfHandlerStatus;
import io.kserf.operator.apiserver.ApiServerErrors;
import io.kserf.operator.conditions.Conditions;
import io.kserf.operator.conditions.Problem;
import io.kserf.operator.conditions.ProblemException;
import io.kserf.operator.config.OperatorSettings;
import io.kserf.operator.handler.ClusterHandlers.PodState;
import io.kserf.operator.kubernetes.EventRecorder;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.StatusPatcher;
import io.kserf.operator.kubernetes.WebhookSecret;
import io.kserf.operator.leadership.LeaderOnlyReconciler;
import io.kserf.operator.leadership.Leadership;
import io.kserf.operator.watches.EventSources;
import io.kserf.operator.watches.SerfClusterLookup;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Registers each SerfHandler and its pods in the {@link HandlerRegistry}, and reports in its status
 * whether events reach the pods. If the API server does not answer, the pods stay registered.
 */
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 2_000, maxInterval = 15_000)
@ControllerConfiguration(name = "serfhandler", fieldManager = ResourceNames.MANAGER)
public final class SerfHandlerReconciler extends LeaderOnlyReconciler<SerfHandler> {
  /** The SerfCluster, the labels of the namespace and the signing Secret are not watched. */
  private static final Duration RESYNC = Duration.ofSeconds(10);

  private static final Duration RESYNC_WHEN_NOT_READY = Duration.ofSeconds(3);
  private static final String HANDLER_FAILED = "HandlerFailed";

  private final HandlerRegistry registry;

  private final Clock clock;
  private final EventRecorder eventRecorder;
  private final StatusPatcher<SerfHandler, SerfHandlerStatus> statusPatcher;
  private @Nullable PodWatches podWatches;

  public SerfHandlerReconciler(
      OperatorSettings settings, HandlerRegistry registry, Leadership leadership, Clock clock) {
    super(leadership);
    this.registry = registry;
    this.clock = clock;
    eventRecorder = new EventRecorder(settings.instance());
    statusPatcher = new StatusPatcher<>(SerfHandler::new, clock);
  }

  @Override
  protected UpdateControl<SerfHandler> reconcileAsLeader(
      SerfHandler handler, Context<SerfHandler> context) {

    Optional<SerfHandlerStatus> status;
    try {
      status = register(handler, context.getClient());
    } catch (ProblemException e) {
      status = Optional.of(disable(handler, e.problem()));
    } catch (KubernetesClientException e) {
      status = Optional.of(disable(handler, problemOf(e).orElseThrow(() -> e)));
    }
    if (EventSources.isDeleted(handler, context)) {
      podWatches().onResourceDeleted(handler);
      return UpdateControl.noUpdate();
    }
    if (status.isEmpty()) {
      return UpdateControl.<SerfHandler>noUpdate().rescheduleAfter(RESYNC_WHEN_NOT_READY);
    }
    var ready = status.get().condition(Conditions.READY).orElseThrow();
    var wasFailing =
        previous(handler)
            .condition(Conditions.READY)
            .filter(before -> before.reason().equals(HANDLER_FAILED))
            .isPresent();
    var control =
        statusPatcher.write(
            handler, status.get(), ready.isTrue() ? RESYNC : RESYNC_WHEN_NOT_READY, context);
    if (ready.reason().equals(HANDLER_FAILED) && !wasFailing) {
      eventRecorder.record(handler, HANDLER_FAILED, true, ready.message(), context.getClient());
    }
    return control;
  }

  /** Returns the new status; empty while the pods are being listed. */
  private Optional<SerfHandlerStatus> register(SerfHandler handler, KubernetesClient client) {
    SerfClusterLookup.requireWithAgents(
        handler,
        handler.getSpec().clusterRef(),
        "deliver events: set spec.clusterRef to another SerfCluster",
        client);
    var signingKey = signingKey(handler, client);
    return podWatches()
        .of(handler)
        .map(pods -> statusOf(handler, registry.put(handler, signingKey, pods)));
  }

  /** The key in base64, or an empty string if requests are not signed. */
  private static String signingKey(SerfHandler handler, KubernetesClient client) {
    if (!(handler.getSpec().http().signingSecretRef() instanceof SecretRef ref)) {
      return "";
    }
    var namespace = handler.getMetadata().getNamespace();
    var secret =
        WebhookSecret.read(
            ref,
            namespace,
            client,
            message -> ProblemException.temporary("SecretNotFound", message));
    return Base64.getEncoder().encodeToString(secret.key());
  }

  /** Admission accepts some label keys that the API server rejects in a selector. */
  private static Optional<Problem> problemOf(KubernetesClientException failure) {
    return failure.getCode() == HttpURLConnection.HTTP_BAD_REQUEST
        ? Optional.of(
            Problem.permanent(
                "SelectorMalformed", ApiServerErrors.of(failure) + "; correct spec.podSelector"))
        : ApiServerErrors.missingPermission(failure);
  }

  private SerfHandlerStatus disable(SerfHandler handler, Problem problem) {
    podWatches().close(ResourceID.fromResource(handler));
    registry.disable(handler);
    return new SerfHandlerStatus(
        handler.getMetadata().getGeneration(),
        null,
        conditions(handler).setNotReady(problem).list());
  }

  private SerfHandlerStatus statusOf(SerfHandler handler, List<PodState> selected) {
    var ready = selected.stream().filter(pod -> pod.receiver().pod().isReady()).toList();
    var counts =
        new SerfHandlerStatus.Pods(
            selected.size(),
            ready.size(),
            (int) ready.stream().filter(PodState::isReachable).count(),
            (int) ready.stream().filter(pod -> pod.lastFailure().isPresent()).count());
    var conditions = conditions(handler);
    problem(selected, ready)
        .ifPresentOrElse(
            conditions::setNotReady,
            () ->
                conditions.setReady(
                    "AgentsReady", "the agents deliver to %d ready pods".formatted(ready.size())));
    return new SerfHandlerStatus(handler.getMetadata().getGeneration(), counts, conditions.list());
  }

  /** The most important reason why events do not reach all ready pods. */
  private static Optional<Problem> problem(List<PodState> selected, List<PodState> ready) {
    if (selected.isEmpty()) {
      return Optional.of(
          Problem.temporary("NoMatchingPods", "no pod in this namespace matches spec.podSelector"));
    }
    var portNotFound =
        describe(
            "PortNotFound",
            selected,
            pod -> pod.obstacle().filter(_ -> pod.receiver().port().isEmpty()));
    if (portNotFound.isEmpty() && ready.isEmpty()) {
      var message = "none of the %d selected pods is ready".formatted(selected.size());
      return Optional.of(Problem.temporary("NoReadyPods", message));
    }
    var verifying = Optional.of("the node's agent is verifying the pod's address");
    return portNotFound
        .or(() -> describe(HANDLER_FAILED, ready, PodState::lastFailure))
        .or(() -> describe("PodsUnreachable", ready, PodState::obstacle))
        .or(() -> describe("Connecting", ready, pod -> verifying.filter(_ -> !pod.isReachable())));
  }

  /** Counts the pods that have a problem, and names the first. */
  private static Optional<Problem> describe(
      String reason, List<PodState> pods, Function<PodState, Optional<String>> problemOf) {
    var affected = pods.stream().filter(pod -> problemOf.apply(pod).isPresent()).toList();
    if (affected.isEmpty()) {
      return Optional.empty();
    }
    var first = affected.getFirst();
    var example = first.receiver().pod().name() + ": " + problemOf.apply(first).orElseThrow();
    var message =
        "%d of %d pods are affected, such as %s".formatted(affected.size(), pods.size(), example);
    return Optional.of(Problem.temporary(reason, message));
  }

  private Conditions conditions(SerfHandler handler) {
    return new Conditions(
        previous(handler).conditions(),
        handler.getMetadata().getGeneration(),
        clock.instant().truncatedTo(ChronoUnit.SECONDS));
  }

  private static SerfHandlerStatus previous(SerfHandler handler) {
    return Objects.requireNonNullElse(handler.getStatus(), SerfHandlerStatus.empty());
  }

  @Override
  public List<EventSource<?, SerfHandler>> prepareEventSources(
      EventSourceContext<SerfHandler> context) {
    podWatches = new PodWatches(registry, context);
    return List.of(podWatches);
  }

  private PodWatches podWatches() {
    return Objects.requireNonNull(podWatches, "event sources are prepared before anything else");
  }
}
