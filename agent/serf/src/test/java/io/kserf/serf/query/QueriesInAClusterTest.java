package io.kserf.serf.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.serf.QueryParams;
import io.kserf.serf.Replies;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfOutcome;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.Stranger;
import io.kserf.serf.TestSettings;
import io.kserf.serf.wire.QueryFilter;
import io.kserf.serf.wire.QueryMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which members receive a query, and how long it stays open. */
class QueriesInAClusterTest {
  private final SerfTestCluster cluster = new SerfTestCluster();
  private final Replies replies = new Replies();

  @Test
  void aQueryIsDeliveredOnceToEveryMember() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");

    replies.sendQuery(nodes.getFirst(), QueryParams.DEFAULT);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(nodes)
        .allSatisfy(
            node ->
                assertThat(node.seen.queries())
                    .singleElement()
                    .satisfies(
                        query -> {
                          assertThat(query.name()).isEqualTo("load");
                          assertThat(query.payload()).isEqualTo("now".getBytes(UTF_8));
                          assertThat(query.lamportTime()).isEqualTo(1);
                        }));
    assertThat(replies.received()).containsExactly("done");
  }

  @Test
  void everyMemberAcknowledgesAQueryThatRequestsAcks() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");

    replies.sendQuery(nodes.getFirst(), Replies.acknowledged(0));
    cluster.advance(Duration.ofSeconds(5));

    assertThat(replies.received())
        .containsExactlyInAnyOrder("ack a", "ack b", "ack c", "done")
        .endsWith("done");
    assertThat(nodes.getFirst().seen.counters).containsEntry("serf.query_acks", 3L);
  }

  @Test
  void aQueryContainsItsSourceTimeoutAndFilters() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);

    replies.sendQuery(
        a,
        new QueryParams(
            List.of("b", "c"),
            Map.of("zone", "x", "role", "web"),
            true,
            3,
            Duration.ofMillis(1_500)));
    cluster.advance(Duration.ofSeconds(1));

    QueryMessage query = stranger.received(QueryMessage.class).getFirst();
    assertThat(query.addr()).isEqualTo(a.address.ip());
    assertThat(query.port()).isEqualTo(7946);
    assertThat(query.sourceNode()).isEqualTo("a");
    assertThat(query.flags()).isEqualTo(QueryMessage.ACK);
    assertThat(query.id()).isBetween(0L, (long) Integer.MAX_VALUE);
    assertThat(query.relayFactor()).isEqualTo(3);
    assertThat(query.timeoutNanos()).isEqualTo(1_500_000_000);
    assertThat(query.filters().stream().map(QueryFilter::decode))
        .containsExactlyInAnyOrder(
            new QueryFilter.Nodes(List.of("b", "c")),
            new QueryFilter.Tag("role", "web"),
            new QueryFilter.Tag("zone", "x"));
  }

  @Test
  void aQueryIsDeliveredAtOnceEvenIfOtherEventsAreCoalesced() {
    Node a = cluster.start("a", TestSettings::coalesce);

    replies.sendQuery(a, QueryParams.DEFAULT);

    assertThat(a.seen.queries()).hasSize(1);
    assertThat(a.seen.memberEvents()).isEmpty();
  }

  @Test
  void theDefaultTimeoutGrowsWithTheCluster() {
    List<Node> nodes = cluster.startJoined("a", "b");
    replies.sendQuery(nodes.getFirst(), QueryParams.DEFAULT);

    cluster.advance(Duration.ofMillis(3_199));
    assertThat(replies.received()).isEmpty();
    cluster.advance(Duration.ofMillis(1));

    assertThat(replies.received()).containsExactly("done");
  }

  @Test
  void theDefaultTimeoutDoublesFromTenMembersOn() {
    String[] names = {"a", "b", "c", "d", "e", "f", "g", "h", "i"};
    List<Node> nodes = cluster.startJoined(names);
    replies.sendQuery(nodes.getFirst(), QueryParams.DEFAULT);
    cluster.advance(Duration.ofMillis(3_200));
    assertThat(replies.received()).containsExactly("done");
    cluster.start("j").join(nodes.getFirst());
    cluster.advance(Duration.ofSeconds(5));

    replies.sendQuery(nodes.getFirst(), QueryParams.DEFAULT);
    cluster.advance(Duration.ofMillis(6_399));
    assertThat(replies.received()).hasSize(1);
    cluster.advance(Duration.ofMillis(1));

    assertThat(replies.received()).containsExactly("done", "done");
  }

  @Test
  void aMemberBelowProtocolFourCannotSendQueries() {
    Node a = cluster.start("a", settings -> settings.protocol(3));

    assertThatThrownBy(() -> replies.sendQuery(a, QueryParams.DEFAULT))
        .isInstanceOf(SerfException.class)
        .hasMessage("Feature not supported");
    replies.sendQuery(cluster.start("b", settings -> settings.protocol(4)), QueryParams.DEFAULT);
  }

  @Test
  void aQueryThatIsTooLargeIsRefused() {
    Node a = cluster.start("a");

    assertThatThrownBy(() -> a.serf.query("load", new byte[1024], QueryParams.DEFAULT, replies))
        .isInstanceOf(SerfException.class)
        .hasMessage("query exceeds limit of 1024 bytes");
    assertThat(a.seen.queries()).isEmpty();
  }

  @Test
  void onlyMembersThatPassTheFiltersGetAQuery() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    nodes.getLast().serf.setTags(Map.of("role", "database"), new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(2));

    replies.sendQuery(
        nodes.getFirst(),
        new QueryParams(List.of("b", "c"), Map.of("role", "data"), true, 0, Duration.ZERO));
    cluster.advance(Duration.ofSeconds(5));

    assertThat(nodes.get(0).seen.queries()).isEmpty();
    assertThat(nodes.get(1).seen.queries()).isEmpty();
    assertThat(nodes.get(2).seen.queries()).hasSize(1);
    assertThat(replies.received()).containsExactly("ack c", "done");
  }

  @Test
  void aQueryIsGossipedOnAlsoByMembersThatItIsNotFor() {
    Node a = cluster.startJoined("a", "b").getFirst();

    Stranger.to(a).send(Stranger.query(QueryMessage.ACK, 0, List.of(new byte[] {0, (byte) 0x90})));

    assertThat(a.seen.queries()).isEmpty();
    assertThat(a.serf.stats()).containsEntry("query_queue", "1");
  }

  @Test
  void aQueryThatWasSeenIsNotGossipedOnAgain() {
    Node a = cluster.startJoined(TestSettings::silent, "a", "b").getFirst();

    Stranger.to(a).send(Stranger.query(0, 0, null));
    Stranger.to(a).send(Stranger.query(0, 0, null));

    assertThat(a.serf.stats()).containsEntry("query_queue", "1");
  }

  @Test
  void aQueryThatForbidsItIsNotGossipedOn() {
    Node a = cluster.startJoined("a", "b").getFirst();

    Stranger.to(a).send(Stranger.query(QueryMessage.NO_BROADCAST, 0, null));

    assertThat(a.seen.queries()).hasSize(1);
    assertThat(a.serf.stats()).containsEntry("query_queue", "0");
  }

  @Test
  void aQueryFromBeforeTheRingIsDropped() {
    Node a = cluster.start("a");
    for (int time = 488; time <= 1000; time++) {
      Stranger.to(a).send(query(time, 1));
    }

    Stranger.to(a).send(query(489, 2));
    Stranger.to(a).send(query(488, 2));

    assertThat(a.seen.queries()).hasSize(514);
    assertThat(a.seen.log)
        .contains("[WARN] serf: received old query load from time 488 (current: 1001)");
  }

  @Test
  void queriesOfOneTimeAreDistinguishedByTheirId() {
    Node a = cluster.start("a");

    Stranger.to(a).send(query(5, 1));
    Stranger.to(a).send(query(5, 2));
    Stranger.to(a).send(query(5, 1));

    assertThat(a.seen.queries()).hasSize(2);
    assertThat(a.serf.stats()).containsEntry("query_time", "6");
    assertThat(a.seen.counters).containsEntry("serf.queries", 2L);
  }

  private static QueryMessage query(long time, long id) {
    return new QueryMessage(time, id, null, 0, "", null, 0, 0, 1, "load", null);
  }
}
