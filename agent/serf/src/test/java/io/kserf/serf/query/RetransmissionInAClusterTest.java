package io.kserf.serf.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.QueryParams;
import io.kserf.serf.Replies;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.Stranger;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.QueryResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the retransmission of targeted events when gossip or an ack is lost. */
class RetransmissionInAClusterTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  private final SerfTestCluster cluster = new SerfTestCluster();
  private final Replies replies = new Replies();

  private void send(Node from, QueryParams target) {
    from.serf.userEvent("deploy", new byte[0], target.timeout(TIMEOUT), replies);
  }

  @Test
  void aMemberThatGossipHasMissedGetsTheEventBeforeTheDeadline() {
    List<Node> nodes = cluster.startJoined("a", "b");
    Node a = nodes.getFirst();
    Node b = nodes.getLast();
    a.lose(b.address);
    send(a, QueryParams.DEFAULT);
    cluster.advance(Duration.ofSeconds(3)); // The event is no longer gossiped by now.
    assertThat(replies.received()).containsExactly("ack a");

    a.find(b.address);
    cluster.advance(TIMEOUT);

    assertThat(b.seen.userEvents()).containsExactly("deploy@1=");
    assertThat(replies.received()).containsExactly("ack a", "ack b", "done");
  }

  @Test
  void aMemberWhoseAckWasLostAcknowledgesAgainAndDeliversOnce() {
    List<Node> nodes = cluster.startJoined("a", "b");
    Node a = nodes.getFirst();
    Node b = nodes.getLast();
    b.lose(a.address);
    send(a, QueryParams.DEFAULT);
    cluster.advance(Duration.ofSeconds(2));
    assertThat(b.seen.userEvents()).containsExactly("deploy@1=");
    assertThat(replies.received()).containsExactly("ack a");

    b.find(a.address);
    cluster.advance(TIMEOUT);

    assertThat(b.seen.userEvents()).containsExactly("deploy@1=");
    assertThat(replies.received()).containsExactly("ack a", "ack b", "done");
  }

  @Test
  void membersThatHaveAcknowledgedGetNoRetransmission() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);
    send(a, QueryParams.DEFAULT);
    cluster.advance(Duration.ofMillis(300));
    QueryMessage event = stranger.received(QueryMessage.class).getFirst();

    stranger.send(
        new QueryResponse(event.lamportTime(), event.id(), "stranger", QueryResponse.ACK, null));
    cluster.advance(TIMEOUT);

    assertThat(stranger.received(QueryMessage.class)).allMatch(QueryMessage::isBroadcast);
  }

  @Test
  void aRetransmissionIsTheSameEventAndIsNotGossipedOn() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);

    send(a, QueryParams.DEFAULT);
    cluster.advance(TIMEOUT);

    var retransmissions =
        stranger.received(QueryMessage.class).stream().filter(copy -> !copy.isBroadcast()).toList();
    // Copies are sent after 1/8, 3/8 and 7/8 of 3.2 s, and then with pauses that keep doubling.
    assertThat(retransmissions).hasSize(4);
    var first = stranger.received(QueryMessage.class).getFirst();
    assertThat(retransmissions)
        .allSatisfy(copy -> assertThat(copy.encode()).isEqualTo(first.withoutBroadcast().encode()));
  }

  @Test
  void nothingIsRetransmittedAfterTheTimeout() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);
    send(a, QueryParams.DEFAULT);
    cluster.advance(TIMEOUT);
    int received = stranger.received(QueryMessage.class).size();

    cluster.advance(TIMEOUT.multipliedBy(8));

    assertThat(stranger.received(QueryMessage.class)).hasSize(received);
  }

  @Test
  void onlyMembersThatMatchGetRetransmissions() {
    Node a = cluster.start("a", settings -> settings.tags(Map.of("env", "prod")));
    Stranger stranger = Stranger.among(cluster, a);

    send(a, QueryParams.DEFAULT.tag("env", "^prod$"));
    cluster.advance(TIMEOUT);

    assertThat(stranger.received(QueryMessage.class))
        .isNotEmpty()
        .allMatch(QueryMessage::isBroadcast);
  }

  @Test
  void aMemberThatHasFailedInBetweenGetsNoRetransmission() {
    List<Node> nodes = cluster.startJoined("a", "b");
    nodes.getLast().crash();
    cluster.advance(Duration.ofMillis(500));
    nodes
        .getFirst()
        .serf
        .userEvent(
            "deploy", new byte[0], QueryParams.DEFAULT.timeout(Duration.ofMinutes(10)), replies);
    cluster.advance(Duration.ofMinutes(1));
    assertThat(nodes.getFirst().view()).containsEntry("b", "failed");

    Node again = cluster.startAt(nodes.getLast().address, "b", settings -> settings);
    again.join(nodes.getFirst());
    cluster.advance(Duration.ofMinutes(10));

    assertThat(nodes.getFirst().view()).containsEntry("b", "alive");
    assertThat(again.seen.userEvents()).isEmpty();
  }

  @Test
  void queriesAreNotRetransmitted() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);

    replies.sendQuery(a, Replies.acknowledged(0));
    cluster.advance(TIMEOUT);

    assertThat(stranger.received(QueryMessage.class))
        .isNotEmpty()
        .allMatch(QueryMessage::isBroadcast);
  }

  @Test
  void aCopyThatComesByGossipIsNotAcknowledgedAgain() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);
    var event = Stranger.query(QueryMessage.EVENT | QueryMessage.ACK, 0, null);

    stranger.send(event);
    stranger.send(event);
    cluster.advance(Duration.ofSeconds(1));
    assertThat(stranger.received(QueryResponse.class)).hasSize(1);
    stranger.send(event.withoutBroadcast());
    cluster.advance(Duration.ofSeconds(1));

    assertThat(stranger.received(QueryResponse.class)).hasSize(2).allMatch(QueryResponse::isAck);
    assertThat(a.seen.userEvents()).hasSize(1);
  }
}
