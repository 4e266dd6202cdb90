package io.kserf.operator.kubernetes;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An event source with one open object for each SerfCluster, such as its connections. It is closed
 * when the SerfCluster is deleted.
 */
public abstract class PerClusterEventSource<R> extends TriggeringEventSource<R, SerfCluster>
    implements ResourceEventAware<SerfCluster> {
  private final Map<ResourceID, Opened<R>> clusters = new ConcurrentHashMap<>();
  private final Consumer<R> close;

  /**
   * @param uid differs if a SerfCluster is deleted and created again
   */
  private record Opened<R>(String uid, Object settings, R resource) {}

  protected PerClusterEventSource(Class<R> type, String name, Consumer<R> close) {
    super(type, name);
    this.close = close;
  }

  /** Returns the open object of a SerfCluster, and replaces it if its settings have changed. */
  protected final R open(SerfCluster cluster, Object settings, Function<ResourceID, R> opener) {
    var uid = cluster.getMetadata().getUid();
    return clusters
        .compute(
            ResourceID.fromResource(cluster),
            (id, known) -> {
              if (known != null && known.uid().equals(uid) && known.settings().equals(settings)) {
                return known;
              }
              if (known != null) {
                close.accept(known.resource());
              }
              return new Opened<>(uid, settings, opener.apply(id));
            })
        .resource();
  }

  protected final Optional<R> find(ResourceID cluster) {
    return Optional.ofNullable(clusters.get(cluster)).map(Opened::resource);
  }

  /** The SerfClusters that have an open object. */
  public final Set<ResourceID> clusters() {
    return Set.copyOf(clusters.keySet());
  }

  protected final Collection<R> all() {
    return clusters.values().stream().map(Opened::resource).toList();
  }

  @Override
  public final void onResourceDeleted(SerfCluster cluster) {
    clusters.computeIfPresent(
        ResourceID.fromResource(cluster),
        (_, known) -> {
          if (!known.uid().equals(cluster.getMetadata().getUid())) {
            return known;
          }
          close.accept(known.resource());
          return null;
        });
  }

  @Override
  public void stop() {
    super.stop();
    all().forEach(close);
    clusters.clear();
  }

  @Override
  public final Set<R> getSecondaryResources(SerfCluster cluster) {
    return find(ResourceID.fromResource(cluster)).map(Set::of).orElse(Set.of());
  }
}
