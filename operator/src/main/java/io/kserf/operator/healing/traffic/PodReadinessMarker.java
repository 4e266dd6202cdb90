package io.kserf.operator.healing.traffic;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodReadinessGate;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.operator.apiserver.ApiServerErrors;
import io.kserf.operator.apiserver.UrgentRequests;
import io.kserf.operator.healing.steps.PodRequests;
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
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Writes the {@code Ready} condition of a node's pods for {@link PodReadiness}, as Kubernetes
 * itself does once it considers the node dead. The kubelet of a live node corrects the condition
 * within ten seconds. Thread-safe.
 */
public final class PodReadinessMarker implements PodReadiness.Writer {
  private static final String INTERCHANGEABLE_LABEL = "kserf.io/interchangeable";
  private static final Set<String> INTERCHANGEABLE_OWNERS = Set.of("ReplicaSet", "DaemonSet");

  /** Distinguishes the operator's condition from those of kubelets. */
  public static final String REASON = "SerfMemberFailed";

  private static final String READY = "Ready";
  private static final Duration SLOW_POD = Duration.ofMillis(500);
  private static final int CONCURRENT_NAMESPACES = 16;

  private final PodRequests podRequests = new PodRequests();
  private final Map<String, CompletableFuture<NamespaceServices>> runningReads =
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

  /**
   * The pods whose condition has to be written.
   *
   * @param toMark the pods to mark not ready
   * @param toRelease the pods to make ready again
   */
  public record Changes(List<Pod> toMark, List<Pod> toRelease) {}

  private record NamespaceServices(List<Service> services, List<EndpointSlice> slices) {}

  @Override
  public void write(
      String node, PodReadiness.Scope scope, Set<String> lostNodes, Consumer<List<String>> onDone) {
    Thread.ofVirtual().name("mark-pods").start(() -> onDone.accept(write(node, scope, lostNodes)));
  }

  private List<String> write(String node, PodReadiness.Scope scope, Set<String> lostNodes) {
    try {
      var pods =
          UrgentRequests.send(
                  () ->
                      client
                          .pods()
                          .inAnyNamespace()
                          .withField("spec.nodeName", node)
                          .list(fromCache()))
              .getItems();
      var changes =
          changes(
              pods,
              scope,
              scope == PodReadiness.Scope.SPARE ? lastEndpoints(pods, lostNodes) : Set.of());
      // Another operator may have marked pods, and failed before it wrote their endpoints.
      var alreadyMarked =
          pods.stream()
              .filter(pod -> scope != PodReadiness.Scope.NONE && isMarked(pod))
              .filter(pod -> !changes.toRelease().contains(pod))
              .toList();
      return Stream.concat(
              write(node, changes.toRelease(), List.of(), true).stream(),
              write(node, changes.toMark(), alreadyMarked, false).stream())
          .toList();
    } catch (RuntimeException e) {
      return List.of(ApiServerErrors.of(e));
    }
  }

  /** Writes the pods, and for a control plane node also their endpoints. */
  private List<String> write(String node, List<Pod> pods, List<Pod> alreadyWritten, boolean ready) {
    var written = new ConcurrentLinkedQueue<>(alreadyWritten);
    var problems =
        CompletableFuture.supplyAsync(
            () ->
                podRequests.forEach(
                    pods,
                    pod -> {
                      PodRequests.patchStatus(pod, patch(pod, ready), client);
                      written.add(pod);
                    }),
            Thread::startVirtualThread);
    if (isControlPlane.test(node)) {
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

  private Set<String> lastEndpoints(List<Pod> pods, Set<String> lostNodes) {
    return pods.stream()
        .filter(PodReadinessMarker::isInterchangeable)
        .map(pod -> pod.getMetadata().getNamespace())
        .distinct()
        .gather(Gatherers.mapConcurrent(CONCURRENT_NAMESPACES, this::servicesIn))
        .flatMap(found -> LastEndpoints.of(found.services(), found.slices(), lostNodes).stream())
        .collect(Collectors.toSet());
  }

  /** Nodes that are lost together share one read, because a namespace may have many endpoints. */
  private NamespaceServices servicesIn(String namespace) {
    var read =
        runningReads.computeIfAbsent(
            namespace,
            _ -> CompletableFuture.supplyAsync(() -> read(namespace), Thread::startVirtualThread));
    try {
      return read.join();
    } finally {
      runningReads.remove(namespace, read);
    }
  }

  private NamespaceServices read(String namespace) {
    var services = client.services().inNamespace(namespace);
    var slices = client.resources(EndpointSlice.class).inNamespace(namespace);
    return new NamespaceServices(
        UrgentRequests.send(() -> services.list(fromCache())).getItems(),
        UrgentRequests.send(() -> slices.list(fromCache())).getItems());
  }

  /** Removes the pods from the queue. */
  private void writeEndpoints(Queue<Pod> written, boolean ready) {
    new EndpointReadiness(client)
        .set(Stream.generate(written::poll).takeWhile(Objects::nonNull).toList(), ready);
  }

  /**
   * Lists from the API server's cache, as kubelets and controllers do. The options cannot be
   * shared, because the client writes the selectors of a request into them.
   */
  static ListOptions fromCache() {
    return new ListOptionsBuilder().withResourceVersion("0").build();
  }

  /**
   * Returns what a scope means for the pods of one node. {@code NONE} releases all marked pods, and
   * {@code SPARE} releases the interchangeable pods that have become last endpoints. Pure.
   *
   * @param lastEndpoints the UIDs of the {@link LastEndpoints}; only {@code SPARE} uses them
   */
  public static Changes changes(
      List<Pod> pods, PodReadiness.Scope scope, Set<String> lastEndpoints) {
    Predicate<Pod> isLast = pod -> lastEndpoints.contains(pod.getMetadata().getUid());
    var ready = pods.stream().filter(pod -> isTrue(pod, READY)).toList();
    var marked = pods.stream().filter(pod -> isMarked(pod) && mayBeReady(pod)).toList();
    return switch (scope) {
      case NONE -> new Changes(List.of(), marked);
      case SPARE ->
          new Changes(
              ready.stream().filter(pod -> isInterchangeable(pod) && !isLast.test(pod)).toList(),
              marked.stream().filter(pod -> isInterchangeable(pod) && isLast.test(pod)).toList());
      case ALL -> new Changes(ready, List.of());
    };
  }

  private static boolean isInterchangeable(Pod pod) {
    var label = pod.getMetadata().getLabels().get(INTERCHANGEABLE_LABEL);
    return label != null
        ? label.equals("true")
        : pod.getMetadata().getOwnerReferences().stream()
            .anyMatch(owner -> INTERCHANGEABLE_OWNERS.contains(owner.getKind()));
  }

  private static boolean isMarked(Pod pod) {
    return condition(pod, READY).filter(ready -> REASON.equals(ready.getReason())).isPresent();
  }

  /** Applies the kubelet's rule: the containers and all readiness gates must be ready. */
  private static boolean mayBeReady(Pod pod) {
    return Stream.concat(
            Stream.of("ContainersReady"),
            pod.getSpec().getReadinessGates().stream().map(PodReadinessGate::getConditionType))
        .allMatch(type -> isTrue(pod, type));
  }

  private static boolean isTrue(Pod pod, String type) {
    return condition(pod, type)
        .filter(condition -> "True".equals(condition.getStatus()))
        .isPresent();
  }

  private static Optional<PodCondition> condition(Pod pod, String type) {
    return pod.getStatus().getConditions().stream()
        .filter(condition -> type.equals(condition.getType()))
        .findFirst();
  }

  private String patch(Pod pod, boolean ready) {
    var patch = JsonNodeFactory.instance.objectNode();
    var metadata = patch.putObject("metadata").put("uid", pod.getMetadata().getUid());
    if (ready) {
      // Fails if the kubelet has written since the pod was read.
      metadata.put("resourceVersion", pod.getMetadata().getResourceVersion());
    }
    var condition = patch.putObject("status").putArray("conditions").addObject();
    condition.put("type", READY);
    condition.put("status", ready ? "True" : "False");
    condition.put("lastTransitionTime", clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
    if (ready) {
      condition.putNull("reason");
      condition.putNull("message");
    } else {
      condition.put("reason", REASON);
      condition.put(
          "message", "the node is unreachable: neither its agent nor its machine answers");
    }
    return patch.toString();
  }
}
