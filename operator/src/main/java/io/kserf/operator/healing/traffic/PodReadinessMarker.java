package io.kserf.operator.healing.traffic;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.operator.healing.steps.PodRequests;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.tenants.TenantLimits;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the {@code Ready} condition of a node's pods for {@link PodReadiness}, as Kubernetes
 * itself does once it considers the node dead. The kubelet of a live node corrects the condition
 * within ten seconds. Thread-safe.
 */
public final class PodReadinessMarker {
  private static final Logger LOG = LoggerFactory.getLogger(PodReadinessMarker.class);
  private static final Duration SLOW_POD = Duration.ofMillis(500);
  private static final int CONCURRENT_NAMESPACES = 16;
  private static final Duration READ_LIFETIME = Duration.ofMillis(500);

  private final PodRequests podRequests = new PodRequests();
  private final Map<String, CompletableFuture<NamespaceServices>> recentReads =
      new ConcurrentHashMap<>();
  private final KubernetesClient client;
  private final Predicate<String> isControlPlane;
  private final Clock clock;

  /**
   * @param isControlPlane whether the node of this name may run the leading controller-manager
   */
  public PodReadinessMarker(
      KubernetesClient client, Predicate<String> isControlPlane, Clock clock) {
    this.client = client;
    this.isControlPlane = isControlPlane;
    this.clock = clock;
  }

  private record NamespaceServices(
      String namespace, Optional<List<Service>> services, Optional<List<EndpointSlice>> slices) {
    /** If the namespace has too many Services to read, any of its pods may be a last endpoint. */
    Stream<String> lastEndpoints(List<Pod> pods, Set<String> lostNodes) {
      if (services.isPresent() && slices.isPresent()) {
        return LastEndpoints.of(services.get(), slices.get(), lostNodes).stream();
      }
      LOG.warn(
          "namespace {} has more than {} Services or endpoints, so its pods are not marked early",
          namespace,
          TenantLimits.ENDPOINTS);
      return pods.stream()
          .map(Pod::getMetadata)
          .filter(pod -> pod.getNamespace().equals(namespace))
          .map(ObjectMeta::getUid);
    }
  }

  /** Does what {@link PodReadiness.Writer} describes, and blocks meanwhile. */
  public List<String> write(String node, PodReadiness.Scope scope, Set<String> lostNodes) {
    try {
      var pods = PodRequests.podsOn(node, PodRequests.pods(client).fromCache());
      boolean keepsLast =
          scope == PodReadiness.Scope.SPARE || scope == PodReadiness.Scope.STILL_SPARE;
      var changes =
          PodChanges.of(pods, scope, keepsLast ? lastEndpoints(pods, lostNodes) : Set.of());
      // The pod's kubelet or another operator may have written a pod, but not its endpoints.
      var unchanged =
          pods.stream()
              .filter(pod -> !changes.toRelease().contains(pod) && !changes.toMark().contains(pod))
              .toList();
      var alreadyReady =
          unchanged.stream()
              .filter(pod -> scope == PodReadiness.Scope.NONE && PodChanges.isReady(pod));
      var alreadyMarked =
          unchanged.stream()
              .filter(pod -> scope != PodReadiness.Scope.NONE && PodChanges.isMarked(pod));
      boolean withEndpoints =
          isControlPlane.test(node) || lostNodes.stream().anyMatch(isControlPlane);
      return Stream.concat(
              write(changes.toRelease(), alreadyReady.toList(), null, withEndpoints).stream(),
              write(
                  changes.toMark(),
                  alreadyMarked.toList(),
                  PodChanges.reasonOf(scope),
                  withEndpoints)
                  .stream())
          .toList();
    } catch (RuntimeException e) {
      return List.of(ApiServerErrors.of(e));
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
          .filter(PodChanges::isReady)
          .isPresent()) {
        throw new KubernetesClientException("the pod has changed since it was read");
      }
    }
  }

  private Set<String> lastEndpoints(List<Pod> pods, Set<String> lostNodes) {
    return pods.stream()
        .filter(PodChanges::isInterchangeable)
        .map(pod -> pod.getMetadata().getNamespace())
        .distinct()
        .gather(Gatherers.mapConcurrent(CONCURRENT_NAMESPACES, this::servicesIn))
        .flatMap(found -> found.lastEndpoints(pods, lostNodes))
        .collect(Collectors.toSet());
  }

  /** Nodes that are lost together share one read, because a namespace may have many endpoints. */
  private NamespaceServices servicesIn(String namespace) {
    var expiry = CompletableFuture.delayedExecutor(READ_LIFETIME.toMillis(), TimeUnit.MILLISECONDS);
    return recentReads
        .computeIfAbsent(
            namespace,
            _ ->
                CompletableFuture.supplyAsync(() -> read(namespace), Thread::startVirtualThread)
                    .whenComplete((_, _) -> expiry.execute(() -> recentReads.remove(namespace))))
        .join();
  }

  private NamespaceServices read(String namespace) {
    return new NamespaceServices(
        namespace,
        EndpointReadiness.list(EndpointReadiness.services(namespace, client)),
        EndpointReadiness.list(EndpointReadiness.slices(namespace, client)));
  }

  /** Removes the pods from the queue. */
  private void writeEndpoints(Queue<Pod> written, boolean ready) {
    new EndpointReadiness(client)
        .set(Stream.generate(written::poll).takeWhile(Objects::nonNull).toList(), ready);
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
    condition.put("type", PodChanges.READY);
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
