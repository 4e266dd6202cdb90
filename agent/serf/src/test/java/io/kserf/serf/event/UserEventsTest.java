package io.kserf.serf.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.Layer;
import io.kserf.serf.SerfException;
import io.kserf.serf.TestSettings;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.runtime.SerfListener;
import io.kserf.serf.wire.PastEvents;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.serf.wire.UserEventMessage;
import io.kserf.swim.runtime.TransmitRound;
import org.junit.jupiter.api.Test;

class UserEventsTest {
  private final Layer layer = new Layer();

  @Test
  void anEventIsDeliveredHereAndQueuedForTheOthers() {
    layer.userEvents.send("deploy", bytes("v2"), true);

    assertThat(layer.seen.userEvents()).containsExactly("deploy@1=v2");
    assertThat(layer.seen.counters).containsEntry("serf.events", 1L);
    assertThat(
            layer.broadcastQueues.take(TransmitRound.ofAll(1), 3, 1400).stream()
                .map(SerfMessage::decode))
        .singleElement()
        .isInstanceOfSatisfying(
            UserEventMessage.class,
            event -> {
              assertThat(event.lamportTime()).isEqualTo(1);
              assertThat(event.name()).isEqualTo("deploy");
              assertThat(event.payload()).isEqualTo(bytes("v2"));
              assertThat(event.coalesce()).isTrue();
            });
  }

  @Test
  void eachEventThatIsSentHasItsOwnTime() {
    layer.userEvents.send("deploy", bytes("v2"), false);
    layer.userEvents.send("deploy", bytes("v2"), false);

    assertThat(layer.seen.userEvents()).containsExactly("deploy@1=v2", "deploy@2=v2");
  }

  @Test
  void anEventIsDeliveredOnceHoweverOftenItComes() {
    assertThat(layer.userEvents.receive(event(5, "deploy", "v2"))).isTrue();
    assertThat(layer.userEvents.receive(event(5, "deploy", "v2"))).isFalse();

    assertThat(layer.seen.userEvents()).containsExactly("deploy@5=v2");
  }

  @Test
  void eventsOfOneTimeThatDifferInNameOrPayloadAreDifferent() {
    assertThat(layer.userEvents.receive(event(5, "deploy", "v2"))).isTrue();
    assertThat(layer.userEvents.receive(event(5, "deploy", "v3"))).isTrue();
    assertThat(layer.userEvents.receive(event(5, "restart", "v2"))).isTrue();
  }

  @Test
  void aNilPayloadIsAnEmptyOne() {
    assertThat(layer.userEvents.receive(new UserEventMessage(5, "deploy", null, false))).isTrue();
    assertThat(layer.userEvents.receive(new UserEventMessage(5, "deploy", new byte[0], false)))
        .isFalse();

    assertThat(layer.seen.userEvents()).containsExactly("deploy@5=");
  }

  @Test
  void theClockWitnessesReceivedEvents() {
    layer.userEvents.receive(event(5, "deploy", "v2"));

    assertThat(layer.userEvents.clock().time()).isEqualTo(6);
  }

  private void receiveEventsOfTimes(int first, int last) {
    for (int time = first; time <= last; time++) {
      layer.userEvents.receive(event(time, "event", ""));
    }
    layer.seen.events.clear();
  }

  @Test
  void anEventOlderThanTheRingIsDropped() {
    receiveEventsOfTimes(488, 1000);

    assertThat(layer.userEvents.receive(event(489, "still-good", ""))).isTrue();
    assertThat(layer.userEvents.receive(event(488, "too-old", ""))).isFalse();

    assertThat(layer.seen.userEvents()).containsExactly("still-good@489=");
    assertThat(layer.seen.log)
        .containsExactly("[WARN] serf: received old event too-old from time 488 (current: 1001)");
  }

  @Test
  void theRingHasTheLatestTimesOnly() {
    receiveEventsOfTimes(1, 513);

    assertThat(layer.userEvents.ring().past())
        .hasSize(512)
        .extracting(PastEvents::lamportTime)
        .startsWith(2L)
        .endsWith(513L);
  }

  /** The sender has not received the forged message that advanced the local clock. */
  @Test
  void anEventFarBehindTheClockIsDeliveredOnce() {
    layer.userEvents.receive(event(1_000_000_000_000L, "forged", ""));

    assertThat(layer.userEvents.receive(event(5, "late", ""))).isTrue();
    assertThat(layer.userEvents.receive(event(5, "late", ""))).isFalse();
  }

  @Test
  void anEventFromBeforeTheMinimumIsDropped() {
    layer.userEvents.ignoreBefore(5);

    assertThat(layer.userEvents.receive(event(4, "old", ""))).isFalse();
    assertThat(layer.userEvents.receive(event(5, "new", ""))).isTrue();
  }

  @Test
  void anEventThatIsTooLongBeforeEncodingIsRefused() {
    assertThatThrownBy(() -> layer.userEvents.send("name", new byte[509], false))
        .isInstanceOf(SerfException.class)
        .hasMessage("user event exceeds configured limit of 512 bytes before encoding");
  }

  @Test
  void anEventThatIsTooLongAfterEncodingIsRefused() {
    assertThatThrownBy(() -> layer.userEvents.send("name", new byte[508], false))
        .hasMessage("encoded user event exceeds configured limit of 512 bytes after encoding");
  }

  /** Serf reports success for such an event, but never gossips it. */
  @Test
  void anEventThatFitsIntoNoPacketIsRefused() {
    var raised = new Layer(new TestSettings().userEventSizeLimit(9216).build());

    assertThatThrownBy(() -> raised.userEvents.send("name", new byte[3_000], false))
        .isInstanceOf(SerfException.class)
        .hasMessageEndingWith("bytes does not fit into a packet, which has room for 1390");
    assertThat(raised.seen.userEvents()).isEmpty();

    raised.userEvents.send("name", new byte[1_300], false);
    assertThat(raised.broadcastQueues.depths(0).events()).isEqualTo(1);
  }

  @Test
  void theLongestEventThatFitsIsSent() {
    int overhead = new UserEventMessage(1, "name", new byte[400], false).encode().length - 400;

    layer.userEvents.send("name", new byte[512 - overhead], false);

    assertThat(layer.seen.userEvents()).hasSize(1);
  }

  @Test
  void aRefusedEventCostsNoTime() {
    assertThatThrownBy(() -> layer.userEvents.send("name", new byte[1000], false))
        .isInstanceOf(SerfException.class);

    assertThat(layer.userEvents.clock().time()).isEqualTo(1);
  }

  @Test
  void aLimitBeyondADatagramIsRefused() {
    assertThatThrownBy(() -> new Layer(new TestSettings().userEventSizeLimit(9217).build()))
        .isInstanceOf(SerfException.class)
        .hasMessage("user event size limit exceeds limit of 9216 bytes");
    assertThat(new Layer(new TestSettings().userEventSizeLimit(9216).build())).isNotNull();
  }

  @Test
  void aReceiverThatChangesItsPayloadDoesNotAffectOthers() {
    layer.userEvents.receive(event(5, "deploy", "v2"));

    ((ClusterEvent.User) layer.seen.raw.getFirst()).payload()[0] = 'X';
    ((ClusterEvent.User) layer.seen.events.getFirst()).payload()[1] = 'Y';

    assertThat(((ClusterEvent.User) layer.seen.raw.getFirst()).payload()).isEqualTo(bytes("X2"));
    assertThat(layer.userEvents.receive(event(5, "deploy", "v2"))).isFalse();
  }

  @Test
  void aListenerThatFailsOnlyCausesALogLine() {
    var failing =
        new SerfListener() {
          @Override
          public void onEvent(ClusterEvent event) {
            throw new IllegalStateException("a defect of the application");
          }
        };
    var events = new EventPipeline(layer.context, layer.recorder, failing);
    var userEvents = new UserEvents(layer.context, layer.broadcastQueues, events);

    assertThat(userEvents.receive(event(5, "deploy", "v2"))).isTrue();

    assertThat(layer.seen.log)
        .singleElement()
        .asString()
        .contains("internal error while handling", "a defect of the application");
    assertThat(layer.seen.counters).containsEntry(SerfContext.INTERNAL_ERROR, 1L);
  }

  private static UserEventMessage event(long time, String name, String payload) {
    return new UserEventMessage(time, name, bytes(payload), false);
  }

  static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  @Test
  void thereIsABoundOnTheEventsOfOneTime() {
    var ring = new EventRing();
    for (int i = 0; i < EventRing.MAX_EVENTS_PER_TIME; i++) {
      assertThat(ring.remember(1, "flood", bytes("" + i))).isTrue();
    }

    assertThat(ring.remember(1, "one-more", bytes(""))).isFalse();
    assertThat(ring.remember(2, "one-more", bytes(""))).isTrue();
  }

  @Test
  void theMemoryForEventsIsBounded() {
    var ring = new EventRing();
    for (int time = 1; time <= 512; time++) {
      for (int i = 0; i < 5; i++) {
        ring.remember(time, "flood" + i, new byte[9_000]);
      }
    }

    int kept = ring.past().stream().mapToInt(past -> past.events().size()).sum();
    assertThat(kept * 9_000).isBetween(EventRing.MAX_BYTES / 2, EventRing.MAX_BYTES);
    assertThat(ring.isForgotten(1)).isTrue();
    assertThat(ring.isForgotten(512)).isFalse();
  }

  @Test
  void anEventThatNoMemberSendsIsRefused() {
    assertThat(layer.userEvents.receive(new UserEventMessage(5, "large", new byte[9_300], false)))
        .isFalse();
  }

  @Test
  void theMemoryForShortEventsIsBounded() {
    var ring = new EventRing();
    for (int time = 1; time <= 4; time++) {
      for (int i = 0; i < EventRing.MAX_EVENTS_PER_TIME; i++) {
        ring.remember(time, Integer.toString(i, Character.MAX_RADIX), null);
      }
    }

    int kept = ring.past().stream().mapToInt(past -> past.events().size()).sum();
    assertThat(kept).isBetween(20_000, 40_960);
  }

  @Test
  void aLowerMinimumDoesNotReplaceAHigherOne() {
    layer.userEvents.ignoreBefore(5);
    layer.userEvents.ignoreBefore(3);

    assertThat(layer.userEvents.receive(event(4, "old", ""))).isFalse();
  }
}
