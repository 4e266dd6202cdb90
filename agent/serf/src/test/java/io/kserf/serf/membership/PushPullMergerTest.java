package io.kserf.serf.membership;

import static io.kserf.serf.MemberStatus.ALIVE;
import static io.kserf.serf.MemberStatus.LEAVING;
import static io.kserf.serf.MemberStatus.LEFT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.kserf.serf.Layer;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.serf.wire.JoinIntent;
import io.kserf.serf.wire.LeaveIntent;
import io.kserf.serf.wire.PastEvents;
import io.kserf.serf.wire.PastEvents.PastEvent;
import io.kserf.serf.wire.PushPullState;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.serf.wire.UserEventMessage;
import io.kserf.swim.runtime.TransmitRound;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PushPullMergerTest {
  private final Layer layer = new Layer();

  @Test
  void theStateHoldsClocksIntentsAndEvents() {
    layer.join("web");
    layer.join("gone");
    layer.intents.onJoin(new JoinIntent(3, "web"));
    layer.intents.onLeave(new LeaveIntent(4, "gone", false));
    layer.lose("gone");
    layer.userEvents.receive(new UserEventMessage(7, "deploy", Layer.bytes("v2"), false));
    layer.queryClock.witness(9);

    PushPullState state = localState();

    assertThat(state.lamportTime()).isEqualTo(5);
    assertThat(state.eventTime()).isEqualTo(8);
    assertThat(state.queryTime()).isEqualTo(10);
    assertThat(state.statusTimes()).containsExactly(entry("web", 3L), entry("gone", 4L));
    assertThat(state.leftMembers()).containsExactly("gone");
    assertThat(state.eventSlots()).isEqualTo(512);
    assertThat(state.events())
        .singleElement()
        .satisfies(
            past -> {
              assertThat(past.lamportTime()).isEqualTo(7);
              assertThat(past.events()).extracting(PastEvent::name).containsExactly("deploy");
            });
  }

  @Test
  void theClocksFollowTheRemoteOnes() {
    merge(new PushPullState(5, 8, 10, Map.of(), List.of(), 0, List.of()), false);

    assertThat(layer.memberClock.time()).isEqualTo(5);
    assertThat(layer.userEvents.clock().time()).isEqualTo(8);
    assertThat(layer.queryClock.time()).isEqualTo(10);
  }

  @Test
  void aRemoteClockOfZeroIsIgnored() {
    merge(new PushPullState(0, 0, 0, Map.of(), List.of(), 0, List.of()), false);

    assertThat(layer.memberClock.time()).isEqualTo(1);
  }

  /** This member accepted such a time while its host's clock was ahead. */
  @Test
  void aClockBeyondTheTimesThatOthersAcceptIsSetBack() {
    layer.memberClock.witness(Long.MAX_VALUE / 2);
    layer.queryClock.witness(9);
    merge(new PushPullState(5, 8, 10, Map.of(), List.of(), 0, List.of()), false);

    assertThat(layer.memberClock.time()).isEqualTo(layer.context.epochMicros() + 1);
    assertThat(layer.queryClock.time()).isEqualTo(10);
  }

  @Test
  void aMemberThatLeftInAPushPullIsLeavingUntilMembershipConfirmsIt() {
    layer.join("gone");

    merge(state(Map.of("gone", 4L), List.of("gone")), false);

    assertThat(layer.statusOf("gone")).isEqualTo(LEAVING);
    assertThat(layer.table.find("gone").statusTime()).isEqualTo(5);
  }

  @Test
  void aFailedMemberThatLeftInAPushPullHasLeft() {
    layer.join("gone");
    layer.intents.onJoin(new JoinIntent(4, "gone"));
    layer.lose("gone");

    merge(state(Map.of("gone", 4L), List.of("gone")), false);

    assertThat(layer.statusOf("gone")).isEqualTo(LEFT);
  }

  @Test
  void otherStatusTimesCountAsJoinIntents() {
    layer.join("web");
    layer.intents.onLeave(new LeaveIntent(4, "web", false));

    merge(state(Map.of("web", 5L), List.of()), false);

    assertThat(layer.statusOf("web")).isEqualTo(ALIVE);
  }

  @Test
  void whatIsLearntByPushPullIsNotGossiped() {
    layer.join("web");

    merge(
        new PushPullState(
            5, 8, 10, Map.of("web", 5L), List.of(), 512, List.of(past(7, "deploy", "v2"))),
        false);

    assertThat(layer.broadcastQueues.take(TransmitRound.ofAll(1), 3, 1400)).isEmpty();
  }

  @Test
  void recentEventsAreReplayed() {
    merge(withEvents(8, past(6, "deploy", "v1"), past(7, "deploy", "v2")), true);

    assertThat(layer.seen.userEvents()).containsExactly("deploy@6=v1", "deploy@7=v2");
  }

  @Test
  void replayedEventsAreNotMerged() {
    var agent = new Layer(SerfEngineConfig.agent(Map.of()));

    agent.pushPullMerger.merge(
        withEvents(8, past(6, "deploy", "v1"), past(7, "deploy", "v2")).encode(), true);

    assertThat(agent.seen.userEvents()).containsExactly("deploy@6=v1", "deploy@7=v2");
  }

  @Test
  void aReplayedEventThatIsKnownIsNotDeliveredAgain() {
    layer.userEvents.receive(new UserEventMessage(7, "deploy", Layer.bytes("v2"), false));

    merge(withEvents(8, past(7, "deploy", "v2")), false);

    assertThat(layer.seen.userEvents()).hasSize(1);
  }

  @Test
  void aJoinThatIgnoresOldEventsReplaysNone() {
    layer.pushPullMerger.beginJoin(true);

    merge(withEvents(8, past(6, "deploy", "v1"), past(7, "deploy", "v2")), true);
    layer.pushPullMerger.endJoin(true);

    assertThat(layer.seen.userEvents()).isEmpty();
    assertThat(layer.userEvents.receive(new UserEventMessage(7, "late", Layer.bytes(""), false)))
        .isFalse();
    assertThat(layer.userEvents.receive(new UserEventMessage(8, "new", Layer.bytes(""), false)))
        .isTrue();
  }

  @Test
  void aPushPullThatIsNoJoinReplaysEvenWhileAJoinIgnoresOldEvents() {
    layer.pushPullMerger.beginJoin(true);

    merge(withEvents(8, past(7, "deploy", "v2")), false);

    assertThat(layer.seen.userEvents()).containsExactly("deploy@7=v2");
  }

  @Test
  void aStateOfAnotherTypeIsRefused() {
    layer.pushPullMerger.merge(new JoinIntent(5, "web").encode(), false);

    assertThat(layer.memberClock.time()).isEqualTo(1);
    assertThat(layer.seen.counters).containsEntry(SerfContext.MALFORMED, 1L);
    assertThat(layer.seen.log).singleElement().asString().contains("bad type prefix: 1");
  }

  @Test
  void theStateOfOneMemberIsMergedByAnother() {
    layer.join("web");
    layer.intents.onJoin(new JoinIntent(3, "web"));
    layer.userEvents.send("deploy", Layer.bytes("v2"), false);
    var other = new Layer();
    other.join("web");

    other.pushPullMerger.merge(layer.pushPullMerger.localState(), true);

    assertThat(other.table.find("web").statusTime()).isEqualTo(3);
    assertThat(other.seen.userEvents()).containsExactly("deploy@1=v2");
    assertThat(other.memberClock.time()).isEqualTo(layer.memberClock.time());
  }

  private PushPullState localState() {
    return (PushPullState) SerfMessage.decode(layer.pushPullMerger.localState().encode());
  }

  private void merge(PushPullState state, boolean join) {
    layer.pushPullMerger.merge(state.encode(), join);
  }

  private static PushPullState state(Map<String, Long> statusTimes, List<String> left) {
    return new PushPullState(1, 1, 1, statusTimes, left, 0, List.of());
  }

  private static PushPullState withEvents(long eventTime, PastEvents... past) {
    return new PushPullState(1, eventTime, 1, Map.of(), List.of(), 512, List.of(past));
  }

  private static PastEvents past(long time, String name, String payload) {
    return new PastEvents(time, List.of(new PastEvent(name, Layer.bytes(payload))));
  }
}
