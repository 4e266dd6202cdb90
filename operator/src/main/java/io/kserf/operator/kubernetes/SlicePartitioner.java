package io.kserf.operator.kubernetes;

import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Distributes items over slices. An item stays in its slice, so that a change of one item rewrites
 * one slice.
 */
public final class SlicePartitioner {
  private SlicePartitioner() {}

  /**
   * Returns the desired member slices by index. A slice that should be deleted is empty.
   *
   * @param current the existing slices
   */
  public static SortedMap<Integer, List<ObservedMember>> distribute(
      Map<Integer, ? extends Collection<ObservedMember>> current,
      Collection<ObservedMember> members) {
    var byName = HashMap.<String, ObservedMember>newHashMap(members.size());
    members.forEach(member -> byName.put(member.name(), member));
    return distribute(current, ObservedMember::name, byName, SerfMemberSlice.CAPACITY);
  }

  /**
   * Returns the desired slices by index. A slice that should be deleted is empty.
   *
   * @param current the existing slices
   * @param key identifies an item
   * @param items the desired items, by key
   * @param capacity the maximum number of items in a slice
   */
  public static <B, T> SortedMap<Integer, List<T>> distribute(
      Map<Integer, ? extends Collection<B>> current,
      Function<B, String> key,
      Map<String, T> items,
      int capacity) {
    var remaining = new HashMap<>(items);
    var slices = new TreeMap<Integer, SortedMap<String, T>>();
    new TreeMap<>(current)
        .forEach(
            (index, slice) -> {
              var kept = new TreeMap<String, T>();
              for (var previous : slice) {
                var name = key.apply(previous);
                if (kept.size() < capacity && remaining.containsKey(name)) {
                  kept.put(name, remaining.remove(name));
                }
              }
              slices.put(index, kept);
            });
    var unassigned = new TreeMap<>(remaining);
    for (int index = 0; !unassigned.isEmpty(); index++) {
      var slice = slices.computeIfAbsent(index, empty -> new TreeMap<>());
      while (slice.size() < capacity && !unassigned.isEmpty()) {
        var item = unassigned.pollFirstEntry();
        slice.put(item.getKey(), item.getValue());
      }
    }
    var sorted = new TreeMap<Integer, List<T>>();
    slices.forEach((index, slice) -> sorted.put(index, List.copyOf(slice.values())));
    return sorted;
  }
}
