package io.kserf.operator.messages;

import static io.kserf.operator.messages.EventOrder.Stage.SENT;
import static io.kserf.operator.messages.EventOrder.Stage.SPREADING;
import static io.kserf.operator.messages.EventOrder.Stage.UNSENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.messages.EventOrder.Item;
import io.kserf.operator.messages.EventOrder.Stage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EventOrderTest {
  @Test
  void laterEventsWaitForTheFirstUnsentEventAndNameIt() {
    var blockers = blockers(event("a1", UNSENT), event("b1", UNSENT), event("c1", UNSENT));

    assertThat(blockers).containsOnlyKeys("b1", "c1");
    assertThat(blockers.get("c1").message()).startsWith("SerfEvent a1 was created");
  }

  @Test
  void anEventThatWasSentBlocksNoOther() {
    assertThat(blockers(event("a1", SENT), event("a2", UNSENT))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"STUCK", "REPEATABLE"})
  void anEventThatMayBeSentLaterBlocksOnlyItsName(Stage stage) {
    assertThat(blockers(event("a1", stage), event("a2", UNSENT), event("b1", UNSENT)))
        .containsOnlyKeys("a2");
  }

  @Test
  void eventsWithDifferentNamesSpreadAtTheSameTime() {
    assertThat(blockers(event("a1", SPREADING), event("b1", UNSENT))).isEmpty();
  }

  @Test
  void anEventKeepsItsTurnWhileItsPredecessorSpreads() {
    assertThat(blockers(event("a1", SPREADING), event("a2", UNSENT), event("b1", UNSENT)))
        .containsOnlyKeys("a2", "b1");
  }

  @Test
  void undrainDoesNotOvertakeDrain() {
    assertThat(blockers(event("drain1", SPREADING), event("undrain1", UNSENT)))
        .containsOnlyKeys("undrain1");
  }

  @Test
  void anUnrecordedEventDelaysTheRecordsOfItsNameButNoSending() {
    assertThat(
            blockers(
                new Item("a1", "a", SENT, true),
                new Item("a2", "a", SENT, true),
                new Item("b1", "b", SENT, true),
                event("a3", UNSENT)))
        .containsOnlyKeys("a2");
  }

  private static Map<String, Problem> blockers(Item... events) {
    return EventOrder.blockers(List.of(events));
  }

  /** The name of the user event is the name of the object without its digit. */
  private static Item event(String object, Stage stage) {
    return new Item(object, object.substring(0, object.length() - 1), stage, false);
  }
}
