package io.kserf.operator.handler;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Ignore;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.common.SecretRef;
import io.kserf.api.v1alpha1.handler.Reload;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.handler.SerfHandlerSpec;
import io.kserf.api.v1alpha1.handler.SerfHandlerStatus;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.cluster.privileged.PrivilegedPods;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.handler.reload.HandlerReloads;
import io.kserf.operator.handler.reload.ReloadProgress;
import io.kserf.operator.handler.reload.ReloaderConnections;
import io.kserf.operator.kubernetes.EventRecorder;
import io.kserf.operator.kubernetes.WebhookSecret;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.tenants.TenantReconciler;
import io.kserf.operator.kubernetes.watches.NodeWatch;
import io.kserf.operator.kubernetes.watches.SelectedPods;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Registers each SerfHandler and its pods in the {@link HandlerRegistry}, runs its {@link
 * HandlerReloads}, and reports in its status whether events reach the pods. If the API server does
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

  /** The reasons of conditions that also get a Kubernetes Event. */
  private static final Set<String> WARNINGS =
      Set.of(
          HandlerStatusFactory.HANDLER_FAILED,
          ReloadProgress.FIRST_POD_FAILED,
          ReloadProgress.PODS_FAILED);

  private final HandlerReloads.Shared forReloads;
  private final HandlerRegistry registry;
  private final NodeWatch nodes;
  private final EventRecorder eventRecorder;
  private final Map<ResourceID, Running> running = new ConcurrentHashMap<>();

  public SerfHandlerReconciler(
      AgentEventSource agents,
      NodeWatch nodes,
      PrivilegedPods privilegedPods,
      Environment environment) {
    super(new Kind<>(SerfHandler.class, SerfHandler::new, TenantLimits.HANDLERS), environment);
    this.nodes = nodes;
    forReloads =
        new HandlerReloads.Shared(
            privilegedPods, new ReloaderConnections(clock), nodes, client, clock);
    eventRecorder = new EventRecorder(environment.settings().instance());
    registry = new HandlerRegistry(this, agents, environment.leadership(), clock);
  }

  public HandlerRegistry registry() {
    return registry;
  }

  @Override
  protected Duration advance(SerfHandler handler) {
    var status = new HandlerStatusFactory(handler, clock.instant());
    var nextReloadPass = RESYNC;
    try {
      var cluster =
          clusters.requireWithAgents(
              handler,
              handler.getSpec().clusterRef(),
              "deliver events: set spec.clusterRef to another SerfCluster");
      var signingKey = signingKey(handler, client);
      var current = run(handler);
      if (current.receivers() == null) {
        registry.disable(handler);
      } else {
        status.addReceivers(
            registry.put(handler, signingKey, withoutMarks(current.receivers().list())));
      }
      if (current.reloads() != null) {
        status.addReloads(current.reloads().advance(cluster));
        nextReloadPass = current.reloads().nextPassIn();
      }
    } catch (ProblemException e) {
      return disable(handler, e.problem());
    } catch (KubernetesClientException e) {
      return disable(handler, problemOf(e).orElseThrow(() -> e));
    }
    var updated = status.build();
    writeStatus(handler, updated);
    recordNewProblems(handler, updated);
    boolean isReady = updated.condition(Conditions.READY).orElseThrow().isTrue();
    return Collections.min(List.of(nextReloadPass, isReady ? RESYNC : RESYNC_WHEN_NOT_READY));
  }

  /** A marked pod whose Node was deleted stays not ready. */
  private List<SelectedPod> withoutMarks(List<SelectedPod> pods) {
    return pods.stream()
        .map(pod -> nodes.get(pod.node()).map(pod::withoutMark).orElse(pod))
        .toList();
  }

  private void recordNewProblems(SerfHandler handler, SerfHandlerStatus updated) {
    var reported =
        HandlerStatusFactory.statusOf(handler).conditions().stream()
            .map(Condition::reason)
            .collect(Collectors.toCollection(HashSet::new));
    for (var condition : updated.conditions()) {
      if (WARNINGS.contains(condition.reason()) && reported.add(condition.reason())) {
        eventRecorder.record(handler, condition.reason(), true, condition.message(), client);
      }
    }
  }

  /** The key in base64, or an empty string if requests are not signed. */
  private static String signingKey(SerfHandler handler, KubernetesClient client) {
    var http = handler.getSpec().http();
    if (http == null || !(http.signingSecretRef() instanceof SecretRef ref)) {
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
        .filter(pod -> SelectedPod.of(pod, receiver.handler().http()).hasSameAddressAs(known))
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
            .filter(
                other ->
                    ResourceID.fromResource(other.handler).getNamespace().equals(id.getNamespace()))
            .map(other -> other.podQuota)
            .findAny()
            .orElseGet(() -> new Semaphore(TenantLimits.SELECTED_PODS));
    Runnable changed = () -> trigger(id);
    var receivers =
        handler.getSpec().http() instanceof SerfHandlerSpec.Http http
            ? new SelectedPods<>(
                handler,
                SelectedPod.FIELDS,
                pod -> Optional.of(SelectedPod.of(pod, http)).filter(it -> !it.isEnding()),
                podQuota,
                changed,
                client)
            : null;
    var reloads =
        handler.getSpec().reload() instanceof Reload reload
            ? new HandlerReloads(handler, reload, podQuota, changed, forReloads)
            : null;
    var started = new Running(handler, podQuota, receivers, reloads);
    running.put(id, started);
    return started;
  }

  private void close(SerfHandler handler) {
    if (running.remove(ResourceID.fromResource(handler)) instanceof Running known) {
      known.close();
    }
  }

  /** The state for one spec of a SerfHandler. A part is null if the spec does not use it. */
  private record Running(
      SerfHandler handler,
      Semaphore podQuota,
      @Nullable SelectedPods<SelectedPod> receivers,
      @Nullable HandlerReloads reloads) {
    void close() {
      if (receivers != null) {
        receivers.close();
      }
      if (reloads != null) {
        reloads.close();
      }
    }
  }
}
