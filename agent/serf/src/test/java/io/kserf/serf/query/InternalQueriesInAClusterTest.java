package io.kserf.serf.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.serf.QueryParams;
import io.kserf.serf.Replies;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.Stranger;
import io.kserf.serf.wire.QueryMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Serf's internal queries. */
class InternalQueriesInAClusterTest {
  private final SerfTestCluster cluster = new SerfTestCluster();
  private final Replies replies = new Replies();

  @Test
  void anInternalPingIsAcknowledgedAndNotDelivered() {
    List<Node> nodes = cluster.startJoined("a", "b");

    nodes.getFirst().serf.query("_serf_ping", new byte[0], Replies.acknowledged(0), replies);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(replies.received()).containsExactlyInAnyOrder("ack a", "ack b", "done");
    assertThat(nodes).allSatisfy(node -> assertThat(node.seen.queries()).isEmpty());
  }

  @Test
  void onlyMembersWithProblemsRespondToThePingThatAsksForThem() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    nodes.getLast().serf.reportProblemsIf(() -> true);
    var payload = "kserf-problems".getBytes(StandardCharsets.US_ASCII);

    nodes.getFirst().serf.query("_serf_ping", payload, QueryParams.DEFAULT, replies);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(replies.received()).containsExactly("c: ", "done");
    assertThat(nodes).allSatisfy(node -> assertThat(node.seen.queries()).isEmpty());
  }

  @Test
  void namesOfInternalQueriesAreReserved() {
    Node a = cluster.start("a");

    assertThatThrownBy(
            () -> a.serf.query("_serf_made-up", new byte[0], QueryParams.DEFAULT, replies))
        .isInstanceOf(SerfException.class)
        .hasMessage("Queries cannot contain the '_serf_' prefix");
    assertThatThrownBy(() -> a.serf.query("_serf_ping", new byte[1], QueryParams.DEFAULT, replies))
        .isInstanceOf(SerfException.class);
  }

  @Test
  void anUnknownInternalQueryIsOnlyLogged() {
    Node a = cluster.start("a");

    Stranger.to(a).send(new QueryMessage(5, 1, null, 0, "", null, 0, 0, 1, "_serf_future", null));

    assertThat(a.seen.queries()).isEmpty();
    assertThat(a.seen.log).contains("[WARN] serf: Unhandled internal query '_serf_future'");
  }

  @Test
  void anInternalQueryThatCannotBeAnsweredIsOnlyLogged() {
    Node a = cluster.start("a");

    Stranger.to(a)
        .send(new QueryMessage(5, 1, null, 0, "", null, 0, 0, 1, "_serf_list-keys", null));

    assertThat(a.seen.log)
        .anyMatch(line -> line.contains("Failed to respond to _serf_list-keys query: "));
  }
}
