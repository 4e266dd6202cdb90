package io.kserf.operator.common.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class DiffableMapTest {
  /** Each number sets one of 300 keys to 1 or 2, or removes it. */
  @Property(tries = 200)
  void itHasTheEntriesAndDifferencesOfAHashMapWithTheSameChanges(
      @ForAll List<@IntRange(max = 899) Integer> first,
      @ForAll List<@IntRange(max = 899) Integer> second) {
    var expectedEarlier = new HashMap<String, Integer>();
    var earlier = apply(first, DiffableMap.empty(), expectedEarlier);
    var expectedLater = new HashMap<>(expectedEarlier);
    var later = apply(second, earlier, expectedLater);

    assertThat(earlier).isEqualTo(expectedEarlier).hasSameSizeAs(expectedEarlier);
    assertThat(later).isEqualTo(expectedLater).hasSameSizeAs(expectedLater);
    assertThat(later.equals(earlier)).isEqualTo(expectedLater.equals(expectedEarlier));
    assertThat(later.differingKeys(earlier))
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(0, 300)
                .mapToObj(i -> "node-" + i)
                .filter(key -> !Objects.equals(expectedEarlier.get(key), expectedLater.get(key)))
                .toList());
  }

  private static DiffableMap<Integer> apply(
      List<Integer> changes, DiffableMap<Integer> map, Map<String, Integer> expected) {
    var keys = changes.stream().map(change -> "node-" + change / 3).toList();
    changes.forEach(
        change ->
            expected.compute("node-" + change / 3, (_, _) -> change % 3 == 0 ? null : change % 3));
    return map.with(keys, expected::get);
  }

  @Test
  void equalValuesAreNoChange() {
    var map =
        DiffableMap.<List<String>>empty()
            .withOnly(List.of(List.of("a"), List.of("b")), List::getFirst);

    assertThat(map.withOnly(List.of(List.of("b"), List.of("a")), List::getFirst)).isSameAs(map);
    assertThat(map.withOnly(List.of(List.of("b")), List::getFirst)).containsOnlyKeys("b");
  }

  /** Healing takes the first entries as a sample, and racks have consecutive names. */
  @Test
  void theFirstEntriesComeFromAllOverTheRangeOfNames() {
    var map =
        DiffableMap.<Integer>empty()
            .withOnly(IntStream.range(0, 5_000).boxed().toList(), "node-%04d"::formatted);

    assertThat(
            map.values().stream()
                .limit(200)
                .collect(Collectors.groupingBy(i -> i / 1_000, Collectors.counting())))
        .hasSize(5)
        .allSatisfy((_, count) -> assertThat(count).isBetween(30L, 50L));
  }
}
