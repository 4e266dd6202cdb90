package io.kserf.operator.kubernetes;

import io.kserf.api.v1alpha1.cluster.SerfCluster;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A least-recently-used cache with one value for each SerfCluster. Thread-safe. */
public final class ClusterCache<V> {
  private static final int MAX_ENTRIES = 1000;

  private final Map<String, V> byUid =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
          return size() > MAX_ENTRIES;
        }
      }; // guarded by this

  public synchronized Optional<V> get(SerfCluster cluster) {
    return Optional.ofNullable(byUid.get(cluster.getMetadata().getUid()));
  }

  public synchronized void put(SerfCluster cluster, V value) {
    byUid.put(cluster.getMetadata().getUid(), value);
  }

  public synchronized void remove(SerfCluster cluster) {
    byUid.remove(cluster.getMetadata().getUid());
  }
}
