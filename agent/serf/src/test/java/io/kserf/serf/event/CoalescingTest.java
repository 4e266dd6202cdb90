package io.kserf.serf.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.Layer;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.serf.wire.UserEventMessage;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The agent's settings: a quantum of 3 s, a quiet period of 1 s. */
class CoalescingTest {
  private final Layer layer = new Layer(SerfEngineConfig.agent(Map.of()));

  @Test
  void memberEventsAreDeliveredTogetherAfterTheQuietPeriod() {
    layer.join("a");
    layer.advance(Duration.ofMillis(900));
    layer.join("b");

    layer.advance(Duration.ofMillis(999));
    assertThat(layer.seen.memberEvents()).isEmpty();

    layer.advance(Duration.ofMillis(1));
    assertThat(layer.seen.memberEvents()).containsExactly("member-join a b");
  }

  @Test
  void memberEventsAreDeliveredAfterTheQuantumEvenIfMoreArrive() {
    for (int i = 0; i < 5; i++) {
      layer.join("m" + i);
      layer.advance(Duration.ofMillis(600));
    }

    assertThat(layer.seen.memberEvents()).containsExactly("member-join m0 m1 m2 m3 m4");
  }

  @Test
  void aNewWindowHasAQuantumOfItsOwn() {
    layer.join("a");
    layer.advance(Duration.ofSeconds(1));
    assertThat(layer.timers.waiting()).isZero();
    layer.advance(Duration.ofMillis(1_500));
    layer.join("b");

    layer.advance(Duration.ofMillis(999));
    assertThat(layer.seen.memberEvents()).containsExactly("member-join a");
    layer.advance(Duration.ofMillis(1));

    assertThat(layer.seen.memberEvents()).containsExactly("member-join a", "member-join b");
  }

  @Test
  void aWindowThatTheQuantumClosedLeavesNoTimerBehind() {
    for (int i = 0; i < 4; i++) {
      layer.join("m" + i);
      layer.advance(Duration.ofMillis(800));
    }

    assertThat(layer.seen.memberEvents()).containsExactly("member-join m0 m1 m2 m3");
    assertThat(layer.timers.waiting()).isZero();
  }

  @Test
  void anUpdateIsDeliveredOnce() {
    layer.join("a");
    layer.memberEventHandler.onUpdate(Layer.member("a", Map.of("v", "1")));
    layer.advance(Duration.ofSeconds(1));
    layer.join("b");
    layer.advance(Duration.ofSeconds(1));

    assertThat(layer.seen.memberEvents()).containsExactly("member-update a", "member-join b");
  }

  @Test
  void aUserEventIsDeliveredOnce() {
    receive(1, "deploy", "a", true);
    layer.advance(Duration.ofSeconds(1));
    receive(2, "restart", "b", true);
    layer.advance(Duration.ofSeconds(1));

    assertThat(layer.seen.userEvents()).containsExactly("deploy@1=a", "restart@2=b");
  }

  @Test
  void rawEventsComeAsTheyHappen() {
    layer.join("a");
    layer.lose("a");

    assertThat(layer.seen.rawMemberEvents()).containsExactly("member-join a", "member-failed a");
    assertThat(layer.seen.events).isEmpty();
  }

  @Test
  void onlyTheLastChangeOfAMemberIsDelivered() {
    layer.join("a");
    layer.lose("a");

    layer.advance(Duration.ofSeconds(1));

    assertThat(layer.seen.memberEvents()).containsExactly("member-failed a");
  }

  @Test
  void aMemberThatIsBackBeforeItsFailureWasDeliveredCausesNoEvent() {
    layer.join("a");
    layer.advance(Duration.ofSeconds(1));
    layer.lose("a");
    layer.join("a");

    layer.advance(Duration.ofSeconds(1));

    assertThat(layer.seen.memberEvents()).containsExactly("member-join a");
  }

  @Test
  void aMemberThatWasReapedAndJoinsAgainCausesAnEvent() {
    layer.join("a");
    layer.lose("a");
    layer.advance(Duration.ofSeconds(1));
    layer.memberEventHandler.forget(layer.table.find("a"));
    layer.advance(Duration.ofSeconds(1));
    layer.join("a");
    layer.lose("a");
    layer.advance(Duration.ofSeconds(1));

    assertThat(layer.seen.memberEvents())
        .containsExactly("member-failed a", "member-reap a", "member-failed a");
  }

  @Test
  void everyUpdateIsDelivered() {
    layer.join("a");
    layer.advance(Duration.ofSeconds(1));
    layer.memberEventHandler.onUpdate(Layer.member("a", Map.of("v", "1")));
    layer.advance(Duration.ofSeconds(1));
    layer.memberEventHandler.onUpdate(Layer.member("a", Map.of("v", "2")));
    layer.advance(Duration.ofSeconds(1));

    assertThat(layer.seen.memberEvents())
        .containsExactly("member-join a", "member-update a", "member-update a");
  }

  @Test
  void eachKindOfChangeIsAnEventOfItsOwn() {
    layer.join("a");
    layer.join("b");
    layer.lose("b");

    layer.advance(Duration.ofSeconds(1));

    assertThat(layer.seen.memberEvents()).containsExactly("member-join a", "member-failed b");
  }

  @Test
  void onlyTheLatestUserEventOfANameIsDelivered() {
    receive(1, "deploy", "v1", true);
    receive(2, "deploy", "v2", true);
    receive(1, "deploy", "v0", true);

    layer.advance(Duration.ofSeconds(1));

    assertThat(layer.seen.userEvents()).containsExactly("deploy@2=v2");
  }

  @Test
  void allUserEventsOfOneNameAndTimeAreDelivered() {
    receive(2, "deploy", "a", true);
    receive(2, "deploy", "b", true);

    layer.advance(Duration.ofSeconds(1));

    assertThat(layer.seen.userEvents()).containsExactly("deploy@2=a", "deploy@2=b");
  }

  @Test
  void userEventsOfDifferentNamesDoNotMerge() {
    receive(1, "deploy", "a", true);
    receive(2, "restart", "b", true);

    layer.advance(Duration.ofSeconds(1));

    assertThat(layer.seen.userEvents()).containsExactly("deploy@1=a", "restart@2=b");
  }

  @Test
  void aUserEventThatMayNotBeMergedPassesAtOnce() {
    receive(1, "deploy", "v1", false);

    assertThat(layer.seen.userEvents()).containsExactly("deploy@1=v1");
  }

  @Test
  void collectedEventsAreDeliveredWhenTheInstanceStops() {
    layer.join("a");
    receive(1, "deploy", "v1", true);

    layer.context.stop();
    layer.events.flush();

    assertThat(layer.seen.memberEvents()).containsExactly("member-join a");
    assertThat(layer.seen.userEvents()).containsExactly("deploy@1=v1");
    assertThat(layer.timers.waiting()).isZero();
  }

  private void receive(long time, String name, String payload, boolean coalesce) {
    layer.userEvents.receive(new UserEventMessage(time, name, Layer.bytes(payload), coalesce));
  }
}
