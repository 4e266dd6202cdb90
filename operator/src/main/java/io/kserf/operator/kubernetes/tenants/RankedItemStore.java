package io.kserf.operator.kubernetes.tenants;

import static io.kserf.operator.common.resources.ResourceNames.isSame;
import static io.kserf.operator.common.resources.ResourceNames.nameOf;
import static io.kserf.operator.common.resources.ResourceNames.versionOf;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.resources.TenantLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An informer's store that ranks the objects of each namespace by age, and keeps only the oldest in
 * full. The others are <i>stubs</i>, which have neither a spec nor a status. The SDK's own bounded
 * store has one limit for all namespaces, and reads an evicted object while it holds the lock of
 * the controller's queue. Thread-safe.
 */
final class RankedItemStore<P extends CustomResource<?, ?>> implements ItemStore<P> {
  /** A property of a stub's metadata. */
  private static final Map<String, Object> STUB = Map.of("stub", true);

  private final Supplier<P> newObject;
  private final int limit;
  private final ToLongFunction<P> sequenceOf;
  private final Consumer<P> changed;

  /** Reads take no lock, because the SDK reads while it holds a lock that the listener needs. */
  private final Map<String, Item> byKey = new ConcurrentHashMap<>();

  private final Map<String, List<Item>> byNamespace = new HashMap<>(); // guarded by this

  /** An object's age is fixed when it is first stored. */
  private final class Item implements Comparable<Item> {
    final long createdAt;
    final long sequence;
    volatile P object;

    Item(P object) {
      this.object = object;
      createdAt = Instant.parse(object.getMetadata().getCreationTimestamp()).getEpochSecond();
      sequence = sequenceOf.applyAsLong(object);
    }

    @Override
    public int compareTo(Item other) {
      if (createdAt != other.createdAt) {
        return Long.compare(createdAt, other.createdAt);
      }
      if (sequence != other.sequence) {
        return Long.compare(sequence, other.sequence);
      }
      return nameOf(object).compareTo(nameOf(other.object));
    }
  }

  /**
   * @param limit how many objects of a namespace are worked on
   * @param sequenceOf orders the objects that were created in the same second
   * @param changed gets each object that has crossed the limit, or has replaced another object of
   *     its name, because the SDK reports neither; must not block
   */
  RankedItemStore(
      Supplier<P> newObject, int limit, ToLongFunction<P> sequenceOf, Consumer<P> changed) {
    this.newObject = newObject;
    this.limit = limit;
    this.sequenceOf = sequenceOf;
    this.changed = changed;
  }

  static boolean isStub(HasMetadata object) {
    return STUB.equals(object.getMetadata().getAdditionalProperties());
  }

  /** The objects of a namespace that are within the limit, oldest first. Some may be stubs. */
  synchronized List<P> withinLimit(String namespace) {
    return byNamespace.getOrDefault(namespace, List.of()).stream()
        .limit(limit)
        .map(item -> item.object)
        .toList();
  }

  synchronized Set<String> namespaces() {
    return Set.copyOf(byNamespace.keySet());
  }

  synchronized int count(String namespace) {
    return byNamespace.getOrDefault(namespace, List.of()).size();
  }

  /** Stores a version of a known object, unless a newer version is stored. */
  synchronized void update(P object) {
    var item = byKey.get(getKey(object));
    if (item != null
        && isSame(item.object, object)
        && versionOf(item.object) <= versionOf(object)) {
      item.object =
          Collections.binarySearch(rankingOf(object), item) < keptInFull()
              ? object
              : stubOf(object);
    }
  }

  @Override
  public synchronized @Nullable P put(String key, P object) {
    var previous = get(key);
    if (previous == null) {
      insert(key, object);
    } else if (isSame(previous, object)) {
      update(object);
    } else {
      remove(key);
      insert(key, object);
      changed.accept(object);
    }
    return previous;
  }

  private void insert(String key, P object) {
    var ranking = rankingOf(object);
    var item = new Item(object);
    int rank = -Collections.binarySearch(ranking, item) - 1;
    ranking.add(rank, item);
    if (ranking.size() > keptInFull()) {
      var excess = ranking.get(Math.max(rank, keptInFull()));
      excess.object = stubOf(excess.object);
    }
    byKey.put(key, item);
    if (rank < limit && ranking.size() > limit) {
      changed.accept(ranking.get(limit).object);
    }
  }

  @Override
  public synchronized @Nullable P remove(String key) {
    var item = byKey.remove(key);
    if (item == null) {
      return null;
    }
    var ranking = rankingOf(item.object);
    int rank = Collections.binarySearch(ranking, item);
    ranking.remove(rank);
    if (ranking.isEmpty()) {
      byNamespace.remove(item.object.getMetadata().getNamespace());
    } else if (rank < limit && ranking.size() >= limit) {
      changed.accept(ranking.get(limit - 1).object);
    }
    return item.object;
  }

  private int keptInFull() {
    return limit + TenantLimits.REPORTED;
  }

  private List<Item> rankingOf(P object) {
    return byNamespace.computeIfAbsent(object.getMetadata().getNamespace(), _ -> new ArrayList<>());
  }

  private P stubOf(P object) {
    var stub = newObject.get();
    var metadata = stub.getMetadata();
    metadata.setNamespace(object.getMetadata().getNamespace().intern());
    metadata.setName(nameOf(object));
    metadata.setUid(object.getMetadata().getUid());
    metadata.setResourceVersion(object.getMetadata().getResourceVersion());
    metadata.setGeneration(object.getMetadata().getGeneration());
    metadata.setLabels(Map.of());
    metadata.setAnnotations(Map.of());
    metadata.setAdditionalProperties(STUB);
    return stub;
  }

  @Override
  public String getKey(P object) {
    return ResourceNames.pathOf(object);
  }

  @Override
  public @Nullable P get(String key) {
    var item = byKey.get(key);
    return item == null ? null : item.object;
  }

  @Override
  public Stream<String> keySet() {
    return byKey.keySet().stream();
  }

  @Override
  public Stream<P> values() {
    return byKey.values().stream().map(item -> item.object);
  }

  @Override
  public int size() {
    return byKey.size();
  }
}
