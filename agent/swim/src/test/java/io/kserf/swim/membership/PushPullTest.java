package io.kserf.swim.membership;

import static io.kserf.swim.Instance.META;
import static io.kserf.swim.Instance.VERSIONS;
import static io.kserf.swim.Instance.address;
import static io.kserf.swim.Instance.dead;
import static io.kserf.swim.Instance.left;
import static io.kserf.swim.Instance.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Address;
import io.kserf.swim.Instance;
import io.kserf.swim.Pacing;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.Message.NodeState;
import io.kserf.swim.wire.Message.PushPull;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PushPullTest {
  private static final byte[] NO_STATE = {};

  private Instance self = Instance.started().withHealthyPeers();

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  @Test
  void theResponseContainsMembersInAllStates() {
    self.addMembers(2, 3, 4, 5);
    self.receive(suspect(3, 1, "m9"));
    self.receive(dead(4, 1));
    self.receive(left(5, 1));
    self.delegate.localState = new byte[] {9, 8, 7};
    var answer = exchange(true);

    var states = new TreeMap<String, Integer>();
    answer.nodes().forEach(node -> states.put(node.name(), node.state()));
    assertThat(states).hasToString("{m2=0, m3=1, m4=2, m5=3, self=0}");
    assertThat(answer.userState()).containsExactly(9, 8, 7);
    assertThat(answer.join()).isTrue();
  }

  @Test
  void theAnswerHasTheJoinFlagOfTheRequest() {
    assertThat(exchange(false).join()).isFalse();
  }

  @Test
  void theAnswerIsTheStateBeforeTheMerge() {
    assertThat(exchange(true, node(2, 1, MemberState.ALIVE)).nodes()).hasSize(1);
    assertThat(exchange(true).nodes()).hasSize(2);
  }

  @Test
  void aPushPullAddsTheMembersOfTheOtherSide() {
    exchange(false, node(2, 5, MemberState.ALIVE));

    assertThat(self.stateOf("m2")).isEqualTo("alive@5");
    assertThat(self.delegate.events).endsWith("join m2");
  }

  @Test
  void aDeadMemberOfTheOtherSideBecomesOnlySuspect() {
    self.addMembers(2);
    exchange(false, node(2, 1, MemberState.DEAD));

    assertThat(self.stateOf("m2")).isEqualTo("suspect@1");
    assertThat(self.gossiped()).contains(new Message.Suspect(1, "m2", "self"));
  }

  @Test
  void aSuspicionIsGossipedInThisMembersName() {
    self.addMembers(2);
    exchange(false, node(2, 1, MemberState.SUSPECT));

    assertThat(self.gossiped()).contains(new Message.Suspect(1, "m2", "self"));
  }

  @Test
  void aLeaveIsTakenOverAsALeave() {
    self.addMembers(2);
    exchange(false, node(2, 1, MemberState.LEFT));

    assertThat(self.stateOf("m2")).isEqualTo("left@1");
    assertThat(self.gossiped()).contains(left(2, 1));
  }

  @Test
  void aNewLeaveIsSentToItsMemberWhichMayHaveRestarted() {
    self = Instance.started(settings -> settings.pacing = Pacing.EAGER).withHealthyPeers();
    self.addMembers(2, 3);
    self.sent.clear();
    exchange(false, node(2, 4, MemberState.LEFT), node(3, 0, MemberState.LEFT));
    exchange(false, node(2, 4, MemberState.LEFT));

    assertThat(self.sent)
        .singleElement()
        .satisfies(
            packet -> {
              assertThat(packet.to()).isEqualTo(Instance.address(2));
              assertThat(packet.messages()).containsExactly(left(2, 4));
            });
  }

  @Test
  void unknownMembersThatAreNotAliveAreNotAdded() {
    exchange(
        false,
        node(2, 1, MemberState.SUSPECT),
        node(3, 1, MemberState.DEAD),
        node(4, 1, MemberState.LEFT));

    assertThat(self.swim.members()).hasSize(1);
  }

  @Test
  void aStaleEntryOfThisMemberItselfIsRefuted() {
    exchange(true, node("self", Instance.ADDRESS, 4, MemberState.DEAD));

    assertThat(self.stateOf("self")).isEqualTo("alive@5");
  }

  @Test
  void theUserStateIsPassedToTheDelegate() {
    self.receiveStream(new PushPull(true, List.of(), new byte[] {1, 2}));
    exchange(false);

    assertThat(self.delegate.remoteStates).containsExactly(new byte[] {1, 2});
  }

  @Test
  void aMalformedEntryDoesNotAffectTheOthers() {
    exchange(
        false,
        new NodeState("m2", address(2).ip(), 7946, META, 1, 17, VERSIONS),
        new NodeState("m3", new byte[5], 7946, META, 1, 0, VERSIONS),
        node(4, 1, MemberState.ALIVE));

    assertThat(self.stateOf("m2")).isEqualTo("unknown");
    assertThat(self.stateOf("m3")).isEqualTo("unknown");
    assertThat(self.stateOf("m4")).isEqualTo("alive@1");
    assertThat(self.telemetry.count("memberlist.dropped.malformed")).isEqualTo(2);
  }

  @Test
  void aClusterWithAnotherProtocolIsAnsweredButNotMerged() {
    var incompatible =
        new NodeState("m2", address(2).ip(), 7946, META, 1, 0, new byte[] {1, 5, 2, 7, 9, 8});
    var answer = exchange(true, incompatible, node(3, 1, MemberState.ALIVE));

    assertThat(answer.nodes()).hasSize(1);
    assertThat(self.swim.members()).hasSize(1);
    assertThat(
            self.logged(
                "Failed push/pull merge: Node 'm2' delegate protocol version (8) is incompatible:"
                    + " [7, 5] from=10.0.0.99:7946"))
        .hasSize(1);
  }

  @Test
  void stateIsExchangedPeriodicallyWithAnAliveMember() {
    self.addMembers(2, 3, 4);
    self.receive(dead(3, 1));
    self.receive(suspect(4, 1, "m9"));
    self.time.advance(Duration.ofSeconds(61));

    assertThat(pushPulls()).isNotEmpty();
    var first = pushPulls().getFirst();
    assertThat(first.to()).isEqualTo(address(2));
    assertThat(first.timeout()).isEqualTo(Duration.ofSeconds(10));
    assertThat(((PushPull) first.request()).join()).isFalse();
    self.answer(first, new PushPull(false, List.of(node(7, 1, MemberState.ALIVE)), NO_STATE));
    assertThat(self.stateOf("m7")).isEqualTo("alive@1");
  }

  @Test
  void aFailedExchangeDoesNotEndTheSeries() {
    self.addMembers(2);
    self.time.advance(Duration.ofSeconds(61));
    int before = pushPulls().size();
    pushPulls().getLast().reply().failed(new SwimException("connection refused"));
    self.time.advance(Duration.ofSeconds(30));

    assertThat(pushPulls()).hasSize(before + 1);
    assertThat(self.logged("Push/Pull with m2 failed: connection refused")).hasSize(1);
  }

  @Test
  void aLargeClusterExchangesLessOften() {
    for (int i = 2; i <= 33; i++) {
      self.addMembers(i);
    }
    self.time.advance(Duration.ofSeconds(90));
    int before = pushPulls().size();
    self.time.advance(Duration.ofSeconds(120));

    assertThat(pushPulls()).hasSize(before + 2);
  }

  @Test
  void aMemberAloneExchangesNothing() {
    self.time.advance(Duration.ofMinutes(5));

    assertThat(self.exchanges).isEmpty();
  }

  @Test
  void aStreamPingIsAnsweredWithoutPayload() {
    self.delegate.ackPayload = new byte[] {1};

    assertThat(self.receiveStream(new Message.Ping(5, "self", null, 0, "")))
        .isEqualTo(new Message.Ack(5, null));
  }

  @Test
  void aStreamPingForAnotherMemberIsClosed() {
    assertThat(self.receiveStream(new Message.Ping(5, "other", null, 0, ""))).isNull();
  }

  @Test
  void aUserMessageOverAStreamIsDelivered() {
    assertThat(self.receiveStream(new Message.User(new byte[] {3, 4}))).isNull();
    assertThat(self.delegate.userMessages).containsExactly(new byte[] {3, 4});
  }

  @Test
  void aStreamThatBeginsWithAReplyIsClosed() {
    assertThat(self.receiveStream(new Message.Ack(5, null))).isNull();
    assertThat(self.telemetry.count("memberlist.dropped.malformed")).isEqualTo(1);
  }

  private PushPull exchange(boolean join, NodeState... nodes) {
    return (PushPull) self.receiveStream(new PushPull(join, List.of(nodes), NO_STATE));
  }

  private List<Instance.Exchange> pushPulls() {
    return self.exchanges.stream()
        .filter(exchange -> exchange.request() instanceof PushPull)
        .toList();
  }

  private static NodeState node(int number, long incarnation, MemberState state) {
    return node(Instance.name(number), address(number), incarnation, state);
  }

  private static NodeState node(String name, Address address, long incarnation, MemberState state) {
    return new NodeState(
        name, address.ip(), address.port(), META, incarnation, state.ordinal(), VERSIONS);
  }

  @Test
  void anAliveEntryOfThisMemberWithOldMetaIsRefuted() {
    Address own = Instance.ADDRESS;
    exchange(true, new NodeState("self", own.ip(), own.port(), new byte[] {1}, 1, 0, VERSIONS));

    assertThat(self.stateOf("self")).isEqualTo("alive@2");
  }
}
