package io.kserf.operator.kubernetes.tenants;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.resources.TenantLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RankedItemStoreTest {
  private static final int LIMIT = 2;

  private final List<String> changed = new ArrayList<>();
  private final RankedItemStore<SerfEvent> store =
      new RankedItemStore<>(
          SerfEvent::new,
          LIMIT,
          ResourceNames::versionOf,
          event -> changed.add(ResourceNames.nameOf(event)));

  @Test
  void theCreationTimeDecidesBeforeTheVersion() {
    var later = event("a", 1);
    later.getMetadata().setCreationTimestamp("2026-01-01T12:00:01Z");
    put(later);
    put(event("b", 100));
    put(event("c", 99));

    assertThat(withinLimit()).containsExactly("c", "b");
    assertThat(changed).containsExactly("a");
  }

  @Test
  void aWriteKeepsTheRankAndALateWatchDoesNotUndoIt() {
    put(event("a", 1));
    put(event("b", 2));

    store.update(event("a", 4));
    put(event("a", 3));

    assertThat(store.withinLimit("shop"))
        .extracting(ResourceNames::versionOf)
        .containsExactly(4L, 2L);
  }

  @Test
  void aLateResponseDoesNotBringADeletedObjectBack() {
    put(event("a", 1));
    store.remove("shop/a");

    store.update(event("a", 2));

    assertThat(store.size()).isZero();
    assertThat(store.namespaces()).isEmpty();
  }

  @Test
  void anObjectThatReplacesItsNamesakeIsReportedAndComesLast() {
    put(event("a", 1));
    put(event("b", 2));
    var recreated = event("a", 3);
    recreated.getMetadata().setUid("another");

    put(recreated);

    assertThat(withinLimit()).containsExactly("b", "a");
    assertThat(changed).containsExactly("a");
  }

  @Test
  void onlyTheOldestObjectsAreKeptInFullInWhateverOrderTheyAreListed() {
    var events = new ArrayList<>(IntStream.range(0, 500).mapToObj(i -> event("e" + i, i)).toList());
    Collections.shuffle(events, new Random(1));

    events.forEach(this::put);
    events.forEach(this::put);

    assertThat(store.values().filter(event -> !RankedItemStore.isStub(event)))
        .hasSize(LIMIT + TenantLimits.REPORTED)
        .allMatch(event -> ResourceNames.versionOf(event) < LIMIT + TenantLimits.REPORTED);
  }

  private void put(SerfEvent event) {
    store.put(store.getKey(event), event);
  }

  private Stream<String> withinLimit() {
    return store.withinLimit("shop").stream().map(ResourceNames::nameOf);
  }

  private static SerfEvent event(String name, int version) {
    var event = new SerfEvent();
    event.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace("shop")
            .withName(name)
            .withUid(name)
            .withCreationTimestamp("2026-01-01T12:00:00Z")
            .withResourceVersion(Integer.toString(version))
            .build());
    return event;
  }
}
