package io.kserf.operator.handler;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Ignore;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.common.SecretRef;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.handler.SerfHandlerStatus;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.common.util.Durations;
import io.kserf.operator.handler.ClusterHandlers.PodState;
import io.kserf.operator.kubernetes.EventRecorder;
import io.kserf.operator.kubernetes.WebhookSecret;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.tenants.TenantReconciler;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.NodeWatch;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import io.kserf.rpc.protocol.HandlerSync;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Registers each SerfHandler and its pods in the {@link HandlerRegistry}, runs its {@link
 * ConfigAnnouncer}, and reports in its status whether events reach the pods. If the API server does
 * not answer, the pods stay registered.
 */
@Ignore
public final class SerfHandlerReconciler extends TenantReconciler<SerfHandler, SerfHandlerStatus> {
  /**
   * Changes of the SerfCluster, the labels of the namespace, the signing Secret and the Nodes
   * trigger no reconciliation.
   */
  private static final Duration RESYNC = Duration.ofSeconds(10);

  private static final Duration RESYNC_WHEN_NOT_READY = Duration.ofSeconds(3);

  /** Each attempt lists the pods again. */
  private static final Duration RESYNC_OVER_LIMIT = Duration.ofMinutes(1);

  /** The name of the event that announces the ConfigMaps. Its payload is their version. */
  private static final String CONFIG_EVENT = "configmap-changed";

  /** How long that event may wait for earlier events of its pod. */
  private static final Duration QUEUE_TIME = Duration.ofSeconds(30);

  /** The only annotation of a pod that the operator's admission policy lets it change. */
  private static final String REFRESH_ANNOTATION = "kserf.io/refresh-time";

  private static final String CANNOT_ANNOTATE = "CannotAnnotatePods";
  private static final int CONCURRENT_REFRESHES = 8;

  private final HandlerRegistry registry;
  private final NodeWatch nodes;
  private final EventRecorder eventRecorder;
  private final Map<ResourceID, Running> running = new ConcurrentHashMap<>();

  public SerfHandlerReconciler(AgentEventSource agents, NodeWatch nodes, Environment environment) {
    super(new Kind<>(SerfHandler.class, SerfHandler::new, TenantLimits.HANDLERS), environment);
    this.nodes = nodes;
    eventRecorder = new EventRecorder(environment.settings().instance());
    registry = new HandlerRegistry(this, agents, environment.leadership(), clock);
  }

  public HandlerRegistry registry() {
    return registry;
  }

  @Override
  protected Duration advance(SerfHandler handler) {
    var status = new HandlerStatusFactory(handler, clock.instant());
    List<PodState> pods;
    Duration nextAnnouncement;
    try {
      clusters.requireWithAgents(
          handler,
          handler.getSpec().clusterRef(),
          "deliver events: set spec.clusterRef to another SerfCluster");
      var signingKey = signingKey(handler, client);
      var current = run(handler);
      pods = registry.put(handler, signingKey, withoutMarks(current.watches.pods()));
      nextAnnouncement =
          handler.getSpec().configMaps().isEmpty() ? RESYNC : current.announce(pods, status);
    } catch (ProblemException e) {
      return disable(handler, e.problem());
    } catch (KubernetesClientException e) {
      return disable(handler, problemOf(e).orElseThrow(() -> e));
    }
    var updated = status.registered(pods);
    writeStatus(handler, updated);
    recordNewProblems(handler, updated);
    boolean isReady = updated.condition(Conditions.READY).orElseThrow().isTrue();
    return Collections.min(List.of(nextAnnouncement, isReady ? RESYNC : RESYNC_WHEN_NOT_READY));
  }

  /** A marked pod whose Node was deleted stays not ready. */
  private List<SelectedPod> withoutMarks(List<SelectedPod> pods) {
    return pods.stream()
        .map(pod -> nodes.get(pod.node()).map(pod::withoutMark).orElse(pod))
        .toList();
  }

  private void recordNewProblems(SerfHandler handler, SerfHandlerStatus updated) {
    var previous = HandlerStatusFactory.statusOf(handler);
    Stream.of(
            updated
                .condition(Conditions.READY)
                .filter(it -> it.reason().equals(HandlerStatusFactory.HANDLER_FAILED)),
            updated.condition(HandlerStatusFactory.REFRESHABLE).filter(it -> !it.isTrue()))
        .flatMap(Optional::stream)
        .filter(
            it ->
                previous
                    .condition(it.type())
                    .filter(before -> before.reason().equals(it.reason()))
                    .isEmpty())
        .forEach(it -> eventRecorder.record(handler, it.reason(), true, it.message(), client));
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

  private Duration disable(SerfHandler handler, Problem problem) {
    close(handler);
    registry.disable(handler);
    writeStatus(handler, new HandlerStatusFactory(handler, clock.instant()).disabled(problem));
    return problem.reason().equals(TenantLimits.EXCEEDED)
        ? RESYNC_OVER_LIMIT
        : RESYNC_WHEN_NOT_READY;
  }

  @Override
  protected SerfHandlerStatus statusOverLimit(SerfHandler handler, Problem problem) {
    return new HandlerStatusFactory(handler, clock.instant()).disabled(problem);
  }

  @Override
  protected void forget(SerfHandler handler) {
    close(handler);
    registry.remove(handler);
  }

  /** The agents keep their endpoints, so that pods get gossiped events while no operator runs. */
  @Override
  protected void onStop() {
    running.values().forEach(state -> close(state.handler));
  }

  /**
   * Reads a pod from the API server, and returns whether it is the same pod at the same address.
   */
  boolean stillHasAddress(Receiver receiver) {
    var known = receiver.pod();
    return StreamingClient.of(client, Pod.class, SelectedPod.FIELDS)
        .inNamespace(known.namespace())
        .get(known.name())
        .filter(pod -> SelectedPod.of(pod, receiver.handler().spec()).hasSameAddressAs(known))
        .isPresent();
  }

  /** Starts the watches of a handler, and starts them again if its spec has changed. */
  private synchronized Running run(SerfHandler handler) {
    var id = ResourceID.fromResource(handler);
    if (running.get(id) instanceof Running known
        && known.handler.getSpec().equals(handler.getSpec())) {
      return known;
    }
    close(handler);
    var podQuota =
        running.values().stream()
            .filter(other -> other.id.getNamespace().equals(id.getNamespace()))
            .map(other -> other.podQuota)
            .findAny()
            .orElseGet(() -> new Semaphore(TenantLimits.SELECTED_PODS));
    var started = new Running(handler, podQuota);
    running.put(id, started);
    return started;
  }

  private void close(SerfHandler handler) {
    if (running.remove(ResourceID.fromResource(handler)) instanceof Running known) {
      known.watches.close();
      known.announcer.close();
    }
  }

  /** The state for one spec of a SerfHandler. */
  private final class Running implements ConfigAnnouncer.Effects {
    final SerfHandler handler;
    final ResourceID id;
    final Semaphore podQuota;
    final HandlerWatches watches;
    final ConfigAnnouncer announcer;
    Optional<Problem> refreshProblem;

    Running(SerfHandler handler, Semaphore podQuota) {
      this.handler = handler;
      this.podQuota = podQuota;
      id = ResourceID.fromResource(handler);
      watches = new HandlerWatches(handler, podQuota, () -> trigger(id), client);
      var inherited =
          Optional.of(HandlerStatusFactory.statusOf(handler))
              .filter(
                  status ->
                      handler.getMetadata().getGeneration().equals(status.observedGeneration()));
      announcer = new ConfigAnnouncer(inherited.map(SerfHandlerStatus::config), this, clock);
      refreshProblem =
          inherited
              .flatMap(status -> status.condition(HandlerStatusFactory.REFRESHABLE))
              .filter(it -> it.reason().equals(CANNOT_ANNOTATE))
              .map(it -> Problem.temporary(it.reason(), it.message()));
    }

    /** Returns the time until the next step. */
    Duration announce(List<PodState> pods, HandlerStatusFactory status) {
      var versions = watches.configMapVersions();
      var version =
          versions.entrySet().stream()
              .map(it -> it.getKey() + "@" + it.getValue())
              .collect(Collectors.joining(","));
      var next = announcer.advance(version, pods);
      var missing =
          handler.getSpec().configMaps().stream()
              .filter(name -> !versions.containsKey(name))
              .toList();
      status.addConfig(announcer.status(pods), pods, missing, refreshProblem);
      return next;
    }

    @Override
    public void refresh(List<SelectedPod> pods) {
      var problems =
          pods.stream()
              .gather(Gatherers.mapConcurrent(CONCURRENT_REFRESHES, this::refresh))
              .toList();
      refreshProblem = problems.stream().flatMap(Optional::stream).findFirst();
    }

    private Optional<Problem> refresh(SelectedPod pod) {
      try {
        StreamingClient.of(client, Pod.class, Fields.of())
            .inNamespace(pod.namespace())
            .annotate(pod.name(), pod.uid(), REFRESH_ANNOTATION, clock.instant().toString());
        return Optional.empty();
      } catch (KubernetesClientException e) {
        var why =
            ApiServerErrors.missingPermission(e).isPresent()
                ? "set configMapRefresh.enabled in the Helm release, or apply deploy/configmap-refresh"
                : ApiServerErrors.of(e);
        return e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
            ? Optional.empty()
            : Optional.of(
                Problem.temporary(
                    CANNOT_ANNOTATE,
                    "changes take minutes instead of seconds, because the operator cannot annotate the pods: "
                        + why));
      }
    }

    @Override
    public Delivery call(List<Receiver> receivers, String version) {
      var message =
          new HandlerSync.Message(
              UUID.randomUUID().toString(),
              false,
              handler.getMetadata().getNamespace(),
              CONFIG_EVENT,
              version.getBytes(StandardCharsets.UTF_8),
              0,
              false);
      var plan = Delivery.Plan.of(receivers.stream().map(Receiver::target).toList(), 0, true);
      var deadline =
          clock
              .instant()
              .plus(QUEUE_TIME)
              .plus(Durations.parse(handler.getSpec().http().timeout()));
      return registry
          .of(handler.getSpec().clusterRef().from(handler))
          .start(message, plan, deadline, () -> trigger(id));
    }
  }
}
