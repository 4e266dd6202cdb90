package io.kserf.operator.healing.policy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.healing.actions.traffic.PodChanges;
import io.kserf.healing.actions.traffic.PodChanges.Namespace;
import io.kserf.healing.actions.traffic.PodReadiness;
import io.kserf.healing.permission.PodConsent;
import io.kserf.healing.permission.Pods;
import io.kserf.operator.common.resources.PodMarks;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.healing.steps.PodRequests;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@code Ready} condition of a node's pods for {@link PodReadiness}, as Kubernetes
 * itself does once it considers the node dead. The kubelet of a live node corrects the condition
 * within ten seconds. Thread-safe.
 */
public final class PodReadinessMarker {

  private static final Duration SLOW_POD = Duration.ofMillis(500);
  private static final int CONCURRENT_NAMESPACES = 16;
  private static final Duration READ_LIFETIME = Duration.ofMillis(500);
  private static final Fields DAEMON_SET_FIELDS = Fields.of().and(PodConsent.DAEMON_SET_FIELDS);

  private final PodRequests podRequests = new PodRequests();
  private final Map<String, CompletableFuture<Optional<Namespace>>> recentReads =
      new ConcurrentHashMap<>();
  private final KubernetesClient client;
  private final Predicate<String> isControlPlane;
  private final EndpointReadiness endpoints;
  private final Clock clock;

  /**
   * @param isControlPlane whether the node of this name may run the leading controller-manager
   * @param onEndpointFailure gets a line for the log if an EndpointSlice cannot be written
   */
  public PodReadinessMarker(
      KubernetesClient client,
      Predicate<String> isControlPlane,
      Consumer<String> onEndpointFailure,
      Clock clock) {
    endpoints = new EndpointReadiness(client, onEndpointFailure);
    this.client = client;
    this.isControlPlane = isControlPlane;
    this.clock = clock;
  }

  /** Does what {@link PodReadiness.Writer} describes, and blocks meanwhile. */
  public PodReadiness.Result write(String node, PodReadiness.Scope scope, Set<String> lostNodes) {
    try {
      var pods = PodRequests.podsOn(node, PodRequests.podsWithConsent(client).fromCache());
      var changes =
          PodChanges.of(
              pods,
              scope,
              scope == PodReadiness.Scope.NONE ? Map.of() : namespacesOf(pods),
              lostNodes);
      // The pod's kubelet or another operator may have written a pod, but not its endpoints.
      var unchanged =
          pods.stream()
              .filter(pod -> !changes.toRelease().contains(pod) && !changes.toMark().contains(pod))
              .toList();
      var alreadyReady =
          unchanged.stream().filter(pod -> scope == PodReadiness.Scope.NONE && Pods.isReady(pod));
      var alreadyMarked =
          unchanged.stream()
              .filter(pod -> scope != PodReadiness.Scope.NONE && PodMarks.isMarked(pod));
      boolean withEndpoints =
          isControlPlane.test(node) || lostNodes.stream().anyMatch(isControlPlane);
      var problems =
          new ArrayList<>(write(changes.toRelease(), alreadyReady.toList(), null, withEndpoints));
      problems.addAll(
          write(
              changes.toMark(), alreadyMarked.toList(), PodChanges.reasonOf(scope), withEndpoints));
      return new PodReadiness.Result(problems, changes);
    } catch (RuntimeException e) {
      return PodReadiness.Result.of(List.of(ApiServerErrors.of(e)));
    }
  }

  /**
   * @param reason of the mark; null to make the pods ready
   * @param withEndpoints whether the leading controller-manager may have been lost
   */
  private List<String> write(
      List<Pod> pods, List<Pod> alreadyWritten, @Nullable String reason, boolean withEndpoints) {
    boolean ready = reason == null;
    var written = new ConcurrentLinkedQueue<>(alreadyWritten);
    var problems =
        CompletableFuture.supplyAsync(
            () ->
                podRequests.forEach(
                    pods,
                    pod -> {
                      send(pod, reason);
                      written.add(pod);
                    }),
            Thread::startVirtualThread);
    if (withEndpoints) {
      // A webhook that hangs for one pod must not delay the endpoints of the others.
      problems
          .copy()
          .completeOnTimeout(List.of(), SLOW_POD.toMillis(), TimeUnit.MILLISECONDS)
          .join();
      writeEndpoints(written, ready);
      problems.join();
      writeEndpoints(written, ready);
    }
    return problems.join();
  }

  /**
   * A conflict makes a release obsolete. A mark has to be decided again, unless another policy or a
   * repeated request has written it.
   */
  private void send(Pod pod, @Nullable String reason) {
    try {
      PodRequests.patchStatus(pod, patch(pod, reason), client);
    } catch (KubernetesClientException e) {
      if (reason == null || e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
      var pods = PodRequests.pods(client).inNamespace(pod.getMetadata().getNamespace());
      if (UrgentRequests.send(() -> pods.get(ResourceNames.nameOf(pod)))
          .filter(Pods::isReady)
          .isPresent()) {
        throw new KubernetesClientException("the pod has changed since it was read");
      }
    }
  }

  private Map<String, Namespace> namespacesOf(List<Pod> pods) {
    return pods.stream()
        .filter(PodChanges::isCandidate)
        .map(pod -> pod.getMetadata().getNamespace())
        .distinct()
        .gather(
            Gatherers.mapConcurrent(
                CONCURRENT_NAMESPACES,
                name -> namespace(name).map(found -> Map.entry(name, found))))
        .flatMap(Optional::stream)
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Nodes that are lost together share one read, because a namespace may have many endpoints. */
  private Optional<Namespace> namespace(String namespace) {
    var expiry = CompletableFuture.delayedExecutor(READ_LIFETIME.toMillis(), TimeUnit.MILLISECONDS);
    return recentReads
        .computeIfAbsent(
            namespace,
            _ ->
                CompletableFuture.supplyAsync(() -> read(namespace), Thread::startVirtualThread)
                    .whenComplete((_, _) -> expiry.execute(() -> recentReads.remove(namespace))))
        .join();
  }

  private Optional<Namespace> read(String namespace) {
    var services = EndpointReadiness.list(EndpointReadiness.services(namespace, client));
    var slices = EndpointReadiness.list(EndpointReadiness.slices(namespace, client));
    var daemonSets =
        EndpointReadiness.list(
            StreamingClient.of(client, DaemonSet.class, DAEMON_SET_FIELDS).inNamespace(namespace));
    if (services.isEmpty() || slices.isEmpty() || daemonSets.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new Namespace(services.get(), slices.get(), daemonSets.get()));
  }

  /** Removes the pods from the queue. */
  private void writeEndpoints(Queue<Pod> written, boolean ready) {
    endpoints.set(Stream.generate(written::poll).takeWhile(Objects::nonNull).toList(), ready);
  }

  private String patch(Pod pod, @Nullable String reason) {
    boolean ready = reason == null;
    var patch = JsonNodeFactory.instance.objectNode();
    // A webhook may hold the request until the kubelet is back. Its status must then be kept.
    patch
        .putObject("metadata")
        .put("uid", pod.getMetadata().getUid())
        .put("resourceVersion", pod.getMetadata().getResourceVersion());
    var condition = patch.putObject("status").putArray("conditions").addObject();
    condition.put("type", Pods.READY);
    condition.put("status", ready ? "True" : "False");
    condition.put("lastTransitionTime", clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
    if (ready) {
      condition.putNull("reason");
      condition.putNull("message");
    } else {
      condition.put("reason", reason);
      condition.put(
          "message", "the node is unreachable: neither its agent nor its machine answers");
    }
    return patch.toString();
  }
}
