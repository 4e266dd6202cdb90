package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.health.Status;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.DiffableMap;
import io.kserf.operator.kubernetes.PerClusterEventSource;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import io.kserf.operator.kubernetes.watches.WatchCache;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Watches the agent pods of each SerfCluster in its namespace, and its other objects by name. A
 * watch by label in all namespaces would let any tenant fill the operator's memory. Thread-safe.
 */
public final class ClusterWatches extends PerClusterEventSource<ClusterWatches.OfCluster> {
  public ClusterWatches() {
    super(OfCluster.class, "owned-objects", OfCluster::close);
  }

  /** Returns the watches of a cluster, and starts them on first use. */
  public OfCluster of(SerfCluster cluster, KubernetesClient client) {
    return open(cluster, "", id -> new OfCluster(cluster, client, () -> reconcile(id)));
  }

  @Override
  public Status getStatus() {
    boolean isBroken = all().stream().flatMap(OfCluster::caches).anyMatch(WatchCache::isBroken);
    return isBroken ? Status.UNHEALTHY : Status.HEALTHY;
  }

  /** The watches of one SerfCluster. A read waits for its first list, and throws if that fails. */
  public static final class OfCluster {
    private final String namespace;
    private final KubernetesClient client;
    private final Runnable changed;
    private final WatchCache<Pod, AgentPod> pods;
    private final Map<Class<?>, WatchCache<?, ?>> byKind = new ConcurrentHashMap<>();
    private final Map<Class<?>, HasMetadata> written = new ConcurrentHashMap<>();
    private boolean isClosed; // guarded by this

    private OfCluster(SerfCluster cluster, KubernetesClient client, Runnable changed) {
      this.client = client;
      this.changed = changed;
      namespace = cluster.getMetadata().getNamespace();
      var selector =
          "%s,%s=%s"
              .formatted(
                  ResourceNames.OWNED_SELECTOR,
                  ResourceNames.INSTANCE_LABEL,
                  ResourceNames.nameOf(cluster));
      var agents =
          StreamingClient.of(client, Pod.class, AgentPod.FIELDS)
              .inNamespace(namespace)
              .withLabels(selector);
      pods = new WatchCache<>(agents, AgentPod::of, changed).start();
    }

    public DiffableMap<AgentPod> pods() {
      return pods.snapshot();
    }

    /**
     * The cluster's only object of a kind, even if it has another owner. The result is never older
     * than the operator's last write.
     */
    public <R extends HasMetadata> Optional<R> get(Class<R> kind, String name) {
      var cache = watch(kind, name);
      written.computeIfPresent(kind, (_, object) -> cache.hasSeen(object) ? null : object);
      return Optional.<Object>ofNullable(written.get(kind))
          .or(() -> cache.snapshot().values().stream().findAny())
          .map(kind::cast);
    }

    private synchronized <R extends HasMetadata> WatchCache<?, ?> watch(
        Class<R> kind, String name) {
      var cache =
          byKind.computeIfAbsent(
              kind,
              _ -> {
                var object =
                    StreamingClient.of(client, kind, Fields.ALL)
                        .inNamespace(namespace)
                        .withFields("metadata.name=" + name);
                return new WatchCache<R, R>(object, Optional::of, changed).start();
              });
      if (isClosed) {
        cache.close();
      }
      return cache;
    }

    void onWritten(HasMetadata object) {
      written.put(object.getClass(), object);
    }

    /** Stops the watch of a kind whose CRD is not installed. */
    void unwatch(Class<?> kind) {
      Optional.ofNullable(byKind.remove(kind)).ifPresent(WatchCache::close);
      written.remove(kind);
    }

    private Stream<WatchCache<?, ?>> caches() {
      return Stream.concat(Stream.of(pods), byKind.values().stream());
    }

    private synchronized void close() {
      isClosed = true;
      caches().forEach(WatchCache::close);
    }
  }
}
