package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.binaries.Repository;
import io.kserf.e2e.Loss.Kind;
import io.kserf.e2e.RequestLog.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/** Runs all {@link Shape}s in a new namespace for one outage, and observes what they lose. */
final class RunningShapes implements AutoCloseable {
  private static final String FAILING = FaultsBenchmark.NODES.failing();
  private static final List<Shape> ALL = List.of(Shape.values());
  private static final List<Shape> WITH_CLIENT =
      List.of(
          Shape.MEMORY,
          Shape.EMPTY_DIR,
          Shape.SESSION,
          Shape.OVERLAP,
          Shape.STATEFUL_SET,
          Shape.NOT_EVICTABLE);
  private static final List<Shape> SINGLETONS =
      List.of(Shape.SINGLETON, Shape.STATEFUL_SET, Shape.JOB, Shape.CRON_JOB);
  private static final List<Shape> ROLLOUTS =
      List.of(Shape.ROLLOUT, Shape.DAEMON_ROLLOUT, Shape.SERVED_ROLLOUT);

  private static final String PURGE =
      """
      apiVersion: kserf.io/v1alpha1
      kind: SerfEvent
      metadata: {name: %1$s}
      spec: {clusterRef: {namespace: kserf-system, name: fleet}, name: purge, payload: %1$s}
      """;

  private final Fleet fleet;
  private final String namespace = "shapes-" + Instant.now().getEpochSecond();
  private final SharedIndexInformer<Pod> informer;
  private final HttpClients clients;
  private final Map<Shape, RequestLog> logs = new EnumMap<>(Shape.class);

  /** Each pod as it was when it became ready, by UID. Other pods have nothing to lose. */
  private final Map<String, Pod> onceReady = new ConcurrentHashMap<>();

  private List<String> originalUids = List.of();

  RunningShapes(Fleet fleet) {
    this.fleet = fleet;
    clients = new HttpClients(fleet, namespace);
    kubectl("create", "namespace", namespace);
    informer = fleet.api.pods().inNamespace(namespace).inform(new ReadinessRecorder());
  }

  /** Runs the stages that shapes.yaml describes, and fails unless every shape is in place. */
  void start() {
    var otherNodes = "--selector=kubernetes.io/hostname!=" + FAILING;
    kubectl("cordon", otherNodes);
    kubectl("wait", "--for=create", "serviceaccount/default");
    var file = Repository.path("testing/e2e/shapes.yaml").toString();
    var objects =
        fleet.api.resourceList(kubectl("apply", "--server-side", "-f", file, "-o", "json")).items();
    // The CronJob catches up on a missed run at once, instead of waiting for the next minute.
    var missedRun = "status: {lastScheduleTime: '%s'}".formatted(Instant.now().minusSeconds(61));
    kubectl("patch", "cronjob/cron-job", "--subresource=status", "--type=merge", "-p", missedRun);
    awaitEach(ALL, "is ready on " + FAILING, this::isOnFailingNode);
    for (var shape : WITH_CLIENT) {
      logs.put(shape, clients.start(shape.toString()));
    }
    awaitEach(WITH_CLIENT, "answers", shape -> !answered(shape).isEmpty());

    kubectl("uncordon", otherNodes);
    kubectl("cordon", FAILING);
    applyPatches(objects, "scale");
    awaitEach(ALL, "has all its pods", shape -> ready(shape).size() == shape.readyPods);
    applyPatches(objects, "release");
    awaitEach(
        ROLLOUTS,
        "runs its bad release",
        shape -> pods(shape).filter(RunningShapes::isRunning).count() > shape.readyPods);
    kubectl("uncordon", FAILING);

    kubectl(
        "wait", "--for=jsonpath={.status.pods.reachable}=2", "--timeout=2m", "serfhandler/cache");
    purge("before");
    awaitThat("the caches receive events").until(() -> cachesWithout("before").isEmpty());
    originalUids = informer.getStore().list().stream().map(RunningShapes::uid).toList();
    assertThat(ALL).allMatch(this::isOnFailingNode, "is ready on " + FAILING);
    assertThat(lossesOfPods()).as("losses before the outage").isEmpty();
    assertThat(lossesOfClients()).as("losses before the outage").isEmpty();
  }

  private void applyPatches(List<HasMetadata> objects, String annotation) {
    for (var object : objects) {
      var patch = object.getMetadata().getAnnotations().get(annotation);
      if (patch != null) {
        kubectl(
            "patch", object.getKind(), object.getMetadata().getName(), "--type=merge", "-p", patch);
      }
    }
  }

  private void purge(String name) {
    fleet.api.resource(PURGE.formatted(name)).inNamespace(namespace).create();
  }

  /** Sends a purge, and returns whether the cache on the failing node was marked not ready then. */
  boolean purgeDuringOutage(String name) {
    boolean isMarked = !isOnFailingNode(Shape.CACHE);
    purge(name);
    return isMarked;
  }

  boolean hasReplacement(Shape shape) {
    return pods(shape).anyMatch(this::isNew);
  }

  /** Call this as the outage ends: until then, nothing can have stopped the original pods. */
  List<Loss> doubledSingletons() {
    return onceReady.values().stream()
        .filter(pod -> isNew(pod) && SINGLETONS.contains(shape(pod)))
        .map(pod -> new Loss(shape(pod), Kind.SPLIT_WRITES, "it ran twice"))
        .toList();
  }

  /** Waits until the kubelet has caught up, surplus pods are gone, and all clients are served. */
  void awaitRecovery() {
    awaitEach(
        ALL,
        "has settled",
        shape -> ready(shape).size() <= shape.readyPods && pods(shape).allMatch(this::hasSettled));
    awaitEach(WITH_CLIENT, "answers again", shape -> logs.get(shape).isSteady());
  }

  private boolean hasSettled(Pod pod) {
    boolean isStillMarked =
        onceReady.containsKey(uid(pod)) && isRunning(pod) && !Readiness.isPodReady(pod);
    return !pod.isMarkedForDeletion() && !isStillMarked;
  }

  List<Loss> lossesOfPods() {
    var losses = new ArrayList<Loss>();
    for (var pod : onceReady.values()) {
      var now = informer.getStore().get(pod);
      if (now == null || !uid(now).equals(uid(pod)) || now.isMarkedForDeletion()) {
        losses.add(new Loss(shape(pod), Kind.DELETED_PODS, describe(pod)));
        continue;
      }
      for (int i = 0;
          i < now.getStatus().getContainerStatuses().getFirst().getRestartCount();
          i++) {
        losses.add(new Loss(shape(pod), Kind.RESTARTS, describe(pod)));
      }
    }
    for (var job : fleet.api.batch().v1().jobs().inNamespace(namespace).list().getItems()) {
      if (job.getStatus().getConditions().stream()
          .anyMatch(it -> List.of("Failed", "FailureTarget").contains(it.getType()))) {
        var shape = Shape.of(job.getSpec().getTemplate().getMetadata());
        losses.add(new Loss(shape, Kind.FAILED_JOBS, "the Job failed"));
      }
    }
    return losses;
  }

  List<Loss> lossesOfClients() {
    var losses = new ArrayList<Loss>();
    for (var shape : WITH_CLIENT) {
      var answered = answered(shape);
      if (answered.stream().map(Request::timeline).distinct().count() > 1) {
        losses.add(Loss.session(shape));
      }
      if (Loss.podsAnsweredInTurn(answered)) {
        losses.add(new Loss(shape, Kind.SPLIT_WRITES, "two pods answered in turn"));
      }
    }
    return losses;
  }

  /** Waits until the operator has finished delivering a purge, and returns who has missed it. */
  List<Loss> missed(String purge) {
    var event = fleet.api.resources(SerfEvent.class).inNamespace(namespace).withName(purge);
    awaitThat("the purge has ended")
        .until(
            () -> event.require().getStatus().phase(), phase -> phase != null && phase.isFinal());
    return cachesWithout(purge).stream()
        .filter(pod -> !isNew(pod))
        .map(pod -> new Loss(Shape.CACHE, Kind.MISSED_EVENTS, describe(pod)))
        .toList();
  }

  private List<Pod> cachesWithout(String purge) {
    return ready(Shape.CACHE).stream()
        .filter(pod -> !fleet.api.pods().resource(pod).getLog().contains("io.kserf.user " + purge))
        .toList();
  }

  private List<Request> answered(Shape shape) {
    return logs.get(shape).read(Instant.EPOCH, Instant.now()).stream()
        .filter(Request::succeeded)
        .toList();
  }

  private String describe(Pod pod) {
    if (isNew(pod)) {
      return "replacement that had been ready";
    }
    var owners = pod.getMetadata().getOwnerReferences();
    return "%s pod on %s node"
        .formatted(
            owners.isEmpty() ? "bare" : owners.getFirst().getKind(),
            FAILING.equals(pod.getSpec().getNodeName()) ? "the failing" : "another");
  }

  private boolean isOnFailingNode(Shape shape) {
    return ready(shape).stream().filter(pod -> FAILING.equals(pod.getSpec().getNodeName())).count()
        == shape.podsOnFailingNode();
  }

  private Stream<Pod> pods(Shape shape) {
    return informer.getStore().list().stream().filter(pod -> shape(pod) == shape);
  }

  private List<Pod> ready(Shape shape) {
    return pods(shape).filter(Readiness::isPodReady).toList();
  }

  private boolean isNew(Pod pod) {
    return !originalUids.contains(uid(pod));
  }

  private static boolean isRunning(Pod pod) {
    return "Running".equals(pod.getStatus().getPhase());
  }

  private static Shape shape(Pod pod) {
    return Shape.of(pod.getMetadata());
  }

  private static String uid(Pod pod) {
    return pod.getMetadata().getUid();
  }

  private static void awaitEach(List<Shape> shapes, String what, Predicate<Shape> condition) {
    awaitThat("each shape " + what)
        .untilAsserted(() -> assertThat(shapes).allMatch(condition, what));
  }

  static ConditionFactory awaitThat(String what) {
    return await(what)
        .atMost(Duration.ofMinutes(3))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500));
  }

  private String kubectl(String... words) {
    return fleet.kubectl.run(
        Stream.concat(Stream.of("--namespace=" + namespace), Stream.of(words)).toList());
  }

  @Override
  public void close() {
    clients.close();
    try (informer) {
      // The namespace controller would start to delete the pods only after several seconds.
      kubectl("delete", "namespace", namespace, "--wait=false");
      fleet.api.pods().inNamespace(namespace).delete();
      awaitThat("all pods are gone").until(() -> informer.getStore().list().isEmpty());
    }
  }

  private final class ReadinessRecorder implements ResourceEventHandler<Pod> {
    @Override
    public void onAdd(Pod pod) {
      if (Readiness.isPodReady(pod) && !pod.isMarkedForDeletion()) {
        onceReady.putIfAbsent(uid(pod), pod);
      }
    }

    @Override
    public void onUpdate(Pod before, Pod pod) {
      onAdd(pod);
    }

    @Override
    public void onDelete(Pod pod, boolean isFinalStateUnknown) {}
  }
}
