package io.kserf.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that a typical packet has the effect on a member that its benchmark describes. */
class ReceivingMemberTest {
  private static final int MEMBERS = 11;
  private static final int FIRST_EVENTS = MEMBERS + 1;

  private final TypicalPacket packet = new TypicalPacket();

  @ParameterizedTest
  @EnumSource
  void aTypicalPacketChangesNothingTheSecondTime(PacketLayers layers) {
    var receiver = new ReceivingMember(layers.keyring());
    receiver.receive(packet.gossip(layers));
    receiver.settle();
    long sent = receiver.receive(packet.gossip(layers));

    receiver.passTime(Duration.ofMillis(100));

    assertThat(receiver.members()).isEqualTo(MEMBERS);
    assertThat(receiver.events()).isEqualTo(FIRST_EVENTS);
    assertThat(receiver.receive(packet.gossip(layers))).as("datagrams sent").isEqualTo(sent);
  }

  @ParameterizedTest
  @EnumSource
  void aPingIsAnsweredWithOneDatagram(PacketLayers layers) {
    var receiver = new ReceivingMember(layers.keyring());
    receiver.receive(packet.gossip(layers));
    receiver.settle();
    long sent = receiver.receive(packet.gossip(layers));

    assertThat(receiver.receive(packet.ping(layers))).isEqualTo(sent + 1);
  }

  @ParameterizedTest
  @EnumSource
  void eachPacketOfNewMessagesCausesAnEvent(PacketLayers layers) {
    var receiver = new ReceivingMember(layers.keyring());
    receiver.receive(packet.gossip(layers));

    packet.newGossip(layers, 5).forEach(receiver::receive);

    assertThat(receiver.events()).isEqualTo(FIRST_EVENTS + 5);
  }
}
