package io.kserf.operator.handler.reload;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.handler.Reload;
import io.kserf.api.v1alpha1.handler.ReloadStatus;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.handler.SerfHandlerStatus;
import io.kserf.operator.cluster.privileged.PrivilegedPods;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Instants;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.NodeWatch;
import io.kserf.operator.kubernetes.watches.SelectedPods;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.ReloadRpc.Outcome;
import io.kserf.rpc.protocol.ReloadRpc.Result;
import io.kserf.rpc.protocol.RpcRequest;
import io.netty.util.NetUtil;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link ReloadRollout} of one generation of a SerfHandler, and does its I/O. Not
 * thread-safe.
 */
public final class HandlerReloads implements AutoCloseable {
  /** A kubelet refreshes a pod's volumes at once if any annotation of the pod changes. */
  private static final String REFRESH_ANNOTATION = "kserf.io/refresh-time";

  /** Further pods are annotated in the next pass, so that the first pods are told on time. */
  private static final int WRITES_PER_PASS = 64;

  private static final int CONCURRENT_WRITES = 8;
  private static final Duration RESYNC = Duration.ofSeconds(10);

  private final SerfHandler handler;
  private final ResourceID id;
  private final String namespace;
  private final Reload spec;
  private final String recordAnnotation;
  private final Runnable changed;
  private final Shared shared;
  private final SelectedPods<ReloadablePod> pods;
  private final ConfigMapChanges configMaps;
  private final FileVersions versions;
  private final ReloadRollout rollout;

  /** The last attempt to store each pod's record, by the pod's UID. */
  private final Map<String, Stored> stored = new HashMap<>();

  private final Map<String, ReloaderConnection> connectionsByHost = new HashMap<>();
  private Set<ReloaderConnections.Endpoint> endpoints = Set.of();
  private @Nullable ReloadSettings settings;
  private @Nullable Instant settingsReadAt;
  private Optional<Problem> writeProblem = Optional.empty();

  /** What the reloads of all SerfHandlers share. */
  public record Shared(
      PrivilegedPods privilegedPods,
      ReloaderConnections connections,
      NodeWatch nodes,
      KubernetesClient client,
      InstantSource clock) {}

  private record Stored(ReloadRecord record, Instant time) {}

  private record Annotation(ReloadablePod pod, String key, String value) {}

  /**
   * @param podQuota shared by the SerfHandlers of the namespace
   * @param changed requests a call of {@link #advance}; must not block
   */
  public HandlerReloads(
      SerfHandler handler, Reload spec, Semaphore podQuota, Runnable changed, Shared shared) {
    this.handler = handler;
    this.spec = spec;
    this.changed = changed;
    this.shared = shared;
    id = ResourceID.fromResource(handler);
    namespace = handler.getMetadata().getNamespace();
    recordAnnotation = ReloadRecord.annotationOf(id.getName());
    var client = shared.client();
    var inherited = Optional.ofNullable(handler.getStatus()).map(SerfHandlerStatus::reload);
    pods =
        new SelectedPods<>(
            handler,
            ReloadablePod.fields(recordAnnotation),
            pod -> ReloadablePod.of(pod, spec, recordAnnotation),
            podQuota,
            changed,
            client);
    configMaps =
        new ConfigMapChanges(
            spec.configMaps(),
            namespace,
            inherited.map(ReloadStatus::configMapVersions).orElse(""),
            changed,
            client,
            shared.clock());
    versions = new FileVersions(source -> source.read(namespace, client), shared.clock());
    rollout = new ReloadRollout(spec, new ReloaderCalls(), shared.clock());
    inherited.map(ReloadStatus::changeTime).map(LatestChange::at).ifPresent(rollout::onChange);
  }

  /**
   * Does what is due. Blocks while it reads and writes objects, but not for the reloads.
   *
   * @throws KubernetesClientException if a read fails
   * @throws ProblemException if the namespace has too many selected pods
   */
  public ReloadProgress advance(SerfCluster cluster) {
    var selected = pods.list();
    String settingsVersion;
    try {
      subscribe(cluster, selected);
      settingsVersion = currentSettings().version();
    } catch (ProblemException e) {
      unsubscribeExcept(Set.of());
      return ReloadProgress.blocked(e.problem());
    }
    var uids = selected.stream().map(ReloadablePod::uid).collect(Collectors.toSet());
    versions.retain(uids);
    stored.keySet().retainAll(uids);

    var problems = new TreeMap<String, Problem>();
    var observations = new ArrayList<ReloadRollout.Observation>();
    for (var pod : selected) {
      observations.add(observe(pod, problems));
    }
    configMaps.poll(rollout::onChange);
    rollout.advance(observations, settingsVersion);
    annotatePods();
    return ReloadProgress.of(
        spec,
        rollout,
        configMaps.versions(),
        problems,
        configMaps.problem().or(() -> writeProblem));
  }

  /** The time until {@link #advance} has more to do, if nothing changes. */
  public Duration nextPassIn() {
    var now = shared.clock().instant();
    boolean isDueSoon = !endpoints.isEmpty() && rollout.nextPass().isBefore(now.plus(RESYNC));
    return isDueSoon ? Duration.between(now, rollout.nextPass()) : RESYNC;
  }

  private void subscribe(SerfCluster cluster, List<ReloadablePod> selected) {
    var tls = shared.privilegedPods().reloaderClient(cluster);
    if (spec.signal() != null && !cluster.getSpec().reloader().signals()) {
      throw ProblemException.permanent(
          "SignalsDisabled",
          "SerfCluster %s does not allow signals: ask its administrator to set spec.reloader.signals"
              .formatted(ResourceNames.pathOf(cluster)));
    }
    var targetsByHost =
        selected.stream()
            .filter(pod -> !pod.mounts().volumes().isEmpty())
            .collect(
                Collectors.groupingBy(
                    ReloadablePod::hostIp,
                    Collectors.mapping(ReloadablePod::target, Collectors.toList())));
    var current = new HashSet<ReloaderConnections.Endpoint>();
    connectionsByHost.clear();
    for (var host : targetsByHost.entrySet()) {
      var endpoint =
          new ReloaderConnections.Endpoint(
              cluster.getMetadata().getUid(),
              NetUtil.toSocketAddressString(host.getKey(), cluster.getSpec().ports().reloader()));
      var subscription = new ReloaderConnection.Subscription(host.getValue(), changed);
      connectionsByHost.put(
          host.getKey(), shared.connections().subscribe(endpoint, tls, id, subscription));
      current.add(endpoint);
    }
    unsubscribeExcept(current);
  }

  private void unsubscribeExcept(Set<ReloaderConnections.Endpoint> kept) {
    for (var endpoint : endpoints) {
      if (!kept.contains(endpoint)) {
        shared.connections().unsubscribe(endpoint, id);
      }
    }
    endpoints = kept;
  }

  private ReloaderConnection connectionTo(ReloadablePod pod) {
    return Objects.requireNonNull(connectionsByHost.get(pod.hostIp()));
  }

  private ReloadSettings currentSettings() {
    var now = shared.clock().instant();
    if (settings == null || !Instants.isWithin(settingsReadAt, RESYNC, now)) {
      settings = new ReloadSettings(handler, spec, shared.client());
      settingsReadAt = now;
    }
    return settings;
  }

  /** Adds the pod's problem, if it has one, to {@code problems}. */
  private ReloadRollout.Observation observe(ReloadablePod pod, Map<String, Problem> problems) {
    pod.mounts().problem().ifPresent(problem -> problems.put(pod.name(), problem));
    Optional<PodFiles> files = Optional.empty();
    if (spec.http() != null && pod.address().isEmpty()) {
      problems.put(
          pod.name(),
          Problem.temporary(
              "PortNotFound",
              "the pod has no IP address, or no TCP port with the name in spec.reload.http.port"));
    } else if (!pod.mounts().volumes().isEmpty()) {
      try {
        var received = connectionTo(pod).snapshotOf(pod.target());
        files = Optional.of(versions.of(pod, received.snapshot(), received.time()));
      } catch (ProblemException e) {
        problems.put(pod.name(), e.problem());
      } catch (KubernetesClientException e) {
        problems.put(pod.name(), ApiServerErrors.missingPermission(e).orElseThrow(() -> e));
      }
    }
    return new ReloadRollout.Observation(
        pod, files, shared.nodes().get(pod.node()).filter(ClusterNode::isReady).isPresent());
  }

  /**
   * Stores the records that have changed, and prompts the kubelets. A record is written again until
   * the watch shows it.
   */
  private void annotatePods() {
    var now = shared.clock().instant();
    var writes = new ArrayList<Annotation>();
    for (var pod : rollout.takeRefreshes(WRITES_PER_PASS)) {
      writes.add(new Annotation(pod, REFRESH_ANNOTATION, now.toString()));
    }
    for (var state : rollout.pods()) {
      var pod = state.pod();
      if (state.record().isEmpty() || state.record().equals(pod.lastReload())) {
        continue;
      }
      var record = state.record().get();
      var last = stored.get(pod.uid());
      if (last == null
          || !last.record().equals(record)
          || !Instants.isWithin(last.time(), RESYNC, now)) {
        stored.put(pod.uid(), new Stored(record, now));
        writes.add(new Annotation(pod, recordAnnotation, record.format()));
      }
    }
    if (!writes.isEmpty()) {
      var problems =
          writes.stream()
              .gather(Gatherers.mapConcurrent(CONCURRENT_WRITES, this::write))
              .flatMap(Optional::stream)
              .toList();
      writeProblem = problems.stream().findFirst();
    }
  }

  private Optional<Problem> write(Annotation annotation) {
    var pod = annotation.pod();
    try {
      StreamingClient.of(shared.client(), Pod.class, Fields.of())
          .inNamespace(namespace)
          .annotate(pod.name(), pod.uid(), annotation.key(), annotation.value());
      return Optional.empty();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return Optional.empty();
      }
      var why =
          ApiServerErrors.missingPermission(e).isPresent()
              ? "set reload.enabled in the Helm release, or apply deploy/reload"
              : ApiServerErrors.of(e);
      return Optional.of(
          Problem.temporary(
              "CannotAnnotatePods",
              "reloads are late and may be repeated, because the operator cannot annotate the pods: "
                  + why));
    }
  }

  @Override
  public void close() {
    pods.close();
    configMaps.close();
    unsubscribeExcept(Set.of());
  }

  private final class ReloaderCalls implements ReloadRollout.Calls {
    @Override
    public Future<Result> reload(ReloadablePod pod, PodFiles files) {
      var request = Objects.requireNonNull(settings).requestFor(pod, files);
      return call(
          pod,
          client ->
              isUnchanged(pod)
                  ? client.reloadPod(request)
                  : Result.tryAgain("the pod has just changed"));
    }

    @Override
    public Future<Result> check(ReloadablePod pod) {
      var request = new RpcRequest.CheckPod(ResourceNames.pathOf(handler), pod.uid(), pod.probe());
      return call(pod, client -> client.checkPod(request));
    }

    /** The pod may have left the selection, or another pod may have its IP address by now. */
    private boolean isUnchanged(ReloadablePod pod) {
      return pods.read(pod.name())
          .filter(now -> now.target().equals(pod.target()) && now.address().equals(pod.address()))
          .isPresent();
    }

    private Future<Result> call(ReloadablePod pod, Function<RpcClient, Result> request) {
      var connection = connectionTo(pod);
      var result = new CompletableFuture<Result>();
      Thread.startVirtualThread(
          () -> {
            try {
              result.complete(request.apply(connection.client()));
            } catch (RpcException e) {
              result.complete(
                  new Result(
                      Outcome.UNKNOWN, "the node's reloader has not answered: " + e.reason()));
            } catch (RuntimeException e) {
              result.complete(
                  Result.tryAgain("the operator's request has failed: " + e.getMessage()));
            }
            changed.run();
          });
      return result;
    }
  }
}
