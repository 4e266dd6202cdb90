package io.kserf.serf.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.QueryParams;
import io.kserf.serf.Replies;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.Stranger;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.QueryResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which query responses can be sent, and which are accepted. */
class AnswersInAClusterTest {
  private final SerfTestCluster cluster = new SerfTestCluster();
  private final Replies replies = new Replies();

  @Test
  void responsesReachTheSenderOfTheQuery() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    replies.sendQuery(nodes.getFirst(), QueryParams.DEFAULT);
    cluster.advance(Duration.ofSeconds(1));

    nodes.forEach(node -> node.seen.firstQuery().responder().respond("0.42".getBytes(UTF_8)));
    cluster.advance(Duration.ofSeconds(5));

    assertThat(replies.received())
        .containsExactlyInAnyOrder("a: 0.42", "b: 0.42", "c: 0.42", "done")
        .endsWith("done");
    assertThat(nodes.getFirst().seen.counters).containsEntry("serf.query_responses", 3L);
  }

  @Test
  void onlyTheFirstResponseOfAMemberCounts() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);
    replies.sendQuery(a, QueryParams.DEFAULT);
    cluster.advance(Duration.ofSeconds(1));
    QueryMessage query = stranger.received(QueryMessage.class).getFirst();

    for (String text : List.of("first", "second")) {
      stranger.send(
          new QueryResponse(query.lamportTime(), query.id(), "b", 0, text.getBytes(UTF_8)));
    }

    assertThat(replies.received()).containsExactly("b: first");
    assertThat(a.seen.counters).containsEntry("serf.query_duplicate_responses", 1L);
  }

  @Test
  void aQueryIsAnsweredOnceAtMost() {
    Node a = cluster.start("a");
    replies.sendQuery(a, QueryParams.DEFAULT);
    a.seen.firstQuery().responder().respond(new byte[] {1});

    assertThatThrownBy(() -> a.seen.firstQuery().responder().respond(new byte[] {1}))
        .isInstanceOf(SerfException.class)
        .hasMessage("response already sent");
  }

  @Test
  void anAnswerAfterTheDeadlineIsRefused() {
    Node a = cluster.start("a");
    replies.sendQuery(a, timeout(Duration.ofSeconds(1)));
    cluster.advance(Duration.ofMillis(1_001));

    assertThatThrownBy(() -> a.seen.firstQuery().responder().respond(new byte[0]))
        .isInstanceOf(SerfException.class)
        .hasMessage("response is past the deadline");
  }

  @Test
  void aQueryIsOpenUntilItsDeadline() {
    Node a = cluster.start("a");
    replies.sendQuery(a, timeout(Duration.ofSeconds(1)));
    ClusterEvent.Query query = a.seen.firstQuery();

    cluster.advance(Duration.ofSeconds(1));
    assertThat(query.isOpen(cluster.timers.nowNanos())).isTrue();
    query.responder().respond(new byte[0]);

    cluster.advance(Duration.ofNanos(1));
    assertThat(query.isOpen(cluster.timers.nowNanos())).isFalse();
  }

  @Test
  void aDeadlineBeyondTheEndOfTheClockIsOpenForEver() {
    var query = new ClusterEvent.Query(1, "load", new byte[0], Long.MAX_VALUE + 5, payload -> {});

    assertThat(query.isOpen(Long.MAX_VALUE - 5)).isTrue();
  }

  @Test
  void aResponseThatIsTooLargeIsRefusedAndAShorterOneCanStillBeSent() {
    Node a = cluster.start("a");
    replies.sendQuery(a, QueryParams.DEFAULT);

    assertThatThrownBy(() -> a.seen.firstQuery().responder().respond(new byte[1024]))
        .isInstanceOf(SerfException.class)
        .hasMessage("response exceeds limit of 1024 bytes");
    a.seen.firstQuery().responder().respond("short".getBytes(UTF_8));
    cluster.advance(Duration.ofSeconds(5));

    assertThat(replies.received()).containsExactly("a: short", "done");
  }

  @Test
  void aResponseToAnUnknownQueryIsOnlyLogged() {
    Node a = cluster.start("a");

    Stranger.to(a).send(new QueryResponse(7, 1, "b", 0, null));

    assertThat(a.seen.log)
        .contains("[WARN] serf: reply for non-running query (LTime: 7, ID: 1) From: b");
  }

  @Test
  void anAnswerWithAnotherIdIsOnlyLogged() {
    Node a = cluster.start("a");
    replies.sendQuery(a, QueryParams.DEFAULT);

    Stranger.to(a).send(new QueryResponse(1, -1L & 0xffffffffL, "b", 0, null));
    cluster.advance(Duration.ofSeconds(5));

    assertThat(replies.received()).containsExactly("done");
    assertThat(a.seen.log).anyMatch(line -> line.contains("query reply ID mismatch"));
  }

  @Test
  void aQueryWithoutAnAddressIsDeliveredButCannotBeAnswered() {
    Node a = cluster.start("a");

    Stranger.to(a)
        .send(
            new QueryMessage(
                5, 1, null, 0, "asker", null, QueryMessage.ACK, 0, 1_000_000_000, "load", null));

    assertThat(a.seen.queries()).hasSize(1);
    assertThat(a.seen.log).anyMatch(line -> line.contains("failed to send ack for query load"));
    assertThatThrownBy(() -> a.seen.firstQuery().responder().respond(new byte[0]))
        .isInstanceOf(SerfException.class)
        .hasMessageContaining("cannot be sent to");
  }

  @Test
  void aListenerThatFailsDoesNotHarmTheInstance() {
    Node a = cluster.start("a");
    a.serf.query(
        "load",
        new byte[0],
        Replies.acknowledged(0),
        new QueryListener() {
          @Override
          public void onAck(String from) {
            throw new IllegalStateException("a defect of the application");
          }

          @Override
          public void onResponse(String from, byte[] payload) {}

          @Override
          public void onDone() {}
        });

    cluster.advance(Duration.ofSeconds(5));

    assertThat(a.seen.log).anyMatch(line -> line.contains("a defect of the application"));
  }

  private static QueryParams timeout(Duration timeout) {
    return new QueryParams(List.of(), Map.of(), false, 0, timeout);
  }
}
