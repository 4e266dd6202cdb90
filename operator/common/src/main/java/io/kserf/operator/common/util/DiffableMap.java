package io.kserf.operator.common.util;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map with string keys that finds its differences from an earlier version without
 * visiting all entries. With it, a change of one node costs work for that node, and not for
 * thousands, although the readers only compare snapshots and subscribe to nothing.
 *
 * <p>The entries are spread over {@value #BUCKETS} hash maps. A new version copies the buckets that
 * it changes, and shares all others. The iteration order is deterministic, and does not keep
 * similar keys together. Neither keys nor values may be null.
 */
public final class DiffableMap<V> extends AbstractMap<String, V> {
  private static final int BUCKET_BITS = 7;
  private static final int BUCKETS = 1 << BUCKET_BITS;

  /** Fibonacci hashing spreads consecutively numbered names evenly. */
  private static final int GOLDEN_RATIO = 0x9E3779B9;

  /** Neither the list nor its maps change after construction. */
  private final List<Map<String, V>> buckets;

  private final int size;

  private DiffableMap(List<Map<String, V>> buckets, int size) {
    this.buckets = buckets;
    this.size = size;
  }

  public static <V> DiffableMap<V> empty() {
    return new DiffableMap<>(List.copyOf(Collections.nCopies(BUCKETS, Map.of())), 0);
  }

  /** Returns this map with one entry changed, or removed if the value is null. */
  public DiffableMap<V> with(String key, @Nullable V value) {
    return with(List.of(key), _ -> value);
  }

  /**
   * Returns this map with some entries changed. A value that equals the present one is no change,
   * and without any change the result is this instance.
   *
   * @param values returns the new value of a key, or null to remove it
   */
  public DiffableMap<V> with(Collection<String> keys, Function<String, @Nullable V> values) {
    var changed = buckets;
    int newSize = size;
    for (var key : keys) {
      int index = bucketOf(key);
      var value = values.apply(key);
      if (Objects.equals(value, changed.get(index).get(key))) {
        continue;
      }
      if (changed == buckets) {
        changed = new ArrayList<>(buckets);
      }
      if (changed.get(index) == buckets.get(index)) {
        changed.set(index, new HashMap<>(buckets.get(index)));
      }
      var bucket = changed.get(index);
      newSize -= bucket.size();
      bucket.compute(key, (_, _) -> value);
      newSize += bucket.size();
    }
    return changed == buckets ? this : new DiffableMap<>(changed, newSize);
  }

  /** Returns a map that has only these values, and shares what is unchanged with this map. */
  public DiffableMap<V> withOnly(Collection<? extends V> values, Function<V, String> keyOf) {
    var wanted = HashMap.<String, V>newHashMap(values.size());
    values.forEach(value -> wanted.put(keyOf.apply(value), value));
    var removed = keySet().stream().filter(key -> !wanted.containsKey(key)).toList();
    return with(removed, _ -> null).with(wanted.keySet(), wanted::get);
  }

  /**
   * Returns a new set of the keys that were added, removed or changed. The cost is proportional to
   * the number of changes if one map is a version of the other, and to the size otherwise.
   */
  public Set<String> differingKeys(DiffableMap<?> other) {
    var keys = new HashSet<String>();
    for (int i = 0; i < BUCKETS; i++) {
      if (buckets.get(i) != other.buckets.get(i)) {
        addDifferingKeys(buckets.get(i), other.buckets.get(i), keys);
        addDifferingKeys(other.buckets.get(i), buckets.get(i), keys);
      }
    }
    return keys;
  }

  private static void addDifferingKeys(Map<String, ?> one, Map<String, ?> other, Set<String> keys) {
    one.forEach(
        (key, value) -> {
          if (!Objects.equals(value, other.get(key))) {
            keys.add(key);
          }
        });
  }

  private static int bucketOf(Object key) {
    return (key.hashCode() * GOLDEN_RATIO) >>> (Integer.SIZE - BUCKET_BITS);
  }

  @Override
  public @Nullable V get(Object key) {
    return buckets.get(bucketOf(key)).get(key);
  }

  @Override
  public boolean containsKey(Object key) {
    return get(key) != null;
  }

  @Override
  public Set<Entry<String, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Entry<String, V>> iterator() {
        return buckets.stream()
            .filter(bucket -> !bucket.isEmpty())
            .flatMap(bucket -> Collections.unmodifiableMap(bucket).entrySet().stream())
            .iterator();
      }

      @Override
      public int size() {
        return size;
      }
    };
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof DiffableMap<?> map ? buckets.equals(map.buckets) : super.equals(other);
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }
}
