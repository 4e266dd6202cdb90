package io.kserf.serf.instance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.SerfOutcome;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.Stranger;
import io.kserf.serf.TestSettings;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.ConflictResponse;
import io.kserf.serf.wire.JoinIntent;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.QueryResponse;
import io.kserf.swim.Address;
import io.kserf.swim.Pacing;
import io.kserf.swim.msgpack.GoString;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class NameConflictTest {
  private final SerfTestCluster cluster = new SerfTestCluster();

  @Test
  void theLaterClaimantOfANameLosesTheVote() {
    List<Node> nodes = cluster.startJoined("a", "b", "twin");
    Node second = cluster.startAt(Address.ipv4(10, 0, 0, 50, 7946), "twin", settings -> settings);

    second.join(nodes.getFirst());
    cluster.advance(Duration.ofSeconds(10));

    assertThat(second.seen.lostConflicts)
        .isNotEmpty()
        .allMatch(
            reason -> reason.startsWith("minority in name conflict resolution, quiting [0 / "));
    assertThat(nodes.getLast().seen.lostConflicts).isEmpty();
    assertThat(second.seen.log)
        .anyMatch(line -> line.contains("Node name conflicts with another node at 10.0.0.3:7946"));
  }

  @Test
  void theFirstClaimantWinsTheVoteAndStays() {
    List<Node> nodes = cluster.startJoined("a", "b", "twin");
    Node second = cluster.startAt(Address.ipv4(10, 0, 0, 50, 7946), "twin", settings -> settings);

    second.join(nodes.getLast());
    cluster.advance(Duration.ofSeconds(10));

    assertThat(nodes.getLast().seen.log)
        .contains("[INFO] serf: majority in name conflict resolution [2 / 2]");
    assertThat(nodes.getLast().seen.lostConflicts).isEmpty();
  }

  @Test
  void otherMembersOnlyLogAWarning() {
    List<Node> nodes = cluster.startJoined("a", "b", "twin");
    Node second = cluster.startAt(Address.ipv4(10, 0, 0, 50, 7946), "twin", settings -> settings);

    second.join(nodes.getFirst());
    cluster.advance(Duration.ofSeconds(10));

    assertThat(nodes.getFirst().seen.lostConflicts).isEmpty();
    assertThat(nodes.getFirst().seen.log)
        .anyMatch(
            line ->
                line.startsWith(
                    "[WARN] serf: Name conflict for 'twin' both 10.0.0.3:7946 and 10.0.0.50:7946"));
  }

  @Test
  void withoutNameConflictResolutionThereIsNoVote() {
    List<Node> nodes = cluster.startJoined("a", "b", "twin");
    Node second =
        cluster.startAt(
            Address.ipv4(10, 0, 0, 50, 7946), "twin", TestSettings::withoutNameConflictResolution);

    second.join(nodes.getFirst());
    cluster.advance(Duration.ofSeconds(10));

    assertThat(second.seen.lostConflicts).isEmpty();
    assertThat(second.seen.log)
        .anyMatch(line -> line.contains("Node name conflicts with another node"));
  }

  @Test
  void invalidVotesAreNotCounted() {
    Node node = cluster.start("node");
    Stranger stranger = Stranger.among(cluster, node);
    QueryMessage vote = voteAfterAClaimBy(stranger);
    assertThat(vote.name()).isEqualTo("_serf_conflict");
    assertThat(new String(vote.payload(), UTF_8)).isEqualTo("node");

    stranger.send(answer(vote, "a", new JoinIntent(1, "a").encode()));
    stranger.send(answer(vote, "b", new byte[] {6, (byte) 0xc1}));
    stranger.send(answer(vote, "c", new ConflictResponse(null).encode()));
    cluster.advance(Duration.ofSeconds(4));

    assertThat(node.seen.lostConflicts)
        .containsExactly("minority in name conflict resolution, quiting [0 / 1]");
    assertThat(node.seen.log)
        .anyMatch(line -> line.contains("Invalid conflict query response type from a"))
        .contains("[WARN] serf: minority in name conflict resolution, quiting [0 / 1]");
    assertThat(node.seen.counters).containsEntry(SerfContext.MALFORMED, 1L);
  }

  @Test
  void halfOfTheVotesAreNoMajority() {
    Node node = cluster.start("node");
    Stranger stranger = Stranger.among(cluster, node);
    QueryMessage vote = voteAfterAClaimBy(stranger);
    byte[] address = {10, 0, 0, 1};

    var known = new ConflictResponse.Known("node", address, 7946, Map.of(), 1, new byte[6]);
    stranger.send(answer(vote, "a", new ConflictResponse(known).encode()));
    stranger.send(answer(vote, "b", new ConflictResponse(null).encode()));
    cluster.advance(Duration.ofSeconds(4));

    assertThat(node.seen.lostConflicts)
        .containsExactly("minority in name conflict resolution, quiting [1 / 2]");
  }

  private QueryMessage voteAfterAClaimBy(Stranger stranger) {
    stranger.claim("node");
    cluster.advance(Duration.ofSeconds(1));
    return stranger.received(QueryMessage.class).getFirst();
  }

  @Test
  void aMappedAddressIsTheSameAddress() {
    Node node = cluster.start("node");
    Stranger stranger = Stranger.among(cluster, node);
    QueryMessage vote = voteAfterAClaimBy(stranger);
    byte[] mapped = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, (byte) 0xff, (byte) 0xff, 10, 0, 0, 1};

    var known = new ConflictResponse.Known("node", mapped, 7946, Map.of(), 1, new byte[6]);
    stranger.send(answer(vote, "stranger", new ConflictResponse(known).encode()));
    cluster.advance(Duration.ofSeconds(4));

    assertThat(node.seen.lostConflicts).isEmpty();
    assertThat(node.seen.log).contains("[INFO] serf: majority in name conflict resolution [1 / 1]");
  }

  @Test
  void theVoteOverANameThatIsNotUtf8ContainsItsBytes() {
    String name = GoString.decode(new byte[] {'x', (byte) 0xff, (byte) 0xfe}, 0, 3);
    Node node = cluster.start(name);
    Stranger stranger = Stranger.among(cluster, node);
    stranger.claim(name);
    cluster.advance(Duration.ofSeconds(1));
    QueryMessage vote = stranger.received(QueryMessage.class).getFirst();
    assertThat(vote.payload()).containsExactly('x', 0xff, 0xfe);
    assertThat(vote.name()).isEqualTo("_serf_conflict");
    assertThat(GoString.encode(vote.sourceNode())).containsExactly('x', 0xff, 0xfe);
  }

  @Test
  void aConflictOverANameThatIsNotUtf8IsResolved() {
    String name = GoString.decode(new byte[] {'x', (byte) 0xff, (byte) 0xfe}, 0, 3);
    List<Node> nodes = cluster.startJoined("a", "b", name);
    Node second = cluster.startAt(Address.ipv4(10, 0, 0, 50, 7946), name, settings -> settings);

    second.join(nodes.getLast());
    cluster.advance(Duration.ofSeconds(10));

    assertThat(nodes.getLast().seen.log)
        .contains("[INFO] serf: majority in name conflict resolution [2 / 2]");
  }

  private static QueryResponse answer(QueryMessage query, String from, byte[] payload) {
    return new QueryResponse(query.lamportTime(), query.id(), from, 0, payload);
  }

  @Test
  void oneVoteIsHeldAtATime() {
    List<Node> nodes = cluster.startJoined("a", "b", "twin");
    Node second = cluster.startAt(Address.ipv4(10, 0, 0, 50, 7946), "twin", settings -> settings);

    second.join(nodes.getFirst(), nodes.get(1), nodes.getLast());
    cluster.advance(Duration.ofMillis(3_300));

    assertThat(second.seen.lostConflicts).hasSize(1);
  }

  @Test
  void aMemberThatIsLeavingCannotLoseTheVote() {
    List<Node> nodes = cluster.startJoined("a", "b", "twin");
    Node second = cluster.startAt(Address.ipv4(10, 0, 0, 50, 7946), "twin", settings -> settings);
    second.join(nodes.getFirst());
    cluster.advance(Duration.ofMillis(100));

    second.serf.leave(new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(10));

    assertThat(second.seen.lostConflicts).isEmpty();
  }

  @Test
  void aForgedClaimDoesNotEndAnAgentThatIsAlone() {
    Node node = cluster.start("node");
    Stranger.to(node).claim("node");
    cluster.advance(Duration.ofSeconds(20));

    assertThat(node.seen.lostConflicts).isEmpty();
    assertThat(node.seen.log)
        .anyMatch(line -> line.contains("no member of this name answers at 10.0.0.99:7946"));
  }

  @Test
  void aMemberThatGetsNoVotesLosesTheConflict() {
    Node first = cluster.start("twin");
    Node second = cluster.startAt(Address.ipv4(10, 0, 0, 50, 7946), "twin", settings -> settings);

    second.join(first);
    cluster.advance(Duration.ofSeconds(10));

    assertThat(second.seen.lostConflicts)
        .contains("minority in name conflict resolution, quiting [0 / 0]");
  }

  /**
   * This happens after a restart with a different {@code -advertise} on a host that keeps its old
   * address.
   */
  @Test
  void aMemberIsNotItsOwnRivalAtItsFormerAddress() {
    UnaryOperator<TestSettings> asSerf = settings -> settings.pacing(Pacing.SERF);
    List<Node> nodes = cluster.startJoined(asSerf, "a", "b", "node");
    Address former = nodes.getLast().address;
    nodes.getLast().crash();
    Node restarted = cluster.startAt(Address.ipv4(10, 0, 0, 50, 7946), "node", asSerf);
    cluster.connect(former, restarted);

    restarted.join(nodes.getFirst());
    cluster.advance(Duration.ofSeconds(20));

    assertThat(restarted.seen.lostConflicts).isEmpty();
    assertThat(restarted.seen.log)
        .anyMatch(line -> line.contains("no member of this name answers at " + former));
  }
}
