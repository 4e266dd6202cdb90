package io.kserf.operator.handler.reload;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Instants;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.SelectedPods;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import io.kserf.operator.kubernetes.watches.WatchCache;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Watches the ConfigMaps of a SerfHandler, and notices when their data changes. Not thread-safe.
 */
final class ConfigMapChanges implements AutoCloseable {
  private static final Duration LONGEST_DELAY = Duration.ofSeconds(3);

  private final String namespace;
  private final KubernetesClient client;
  private final InstantSource clock;
  private final SortedMap<String, WatchCache<ConfigMap, Seen>> watches = new TreeMap<>();
  private final Map<String, Source.Content> known = new TreeMap<>();

  /** The versions in the status that a previous operator has left. */
  private final List<String> inherited;

  private record Seen(long version, Instant time) {}

  ConfigMapChanges(
      List<String> names,
      String namespace,
      String inheritedVersions,
      Runnable changed,
      KubernetesClient client,
      InstantSource clock) {
    this.namespace = namespace;
    this.client = client;
    this.clock = clock;
    inherited = List.of(inheritedVersions.split(",", -1));
    for (var name : Set.copyOf(names)) {
      var named =
          StreamingClient.of(client, ConfigMap.class, Fields.of())
              .inNamespace(namespace)
              .withFields("metadata.name=" + name);
      watches.put(
          name,
          new WatchCache<>(
                  named,
                  map -> Optional.of(new Seen(ResourceNames.versionOf(map), clock.instant())),
                  changed,
                  new Semaphore(1),
                  SelectedPods.JITTER)
              .start());
    }
  }

  /**
   * Passes on each change since the last call. Reads a ConfigMap if it has a new resource version.
   */
  void poll(Consumer<LatestChange> changes) {
    watches.forEach(
        (name, watch) -> watch.snapshot().values().forEach(seen -> compare(name, seen, changes)));
  }

  private void compare(String name, Seen seen, Consumer<LatestChange> changes) {
    var before = known.get(name);
    if (before != null && before.version() >= seen.version()) {
      return;
    }
    var content = Source.configMap(name).read(namespace, client);
    known.put(name, content);
    if (before == null
        ? inherited.contains(name + "@" + content.version())
        : before.digest().equals(content.digest())) {
      return;
    }
    var seenAt = content.version() == seen.version() ? seen.time() : clock.instant();
    // The watch has the more exact time, unless it was not connected when the change was made.
    boolean isOnTime =
        before != null
            && (before.modifiedAt().equals(content.modifiedAt())
                || Instants.isWithin(content.modifiedAt(), LONGEST_DELAY, seenAt));
    changes.accept(LatestChange.at(isOnTime ? seenAt : content.modifiedAt()));
  }

  /** The versions that {@link #poll} has seen, as {@code NAME@RESOURCE_VERSION} with commas. */
  String versions() {
    return known.entrySet().stream()
        .map(it -> it.getKey() + "@" + it.getValue().version())
        .collect(Collectors.joining(","));
  }

  Optional<Problem> problem() {
    return watches.entrySet().stream()
        .filter(watch -> watch.getValue().snapshot().isEmpty())
        .findFirst()
        .map(
            watch ->
                Problem.temporary(
                    "ConfigMapNotFound",
                    "there is no ConfigMap %s in this namespace: create it, or correct spec.reload.configMaps"
                        .formatted(watch.getKey())));
  }

  @Override
  public void close() {
    watches.values().forEach(WatchCache::close);
  }
}
