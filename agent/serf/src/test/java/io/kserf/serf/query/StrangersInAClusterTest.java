package io.kserf.serf.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.Replies;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.Stranger;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.QueryResponse;
import io.kserf.serf.wire.RelayMessage;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.swim.Address;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A cluster cannot be used to flood an address that a forged query or relay names. */
class StrangersInAClusterTest {
  private static final Address VICTIM = Address.ipv4(203, 0, 113, 7, 53);
  private static final int FLOOD = 5_000;

  /**
   * The per-second and burst limit of {@code AmplificationLimiter} for the IP address of a
   * non-member.
   */
  private static final int BYTES_PER_SECOND = 4096;

  private final SerfTestCluster cluster = new SerfTestCluster();
  private final Node a = cluster.start("a", s -> s.silent().queryResponseSizeLimit(4096));
  private final Stranger member = Stranger.among(cluster, a);
  private final Sink victim = new Sink();

  StrangersInAClusterTest() {
    cluster.connect(VICTIM, victim);
  }

  /** Counts received packets and bytes. */
  private static final class Sink implements SerfTestCluster.Peer {
    private int packets;
    private int bytes;

    @Override
    public void onDatagram(Address from, byte[] datagram) {
      packets++;
      bytes += datagram.length + 28;
    }

    @Override
    public byte @Nullable [] onStream(Address from, byte[] request) {
      return null;
    }
  }

  private static QueryMessage query(int number, Address source, String name, int relayFactor) {
    return new QueryMessage(
        1 + number % 100,
        number,
        source.ip(),
        source.port(),
        name,
        null,
        QueryMessage.ACK,
        relayFactor,
        1_000_000_000,
        "load",
        null);
  }

  private void floodFor10Seconds(IntFunction<SerfMessage> message) {
    for (int i = 0; i < FLOOD; i++) {
      member.send(message.apply(i));
      cluster.advance(Duration.ofSeconds(10).dividedBy(FLOOD));
    }
    cluster.advance(Duration.ofSeconds(1));
  }

  private void assertBounded() {
    assertThat(victim.bytes)
        .isLessThanOrEqualTo(12 * BYTES_PER_SECOND)
        .isGreaterThan(5 * BYTES_PER_SECOND);
  }

  @Test
  void acksOfForgedQueriesToAVictimAreLimited() {
    floodFor10Seconds(i -> query(i, VICTIM, "victim", 0));

    assertBounded();
    assertThat(a.seen.queries()).hasSize(FLOOD);
  }

  @Test
  void responsesToForgedQueriesAreLimited() {
    floodFor10Seconds(
        i -> {
          a.seen.queries().forEach(query -> query.responder().respond(new byte[1000]));
          a.seen.events.clear();
          return query(i, VICTIM, "victim", 0);
        });

    assertBounded();
  }

  @Test
  void theNameOfAMemberDoesNotLiftTheLimitOfAnotherAddress() {
    floodFor10Seconds(i -> query(i, VICTIM, i % 2 == 0 ? "stranger" : "a", 0));

    assertBounded();
  }

  @Test
  void aMissingNameDoesNotLiftTheLimit() {
    floodFor10Seconds(i -> query(i, VICTIM, "", 0));

    assertBounded();
  }

  @Test
  void relayedMessagesToAVictimCountAgainstTheSameLimit() {
    floodFor10Seconds(i -> query(i, VICTIM, "victim", 1));

    int relayed =
        member.received(RelayMessage.class).stream().mapToInt(relay -> relay.encode().length).sum();
    assertThat(relayed).isPositive();
    assertThat(relayed + victim.bytes).isLessThanOrEqualTo(12 * BYTES_PER_SECOND);
  }

  @Test
  void forgedRelaysAreLimitedAsWell() {
    byte[] inner = new byte[300];
    new SplittableRandom(1).nextBytes(inner);
    floodFor10Seconds(i -> new RelayMessage(VICTIM.ip(), VICTIM.port(), "", "victim", inner));

    assertBounded();
  }

  @Test
  void droppedResponsesAreCountedAndLogged() {
    for (int i = 0; i < 1000; i++) {
      member.send(query(i, VICTIM, "victim", 0));
    }
    cluster.advance(Duration.ofSeconds(1));

    assertThat(a.seen.counters).containsEntry("serf.query_unanswered", 1000L - victim.packets);
    assertThat(a.seen.log)
        .filteredOn(line -> line.contains("Dropped a query response to 203.0.113.7:53"))
        .hasSize(1);
  }

  @Test
  void allQueriesOfAMemberAreAnswered() {
    for (int i = 0; i < 1000; i++) {
      member.send(query(i, Stranger.ADDRESS, "stranger", 1));
    }
    cluster.advance(Duration.ofSeconds(1));

    assertThat(member.received(QueryResponse.class)).hasSize(1000);
    assertThat(member.received(RelayMessage.class)).hasSize(1000);
  }

  @Test
  void aMemberOfAnOldVersionWithoutASourceNameIsAnsweredToo() {
    for (int i = 0; i < 1000; i++) {
      member.send(query(i, Stranger.ADDRESS, "", 0));
    }
    cluster.advance(Duration.ofSeconds(1));

    assertThat(member.received(QueryResponse.class)).hasSize(1000);
  }

  @Test
  void relaysToAMemberAreNotBounded() {
    byte[] answer = new QueryResponse(1, 1, "b", 0, new byte[300]).encode();
    for (int i = 0; i < 1000; i++) {
      member.send(
          new RelayMessage(Stranger.ADDRESS.ip(), Stranger.ADDRESS.port(), "", "stranger", answer));
    }
    cluster.advance(Duration.ofSeconds(1));

    assertThat(member.received(QueryResponse.class)).hasSize(1000);
  }

  @Test
  void aMemberThatIsNotKnownYetGetsALimitedNumberOfAnswersASecond() {
    for (int i = 0; i < 25; i++) {
      member.send(query(i, VICTIM, "newcomer", 0));
    }
    cluster.advance(Duration.ofSeconds(1));

    assertThat(victim.packets).isEqualTo(25);
  }

  @Test
  void aMemberAnswersAllQueriesOfItsOwn() {
    var replies = new Replies();
    for (int i = 0; i < 1000; i++) {
      replies.sendQuery(a, Replies.acknowledged(0));
    }
    cluster.advance(Duration.ofSeconds(1));

    assertThat(replies.received()).filteredOn("ack a"::equals).hasSize(1000);
  }
}
