package io.kserf.api.v1alpha1.common;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Immutable copies of a record's collections; null becomes empty. Maps are sorted by key, so that
 * equal values give equal text.
 */
public final class ImmutableCopies {
  private ImmutableCopies() {}

  public static <T> List<T> of(@Nullable List<T> list) {
    return list == null ? List.of() : List.copyOf(list);
  }

  public static <V> Map<String, V> of(@Nullable Map<String, V> map) {
    return map == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(map));
  }
}
