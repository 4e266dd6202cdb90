package io.kserf.swim.probe;

import static io.kserf.swim.Instance.ADDRESS;
import static io.kserf.swim.Instance.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Address;
import io.kserf.swim.Instance;
import io.kserf.swim.Pacing;
import io.kserf.swim.SwimSettings;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.wire.Message;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PingResponderTest {
  private static final Address NON_MEMBER = Address.ipv4(10, 9, 9, 9, 5555);

  private final Instance self = Instance.started(SwimSettings::quiet);

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  @Test
  void thePingOfANonMemberIsAnsweredAtItsSource() {
    self.delegate.ackPayload = new byte[] {1, 2, 3};
    self.receive(NON_MEMBER, new Message.Ping(7, "self", null, 0, ""));

    assertThat(self.sent).singleElement().returns(NON_MEMBER, Instance.Sent::to);
    assertThat(onlyAck())
        .usingRecursiveComparison()
        .isEqualTo(new Message.Ack(7, new byte[] {1, 2, 3}));
  }

  @Test
  void anEmptyPayloadIsNone() {
    self.receive(NON_MEMBER, new Message.Ping(7, "self", null, 0, ""));

    assertThat(onlyAck().payload()).isNull();
  }

  @Test
  void aPingCanAskForNoPayload() {
    self.delegate.ackPayload = new byte[] {1, 2, 3};
    self.receive(NON_MEMBER, new Message.Ping(7, "self", null, 0, "").withoutPayload());

    assertThat(onlyAck().payload()).isNull();
  }

  @Test
  void theSourceThatAPingStatesIsAnswered() {
    self.receive(NON_MEMBER, new Message.Ping(7, "self", address(4).ip(), 7000, "m4"));

    assertThat(self.sent.getFirst().to()).isEqualTo(address(4).withPort(7000));
  }

  @Test
  void anIncompleteSourceIsIgnored() {
    self.receive(NON_MEMBER, new Message.Ping(7, "self", address(4).ip(), 0, "m4"));
    self.receive(NON_MEMBER, new Message.Ping(7, "self", new byte[] {1, 2}, 7000, "m4"));
    self.receive(NON_MEMBER, new Message.Ping(7, "self", null, 7000, "m4"));

    assertThat(self.sent).extracting(Instance.Sent::to).containsOnly(NON_MEMBER).hasSize(3);
  }

  @Test
  void aPingWithoutANameIsForItsReceiver() {
    self.receive(NON_MEMBER, new Message.Ping(7, "", null, 0, ""));

    assertThat(onlyAck().seqNo()).isEqualTo(7);
  }

  @Test
  void aPingForAnotherMemberIsNotAnswered() {
    self.receive(NON_MEMBER, new Message.Ping(7, "other", null, 0, ""));

    assertThat(self.sent).isEmpty();
    assertThat(self.logged("Got ping for unexpected node 'other' from=10.9.9.9:5555")).hasSize(1);
  }

  @Test
  void anIndirectPingPingsItsTargetInThisMembersName() {
    self.receive(address(3), indirect(50, true));

    assertThat(self.sent).singleElement().returns(address(2), Instance.Sent::to);
    assertThat(self.sent(Message.Ping.class))
        .singleElement()
        .usingRecursiveComparison()
        .ignoringFields("seqNo")
        .isEqualTo(new Message.Ping(0, "m2", ADDRESS.ip(), ADDRESS.port(), "self"));
  }

  @Test
  void theAckIsPassedOnWithTheRequestersNumberAndWithoutPayload() {
    self.receive(address(3), indirect(50, true));
    long seqNo = self.sent(Message.Ping.class).getFirst().seqNo();
    self.time.advanceMillis(499);
    self.receive(address(2), new Message.Ack(seqNo, new byte[] {1}));
    self.time.advanceMillis(100);

    assertThat(self.sent.getLast().to()).isEqualTo(address(3));
    assertThat(onlyAck()).isEqualTo(new Message.Ack(50, null));
    assertThat(self.sent(Message.Nack.class)).isEmpty();
  }

  @Test
  void withoutAnAckANackFollowsAfterTheProbeTimeout() {
    self.receive(address(3), indirect(50, true));
    self.time.advanceMillis(499);
    assertThat(self.sent(Message.Nack.class)).isEmpty();

    self.time.advanceMillis(1);
    assertThat(self.sent.getLast().to()).isEqualTo(address(3));
    assertThat(self.sent(Message.Nack.class)).containsExactly(new Message.Nack(50));
  }

  @Test
  void aNackIsInTimeForTheProbeOfTheRequester() {
    var self = Instance.started(settings -> settings.pacing = Pacing.EAGER);
    self.receive(address(3), indirect(50, true));
    self.time.advanceMillis(399);
    assertThat(self.sent(Message.Nack.class)).isEmpty();

    self.time.advanceMillis(1);
    assertThat(self.sent(Message.Nack.class)).containsExactly(new Message.Nack(50));
  }

  @Test
  void noNackIsSentUnlessRequested() {
    self.receive(address(3), indirect(50, false));
    self.time.advanceMillis(2000);

    assertThat(self.sent(Message.Nack.class)).isEmpty();
  }

  @Test
  void anAckAfterTheProbeTimeoutIsNotPassedOn() {
    self.receive(address(3), indirect(50, true));
    long seqNo = self.sent(Message.Ping.class).getFirst().seqNo();
    self.time.advanceMillis(501);
    self.receive(address(2), new Message.Ack(seqNo, null));

    assertThat(self.sent(Message.Ack.class)).isEmpty();
  }

  @Test
  void theSourceThatAnIndirectPingStatesIsAnswered() {
    self.receive(
        NON_MEMBER,
        new Message.IndirectPing(
            50, address(2).ip(), 7946, "m2", true, address(4).ip(), 7000, "m4"));
    self.time.advanceMillis(500);

    assertThat(self.sent.getLast().to()).isEqualTo(address(4).withPort(7000));
  }

  @Test
  void aTargetWithoutAPortHasTheDefaultPort() {
    self.receive(
        NON_MEMBER, new Message.IndirectPing(50, address(2).ip(), 0, "m2", true, null, 0, ""));

    assertThat(self.sent.getFirst().to()).isEqualTo(address(2));
  }

  @Test
  void aTargetWithAnInvalidAddressIsRefused() {
    self.receive(
        NON_MEMBER, new Message.IndirectPing(50, new byte[3], 7946, "m2", true, null, 0, ""));

    assertThat(self.sent).isEmpty();
    assertThat(self.telemetry.count("memberlist.dropped.malformed")).isEqualTo(1);
  }

  @Test
  void aFloodOfIndirectPingsIsBounded() {
    self.addMembers(2);
    for (int i = 0; i < 5000; i++) {
      self.receive(NON_MEMBER, indirect(i, false));
    }
    assertThat(self.sent(Message.Ping.class)).hasSize(4096);

    assertThat(self.logged("too many at once")).hasSize(1);

    self.receive(
        address(2), new Message.Ack(self.sent(Message.Ping.class).getLast().seqNo(), null));
    self.receive(NON_MEMBER, indirect(1, false));
    self.receive(NON_MEMBER, indirect(2, false));
    assertThat(self.sent(Message.Ping.class)).as("an ack makes room for one").hasSize(4097);

    self.time.advanceMillis(500);
    for (int i = 0; i < 5000; i++) {
      self.receive(NON_MEMBER, indirect(i, false));
    }
    assertThat(self.sent(Message.Ping.class)).as("so does the timeout").hasSize(4097 + 4096);
  }

  /** An ack would mean that another member has this name. */
  @Test
  void aMemberDoesNotAnswerItsOwnPing() {
    assertThat(
            self.receiveStream(new Message.Ping(0, "self", ADDRESS.ip(), ADDRESS.port(), "self")))
        .isNull();
    assertThat(self.receiveStream(new Message.Ping(0, "self", address(3).ip(), 7946, "self")))
        .isInstanceOf(Message.Ack.class);
  }

  private static Message.IndirectPing indirect(long seqNo, boolean nack) {
    return new Message.IndirectPing(seqNo, address(2).ip(), 7946, "m2", nack, null, 0, "");
  }

  private Message.Ack onlyAck() {
    assertThat(self.sent(Message.Ack.class)).hasSize(1);
    return self.sent(Message.Ack.class).getFirst();
  }
}
