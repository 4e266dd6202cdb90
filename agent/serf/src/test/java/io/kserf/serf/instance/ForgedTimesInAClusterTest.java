package io.kserf.serf.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.kserf.serf.MemoryStore;
import io.kserf.serf.Replies;
import io.kserf.serf.SerfOutcome;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.Stranger;
import io.kserf.serf.wire.JoinIntent;
import io.kserf.serf.wire.LeaveIntent;
import io.kserf.serf.wire.PushPullState;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.UserEventMessage;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** After a forged message with any Lamport time, new messages still reach all members. */
class ForgedTimesInAClusterTest {
  private final SerfTestCluster cluster = new SerfTestCluster();
  private final List<Node> nodes = cluster.startJoined("a", "b", "c");
  private final Node a = nodes.getFirst();

  /**
   * The value 0 represents the highest time that is currently accepted. The other value is the
   * highest possible time.
   */
  static LongStream times() {
    return LongStream.of(0, Long.MAX_VALUE);
  }

  private long time(long time) {
    return time == 0 ? cluster.epochMicros() : time;
  }

  private static void sendFiveEqualEvents(Node sender) {
    for (int i = 0; i < 5; i++) {
      sender.serf.userEvent("deploy", new byte[0], false);
    }
  }

  private void assertAllHaveFive() {
    cluster.advance(Duration.ofSeconds(5));
    for (Node node : nodes) {
      assertThat(node.seen.userEvents())
          .filteredOn(event -> event.startsWith("deploy@"))
          .hasSize(5);
    }
  }

  @ParameterizedTest
  @MethodSource("times")
  void equalEventsAfterAForgedOneAllArrive(long forged) {
    Stranger.to(a).send(new UserEventMessage(time(forged), "forged", null, false));
    cluster.advance(Duration.ofSeconds(5));
    sendFiveEqualEvents(nodes.getLast());

    assertAllHaveFive();
  }

  @ParameterizedTest
  @MethodSource("times")
  void equalEventsAfterAForgedPushPullAllArrive(long forged) {
    long time = time(forged);
    Stranger.to(a)
        .pushPull(
            new PushPullState(time, time, time, Map.of("b", time), List.of(), 512, List.of()));
    cluster.advance(Duration.ofSeconds(60));
    sendFiveEqualEvents(nodes.getLast());

    assertAllHaveFive();
  }

  @ParameterizedTest
  @MethodSource("times")
  void queriesAfterAForgedOneAreAnsweredByAll(long forged) {
    QueryMessage query = Stranger.query(0, 0, null);
    Stranger.to(a)
        .send(
            new QueryMessage(
                time(forged),
                query.id(),
                query.addr(),
                query.port(),
                "",
                null,
                0,
                0,
                query.timeoutNanos(),
                "forged",
                null));
    cluster.advance(Duration.ofSeconds(5));
    for (int i = 0; i < 5; i++) {
      var replies = new Replies();
      replies.sendQuery(a, Replies.acknowledged(0));
      cluster.advance(Duration.ofSeconds(5));

      assertThat(replies.received()).contains("ack a", "ack b", "ack c");
    }
  }

  @ParameterizedTest
  @MethodSource("times")
  void aMemberWithForgedIntentsCanStillLeave(long forged) {
    Node b = nodes.get(1);
    Stranger.to(a).send(new JoinIntent(time(forged), "b"));
    cluster.advance(Duration.ofSeconds(5));
    Stranger.to(a).send(new LeaveIntent(time(forged), "b", true));
    cluster.advance(Duration.ofSeconds(30));
    assertThat(a.view()).contains(entry("b", "alive"));

    b.serf.leave(new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(10));

    assertThat(a.view()).contains(entry("b", "left"));
  }

  /** Such a snapshot may come from a version that accepted any time. */
  @Test
  void afterARestartFromForgedTimesEventsArrive() {
    var store = new MemoryStore();
    store.append(
        "clock: 9223372036854775807\nevent-clock: 9223372036854775807\nquery-clock: 9223372036854775807\n"
            .getBytes(java.nio.charset.StandardCharsets.UTF_8));
    Node d = cluster.start("d", settings -> settings.snapshot(store.reopen(false)));
    d.join(a);
    cluster.advance(Duration.ofSeconds(5));
    sendFiveEqualEvents(a);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(d.seen.userEvents()).hasSize(5);
    assertThat(store.lines()).contains("event-clock: 5");
  }

  /** HashiCorp's members accept any time, and send it to others. */
  @Test
  void anImplausibleTimeDoesNotDiscardTheRestOfItsPushPull() {
    Stranger.to(a)
        .pushPull(
            new PushPullState(
                7,
                Long.MAX_VALUE,
                9,
                Map.of("b", -1L, "c", 41L),
                Collections.emptyList(),
                512,
                List.of()));

    assertThat(a.serf.stats()).contains(entry("member_time", "42"), entry("query_time", "9"));
    assertThat(a.serf.stats()).contains(entry("event_time", "1"));
  }
}
