package io.kserf.serf.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.serf.Replies;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.Stranger;
import io.kserf.serf.wire.LeaveIntent;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.QueryResponse;
import io.kserf.serf.wire.RelayMessage;
import io.kserf.serf.wire.SerfMessage;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Responses are also relayed, in case the direct path is broken. */
class RelayInAClusterTest {
  private final SerfTestCluster cluster = new SerfTestCluster();
  private final Replies replies = new Replies();

  @Test
  void theRelayFactorIsAByte() {
    Node a = cluster.start("a");

    assertThatThrownBy(() -> replies.sendQuery(a, Replies.acknowledged(256)))
        .isInstanceOf(SerfException.class)
        .hasMessage("relay factor 256 is not in 0..255");
    assertThatThrownBy(() -> replies.sendQuery(a, Replies.acknowledged(-1)))
        .isInstanceOf(SerfException.class);
    replies.sendQuery(a, Replies.acknowledged(255));
  }

  @Test
  void relayedAnswersCountOnce() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");

    replies.sendQuery(nodes.getFirst(), Replies.acknowledged(2));
    cluster.advance(Duration.ofSeconds(5));

    assertThat(replies.received()).containsExactlyInAnyOrder("ack a", "ack b", "ack c", "done");
    assertThat(nodes.getFirst().seen.counters.get("serf.query_duplicate_acks")).isPositive();
  }

  @Test
  void aClusterThatIsSmallerThanTheRelayFactorRelaysNothing() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);

    stranger.send(Stranger.query(QueryMessage.ACK, 2, null));
    cluster.advance(Duration.ofMillis(10));

    assertThat(stranger.received(QueryResponse.class)).hasSize(1);
    assertThat(stranger.received(RelayMessage.class)).isEmpty();
  }

  @Test
  void anAnswerIsRelayedThroughOthers() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);

    stranger.send(Stranger.query(QueryMessage.ACK, 1, null));
    cluster.advance(Duration.ofMillis(10));

    assertThat(stranger.received(RelayMessage.class))
        .singleElement()
        .satisfies(
            relay -> {
              assertThat(relay.destName()).isEqualTo("asker");
              assertThat(relay.ip()).isEqualTo(Stranger.ADDRESS.ip());
              assertThat(relay.port()).isEqualTo(7946);
              assertThat(SerfMessage.decode(relay.inner())).isInstanceOf(QueryResponse.class);
            });
  }

  @Test
  void membersOfOldProtocolsRelayNothing() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a, 4);

    stranger.send(Stranger.query(QueryMessage.ACK, 1, null));
    cluster.advance(Duration.ofMillis(10));

    assertThat(stranger.received(QueryResponse.class)).hasSize(1);
    assertThat(stranger.received(RelayMessage.class)).isEmpty();
  }

  @Test
  void aMemberThatIsLeavingRelaysNothing() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);
    stranger.send(new LeaveIntent(5, "stranger", false));

    stranger.send(Stranger.query(QueryMessage.ACK, 1, null));
    cluster.advance(Duration.ofMillis(10));

    assertThat(stranger.received(QueryResponse.class)).hasSize(1);
    assertThat(stranger.received(RelayMessage.class)).isEmpty();
  }

  @Test
  void aResponseThatIsTooLargeToBeRelayedIsStillSentDirectly() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);
    stranger.send(Stranger.query(QueryMessage.ACK, 1, null));
    int overhead = new QueryResponse(5, 1, "a", 0, new byte[900]).encode().length - 900;

    assertThatThrownBy(() -> a.seen.firstQuery().responder().respond(new byte[1024 - overhead]))
        .isInstanceOf(SerfException.class)
        .hasMessage("relayed response exceeds limit of 1024 bytes");
    cluster.advance(Duration.ofMillis(10));

    assertThat(stranger.received(QueryResponse.class))
        .filteredOn(response -> !response.isAck())
        .hasSize(1);
  }

  @Test
  void aRelayToAnInvalidAddressIsOnlyLogged() {
    Node a = cluster.start("a");

    Stranger.to(a).send(new RelayMessage(new byte[5], 7946, "", "", new byte[] {5}));

    assertThat(a.seen.log)
        .contains(
            "[WARN] serf: failed to forward a relayed message: an address of 5 bytes and port 7946"
                + " cannot be sent to");
  }

  @Test
  void aResponseIsRelayedWhenTheDirectPathIsBroken() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    nodes.get(1).lose(nodes.get(0).address);

    replies.sendQuery(nodes.getFirst(), Replies.acknowledged(2));
    cluster.advance(Duration.ofSeconds(5));

    assertThat(replies.received()).contains("ack b");
  }

  @Test
  void withoutRelaysABrokenPathLosesTheResponse() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    nodes.get(1).lose(nodes.get(0).address);

    replies.sendQuery(nodes.getFirst(), Replies.acknowledged(0));
    cluster.advance(Duration.ofSeconds(5));

    assertThat(replies.received()).doesNotContain("ack b");
  }
}
