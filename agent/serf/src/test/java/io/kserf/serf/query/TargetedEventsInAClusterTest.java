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
import io.kserf.serf.TestSettings;
import io.kserf.serf.wire.QueryFilter;
import io.kserf.serf.wire.QueryMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which members receive a targeted user event, and how such events differ from queries. */
class TargetedEventsInAClusterTest {
  private static final QueryParams PROD = QueryParams.DEFAULT.tag("env", "^(?:prod)$");
  private static final int UNKNOWN_FLAG = 1 << 20;

  private final SerfTestCluster cluster = new SerfTestCluster();
  private final Replies replies = new Replies();

  private Node start(String name, String env) {
    return cluster.start(name, settings -> settings.tags(Map.of("env", env)));
  }

  private List<Node> startThree() {
    List<Node> nodes = List.of(start("a", "prod"), start("b", "preprod"), start("c", "prod"));
    nodes.get(1).join(nodes.getFirst());
    nodes.get(2).join(nodes.getFirst());
    cluster.advance(Duration.ofSeconds(5));
    return nodes;
  }

  private void send(Node from, QueryParams target) {
    from.serf.userEvent("deploy", "v2".getBytes(UTF_8), target, replies);
    cluster.advance(Duration.ofSeconds(5));
  }

  @Test
  void onlyMembersThatMatchGetTheUserEventAndAcknowledgeIt() {
    List<Node> nodes = startThree();

    send(nodes.get(1), PROD);

    assertThat(nodes.get(0).seen.userEvents()).containsExactly("deploy@1=v2");
    assertThat(nodes.get(1).seen.userEvents()).isEmpty();
    assertThat(nodes.get(2).seen.userEvents()).containsExactly("deploy@1=v2");
    assertThat(nodes).allSatisfy(node -> assertThat(node.seen.queries()).isEmpty());
    assertThat(replies.received())
        .containsExactlyInAnyOrder("ack a", "ack c", "done")
        .endsWith("done");
  }

  @Test
  void theSenderGetsItOnceIfItMatches() {
    List<Node> nodes = startThree();

    send(nodes.getFirst(), PROD.nodes(List.of("a")));

    assertThat(nodes.getFirst().seen.userEvents()).containsExactly("deploy@1=v2");
    assertThat(nodes.getLast().seen.userEvents()).isEmpty();
    assertThat(replies.received()).containsExactly("ack a", "done");
  }

  @Test
  void withoutATargetAllMembersGetItAndAcknowledge() {
    List<Node> nodes = startThree();

    send(nodes.getFirst(), QueryParams.DEFAULT);

    assertThat(nodes)
        .allSatisfy(node -> assertThat(node.seen.userEvents()).containsExactly("deploy@1=v2"));
    assertThat(replies.received()).containsExactlyInAnyOrder("ack a", "ack b", "ack c", "done");
  }

  @Test
  void itIsSentAsAQueryThatRequestsAcksWithAnAdditionalFlag() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);

    send(a, PROD.nodes(List.of("stranger")).timeout(Duration.ofSeconds(2)));

    QueryMessage query = stranger.received(QueryMessage.class).getFirst();
    assertThat(query.flags()).isEqualTo(0x4000_0001L);
    assertThat(query.timeoutNanos()).isEqualTo(2_000_000_000);
    assertThat(query.filters().stream().map(QueryFilter::decode))
        .containsExactly(
            new QueryFilter.Nodes(List.of("stranger")), new QueryFilter.Tag("env", "^(?:prod)$"));
  }

  @Test
  void copiesAreNotDeliveredAgain() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);

    stranger.send(Stranger.query(QueryMessage.EVENT, 0, null));
    stranger.send(Stranger.query(QueryMessage.EVENT, 0, null));

    assertThat(a.seen.userEvents()).containsExactly("load@5=");
    assertThat(a.seen.counters).containsEntry("serf.events", 1L).containsEntry("serf.queries", 1L);
  }

  @Test
  void acksThatComeByRelaysAsWellCountOnce() {
    List<Node> nodes = startThree();

    send(nodes.getFirst(), PROD.relayFactor(2));

    assertThat(replies.received()).containsExactlyInAnyOrder("ack a", "ack c", "done");
    assertThat(nodes.getFirst().seen.counters).containsKey("serf.query_duplicate_acks");
    assertThat(nodes.getFirst().seen.userEvents()).hasSize(1);
  }

  @Test
  void itIsNeverHeldBackOrMerged() {
    Node a = cluster.start("a", TestSettings::coalesce);

    a.serf.userEvent("deploy", new byte[] {'1'}, QueryParams.DEFAULT, replies);
    a.serf.userEvent("deploy", new byte[] {'2'}, QueryParams.DEFAULT, replies);

    assertThat(a.seen.userEvents()).containsExactly("deploy@1=1", "deploy@2=2");
    assertThat(a.seen.raw).filteredOn(ClusterEvent.User.class::isInstance).hasSize(2);
  }

  @Test
  void itsTimeIsFromTheClockOfQueriesAndDoesNotAdvanceTheClockOfEvents() {
    Node a = cluster.start("a");
    Stranger.to(a).send(Stranger.query(0, 0, null));

    a.serf.userEvent("deploy", new byte[0], QueryParams.DEFAULT, replies);

    assertThat(a.seen.userEvents()).containsExactly("deploy@6=");
    assertThat(a.serf.stats()).containsEntry("event_time", "1").containsEntry("query_time", "7");
  }

  @Test
  void membersThatJoinLaterDoNotGetIt() {
    List<Node> nodes = startThree();
    send(nodes.getFirst(), QueryParams.DEFAULT);
    cluster.advance(Duration.ofSeconds(30));
    Node late = cluster.start("late");

    late.join(nodes.getFirst());
    cluster.advance(Duration.ofSeconds(5));

    assertThat(late.view()).hasSize(4);
    assertThat(late.seen.userEvents()).isEmpty();
  }

  @Test
  void aQueryWithAnUnknownFlagIsStillDeliveredAsAQuery() {
    Node a = cluster.start("a");

    Stranger.to(a).send(Stranger.query(UNKNOWN_FLAG, 0, null));

    assertThat(a.seen.queries()).hasSize(1);
    assertThat(a.seen.userEvents()).isEmpty();
  }

  @Test
  void anInternalQueryIsNeverDeliveredAsAnEvent() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);

    stranger.send(
        new QueryMessage(
            5,
            1,
            Stranger.ADDRESS.ip(),
            Stranger.ADDRESS.port(),
            "stranger",
            null,
            QueryMessage.EVENT,
            0,
            1_000_000_000,
            Queries.PING,
            null));

    assertThat(a.seen.userEvents()).isEmpty();
  }

  @Test
  void namesOfInternalQueriesAreRefused() {
    Node a = cluster.start("a");

    assertThatThrownBy(
            () -> a.serf.userEvent("_serf_ping", new byte[0], QueryParams.DEFAULT, replies))
        .isInstanceOf(SerfException.class)
        .hasMessage("Targeted user events cannot contain the '_serf_' prefix");
  }

  @Test
  void itHasTheSizeLimitOfAUserEvent() {
    Node a = cluster.start("a");

    assertThatThrownBy(
            () -> a.serf.userEvent("deploy", new byte[507], QueryParams.DEFAULT, replies))
        .isInstanceOf(SerfException.class)
        .hasMessage("user event exceeds configured limit of 512 bytes before encoding");
    a.serf.userEvent("deploy", new byte[506], QueryParams.DEFAULT, replies);
  }

  @Test
  void itsTargetsCountAgainstTheSizeOfAQuery() {
    Node a = cluster.start("a");
    var many = QueryParams.DEFAULT.nodes(List.of("n".repeat(500), "m".repeat(500)));

    assertThatThrownBy(() -> a.serf.userEvent("deploy", new byte[0], many, replies))
        .isInstanceOf(SerfException.class)
        .hasMessage("user event with its targets exceeds limit of 1024 bytes");
    assertThat(a.seen.userEvents()).isEmpty();
  }
}
