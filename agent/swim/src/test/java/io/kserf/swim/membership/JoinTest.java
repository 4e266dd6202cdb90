package io.kserf.swim.membership;

import static io.kserf.swim.Instance.META;
import static io.kserf.swim.Instance.VERSIONS;
import static io.kserf.swim.Instance.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Address;
import io.kserf.swim.Instance;
import io.kserf.swim.Outcome;
import io.kserf.swim.Pacing;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.Message.ErrorResponse;
import io.kserf.swim.wire.Message.NodeState;
import io.kserf.swim.wire.Message.Ping;
import io.kserf.swim.wire.Message.PushPull;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JoinTest {
  private static final int LARGE_CLUSTER = 33;

  private final Instance self = Instance.started();
  private final Outcome<Integer> outcome = new Outcome<>();
  private int ended;

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  @Test
  void addressesAreContactedOneAfterTheOther() {
    join(address(2), address(3));
    assertThat(self.exchanges).hasSize(1);
    assertThat(self.exchanges.getFirst().to()).isEqualTo(address(2));
    assertThat(self.exchanges.getFirst().timeout()).isEqualTo(Duration.ofSeconds(10));
    var request = (PushPull) self.exchanges.getFirst().request();
    assertThat(request.join()).isTrue();
    assertThat(request.nodes()).extracting(NodeState::name).containsExactly("self");

    accept();
    assertThat(self.exchanges).hasSize(2);
    assertThat(outcome.all()).isEmpty();
    accept();
    assertThat(outcome.all()).containsExactly("ok 2");
    assertThat(self.stateOf("m2")).isEqualTo("alive@1");
  }

  @Test
  void oneContactIsEnough() {
    join(address(2), address(3));
    refuse("connection refused");
    accept();

    assertThat(outcome.all()).containsExactly("ok 1");
  }

  @Test
  void anAddressThatDoesNotAnswerDoesNotDelayOthers() {
    join(address(9), address(8), address(2));
    assertThat(self.exchanges).hasSize(1);

    self.time.advanceMillis(250);
    assertThat(self.exchanges).hasSize(2);
    self.time.advanceMillis(250);
    assertThat(self.exchanges).hasSize(3);
    accept();

    assertThat(self.stateOf("m2")).isEqualTo("alive@1");
  }

  @Test
  void aJoinSucceedsTwoSecondsAfterTheFirstContactWithoutTheOthers() {
    join(address(9), address(2), address(3), address(8));
    self.time.advanceMillis(250);
    accept();
    accept();
    self.time.advanceMillis(1_999);
    assertThat(outcome.all()).isEmpty();
    self.time.advanceMillis(1);
    assertThat(outcome.all()).containsExactly("ok 2");

    self.exchanges.forEach(exchange -> exchange.reply().failed(new SwimException("i/o timeout")));
    assertThat(outcome.all()).hasSize(1);
  }

  @Test
  void anAnswerAfterTheJoinHasSucceededIsStillMerged() {
    join(address(2), address(3));
    self.time.advanceMillis(250);
    accept();
    self.time.advanceMillis(5_000);
    assertThat(outcome.all()).containsExactly("ok 1");
    assertThat(ended).isZero();

    var late = new NodeState("m3", address(3).ip(), 7946, META, 1, 0, VERSIONS);
    self.answer(self.exchanges.getFirst(), new PushPull(true, List.of(late), new byte[0]));

    assertThat(self.stateOf("m3")).isEqualTo("alive@1");
    assertThat(ended).isEqualTo(1);
  }

  @Test
  void theNumberOfAddressesTriedAtOnceIsBounded() {
    join(IntStream.range(10, 110).mapToObj(Instance::address).toArray(Address[]::new));
    self.time.advanceMillis(60_000);
    assertThat(self.exchanges).hasSize(Join.MAX_CONCURRENT);

    refuse("i/o timeout");
    assertThat(self.exchanges).hasSize(Join.MAX_CONCURRENT + 1);
  }

  @Test
  void withoutAnyContactTheReasonIsReported() {
    join(address(9));
    refuse("connection refused");

    assertThat(outcome.all())
        .containsExactly(
            "1 error occurred:\n\t* failed to join 10.0.0.9:7946: connection refused\n\n");
  }

  @Test
  void withoutAnyContactAllReasonsAreReported() {
    join(address(8), address(9));
    refuse("connection refused");
    refuse("i/o timeout");

    assertThat(outcome.all())
        .containsExactly(
            "2 errors occurred:\n"
                + "\t* failed to join 10.0.0.8:7946: connection refused\n"
                + "\t* failed to join 10.0.0.9:7946: i/o timeout\n\n");
  }

  @Test
  void aJoinWithoutAddressesSucceeds() {
    join();

    assertThat(outcome.all()).containsExactly("ok 0");
  }

  @Test
  void anAddressWithoutAPortHasTheDefaultPort() {
    join(address(2).withPort(0));

    assertThat(self.exchanges.getFirst().to()).isEqualTo(address(2));
  }

  @Test
  void anAddressThatCannotBeDialledIsAReasonToo() {
    join(Address.of(new byte[] {1, 2, 3}, 7946));

    assertThat(outcome.all()).singleElement().asString().contains("1 error occurred");
    assertThat(self.exchanges).isEmpty();
  }

  @Test
  void anErrorResponseIsReported() {
    join(address(9));
    self.answer(self.exchanges.getLast(), new ErrorResponse("too busy"));

    assertThat(outcome.all())
        .containsExactly(
            "1 error occurred:\n" + "\t* failed to join 10.0.0.9:7946: remote error: too busy\n\n");
  }

  @Test
  void aMissingKeyIsExplained() {
    join(address(9));
    self.answer(
        self.exchanges.getLast(),
        new ErrorResponse("encryption is configured but remote state is not encrypted"));

    assertThat(outcome.all())
        .singleElement()
        .asString()
        .contains("one side encrypts and the other does not: give both the same key, or none");
  }

  @Test
  void anotherKeyIsExplainedWhateverTheCaseOfTheText() {
    join(address(9));
    self.answer(
        self.exchanges.getLast(), new ErrorResponse("no installed keys could decrypt the message"));

    assertThat(outcome.all()).singleElement().asString().contains("the encryption keys differ");
  }

  @Test
  void aMalformedReplyIsAFailure() {
    join(address(9));
    self.exchanges.getLast().reply().succeeded(new byte[] {99, 1, 2});

    assertThat(outcome.all())
        .singleElement()
        .asString()
        .startsWith("1 error occurred:\n\t* failed to join 10.0.0.9:7946: unreadable reply: ");
  }

  @Test
  void aReplyThatIsNoPushPullIsAFailure() {
    join(address(9));
    self.answer(self.exchanges.getLast(), new Ping(1, "self", null, 0, ""));

    assertThat(outcome.all()).singleElement().asString().contains("the reply is not a push/pull");
  }

  @Test
  void aClusterOfAnotherProtocolIsNotJoined() {
    join(address(9));
    var node = new NodeState("m9", address(9).ip(), 7946, META, 1, 0, new byte[6]);
    self.answer(self.exchanges.getLast(), new PushPull(true, List.of(node), new byte[0]));

    assertThat(outcome.all())
        .singleElement()
        .asString()
        .contains("10.0.0.9:7946: Node 'm9' protocol version (0) is incompatible: [1, 0]");
    assertThat(self.stateOf("m9")).isEqualTo("unknown");
  }

  @Test
  void aNewMemberDoesNotGossipTheStateOfALargeCluster() {
    var newcomer = withEagerPacing();
    joinClusterOf(LARGE_CLUSTER, newcomer);

    assertThat(newcomer.stateOf("m2")).isEqualTo("alive@1");
    assertThat(newcomer.gossiped()).extracting(JoinTest::subject).containsExactly("self");
  }

  @Test
  void aMemberWithPeersGossipsTheStateOfTheClusterItJoins() {
    var member = withEagerPacing();
    member.addMembers(99);
    joinClusterOf(LARGE_CLUSTER, member);

    assertThat(member.gossiped()).extracting(JoinTest::subject).contains("m34");
  }

  @Test
  void inASmallClusterANewMemberGossipsItsState() {
    var newcomer = withEagerPacing();
    joinClusterOf(2, newcomer);

    assertThat(newcomer.gossiped()).extracting(JoinTest::subject).contains("m2", "m3");
  }

  @Test
  void withSerfsPacingANewMemberGossipsTheWholeState() {
    joinClusterOf(LARGE_CLUSTER, self);

    assertThat(self.gossiped()).extracting(JoinTest::subject).contains("m34");
  }

  private static Instance withEagerPacing() {
    return Instance.started(settings -> settings.pacing = Pacing.EAGER);
  }

  /** Joins a cluster of m2, m3 and so on. */
  private static void joinClusterOf(int members, Instance instance) {
    instance.swim.join(List.of(new JoinTarget("", address(2))), () -> {}, new Outcome<>());
    var nodes =
        IntStream.range(2, 2 + members)
            .mapToObj(i -> new NodeState("m" + i, address(i).ip(), 7946, META, 1, 0, VERSIONS))
            .toList();
    instance.answer(instance.exchanges.getLast(), new PushPull(true, nodes, new byte[0]));
  }

  private static String subject(Message gossip) {
    return gossip instanceof Message.Alive alive ? alive.node() : gossip.toString();
  }

  @Test
  void aJoinEndsWithTheInstance() {
    join(address(2), address(3));
    self.swim.stop();
    assertThat(outcome.all()).containsExactly("this member has stopped");

    accept();
    assertThat(outcome.all()).hasSize(1);
    assertThat(self.exchanges).hasSize(1);
  }

  @Test
  void aStoppedInstanceDoesNotJoin() {
    self.swim.stop();
    join(address(2));

    assertThat(outcome.all()).containsExactly("this member has stopped");
  }

  private void join(Address... addresses) {
    self.swim.join(
        Arrays.stream(addresses).map(address -> new JoinTarget("", address)).toList(),
        () -> ended++,
        outcome);
  }

  private void refuse(String reason) {
    self.exchanges.getLast().reply().failed(new SwimException(reason));
  }

  private void accept() {
    var node = new NodeState("m2", address(2).ip(), 7946, META, 1, 0, VERSIONS);
    self.answer(self.exchanges.getLast(), new PushPull(true, List.of(node), new byte[0]));
  }
}
