package io.kserf.swim.gossip;

import static io.kserf.swim.Instance.META;
import static io.kserf.swim.Instance.address;
import static io.kserf.swim.Instance.alive;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Address;
import io.kserf.swim.Instance;
import io.kserf.swim.Keyring;
import io.kserf.swim.Pacing;
import io.kserf.swim.SwimSettings;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.runtime.SendFailedException;
import io.kserf.swim.wire.Message;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PacketSenderTest {
  private static final Keyring KEYRING = new Keyring(List.of(new byte[16]));

  /** As in memberlist, the two bytes for the length of the reply itself are not counted. */
  private static final int FULL_PACKET = 1400 + 2;

  private final Instance self = quiet(settings -> {}, Keyring.disabled());

  /** Starts an instance with an empty queue and without probes or gossip. */
  private static Instance quiet(Consumer<SwimSettings> change, Keyring keyring) {
    var instance =
        Instance.started(
            settings -> {
              settings.quiet();
              change.accept(settings);
            },
            keyring);
    while (!instance.gossiped().isEmpty()) {
      // Each reply carries the queued broadcasts, until they were sent often enough.
    }
    instance.sent.clear();
    return instance;
  }

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  @Property(tries = 60)
  void aReplyIsFilledUpToTheLimit(
      @ForAll @IntRange(min = 9, max = 50) int length, @ForAll boolean encrypted) {
    Instance any = quiet(settings -> {}, encrypted ? KEYRING : Keyring.disabled());
    for (int i = 0; i < 200; i++) {
      any.delegate.outgoing.add(new byte[length]);
    }
    List<Message> carried = any.gossiped();
    int size = any.sent.getLast().datagram().length;

    assertThat(carried).isNotEmpty().allMatch(Message.User.class::isInstance);
    assertThat(size).isLessThanOrEqualTo(FULL_PACKET);
    // Another message would have taken two bytes for its length and one for its type as well.
    assertThat(size + length + 3).isGreaterThan(FULL_PACKET);
  }

  @Test
  void theDelegateFillsTheRoomThatMembershipMessagesLeave() {
    for (int i = 2; i < 40; i++) {
      self.receive(alive(i, 1));
    }
    for (int i = 0; i < 100; i++) {
      self.delegate.outgoing.add(new byte[] {42});
    }
    List<Message> carried = self.gossiped();

    assertThat(self.sent.getLast().datagram().length).isBetween(FULL_PACKET - 3, FULL_PACKET);
    assertThat(carried).filteredOn(Message.Alive.class::isInstance).hasSizeBetween(10, 30);
    assertThat(carried).last().isInstanceOf(Message.User.class);
  }

  @Test
  void aTickOfGossipFillsItsPacketUpToTheLimit() {
    var talkative = Instance.started(settings -> settings.probeInterval = Duration.ZERO);
    talkative.addMembers(2);
    for (int i = 0; i < 200; i++) {
      talkative.delegate.outgoing.add(new byte[20]);
    }
    talkative.time.advanceMillis(200);

    // Checksums are not counted. Another message would have cost its length and 3 bytes.
    int size = talkative.sent.getFirst().datagram().length - 5;
    assertThat(size).isBetween(1400 - 22, 1400);
  }

  @Test
  void pingsAndIndirectPingsCarryBroadcasts() {
    var prober = Instance.started(settings -> settings.gossipNodes = 0);
    prober.addMembers(2, 3);
    for (int i = 0; i < 1_500; i++) {
      if (prober.delegate.outgoing.isEmpty()) {
        prober.delegate.outgoing.add(new byte[] {42});
      }
      prober.time.advanceMillis(1);
    }

    assertThat(prober.sent(Message.IndirectPing.class)).isNotEmpty();
    assertThat(prober.sent).allSatisfy(PacketSenderTest::assertCarriesBroadcasts);
  }

  @Test
  void acksAndNacksToMembersCarryBroadcasts() {
    self.addMembers(2, 3);
    self.sent.clear();
    byte[] requester = address(3).ip();
    self.delegate.outgoing.add(new byte[] {42});
    self.receive(address(3), new Message.Ping(1, "self", requester, 7946, "m3"));
    self.delegate.outgoing.add(new byte[] {42});
    self.receive(
        address(3),
        new Message.IndirectPing(2, address(2).ip(), 7946, "m2", true, requester, 7946, "m3"));
    self.delegate.outgoing.add(new byte[] {42});
    self.time.advanceMillis(500);

    assertThat(self.sent)
        .extracting(packet -> (Object) packet.messages().getFirst().getClass())
        .containsExactly(Message.Ack.class, Message.Ping.class, Message.Nack.class);
    assertThat(self.sent).allSatisfy(PacketSenderTest::assertCarriesBroadcasts);
  }

  private static void assertCarriesBroadcasts(Instance.Sent packet) {
    assertThat(packet.messages()).last().isInstanceOf(Message.User.class);
  }

  @Test
  void aLabelReducesTheRoomForMessages() {
    var labelled = quiet(settings -> settings.label = "cluster-1", Keyring.disabled());
    for (int i = 0; i < 100; i++) {
      labelled.delegate.outgoing.add(new byte[50]);
    }
    labelled.gossiped();

    assertThat(labelled.sent.getLast().datagram().length).isBetween(FULL_PACKET - 53, FULL_PACKET);
  }

  @Test
  void noCompoundHasMoreThan127Parts() {
    var large = quiet(settings -> settings.udpBufferSize = 9000, Keyring.disabled());
    for (int i = 0; i < 300; i++) {
      large.delegate.outgoing.add(new byte[] {1});
    }
    large.gossiped();

    assertThat(large.sent)
        .hasSize(3)
        .allSatisfy(packet -> assertThat(packet.messages()).hasSizeLessThanOrEqualTo(127));
    assertThat(large.sent(Message.User.class)).hasSize(300);
  }

  @Test
  void similarMessagesFillAPacketUpToItsCompressedSize() {
    var packets = tick(i -> ("deploy of build " + i).getBytes(UTF_8));

    assertThat(packets).allMatch(packet -> packet.datagram().length <= 1400 + 5);
    assertThat(packets).anyMatch(packet -> packet.messages().size() > 100);
    assertThat(packets).hasSizeLessThan(6);
  }

  @Test
  void messagesThatShrinkLessThanExpectedAreSentInMorePackets() {
    var random = new Random(1);
    var packets =
        tick(
            i -> {
              byte[] payload = new byte[20];
              if (i > 200) {
                random.nextBytes(payload);
              }
              return payload;
            });

    assertThat(packets).allMatch(packet -> packet.datagram().length <= 1400 + 5);
    assertThat(packets.stream().mapToInt(packet -> packet.messages().size()).sum()).isEqualTo(400);
  }

  /** The packets that a peer gets when 400 messages are queued at once. */
  private static List<Instance.Sent> tick(IntFunction<byte[]> payload) {
    var compressing =
        Instance.started(
            settings -> {
              settings.probeInterval = Duration.ZERO;
              settings.compression = true;
              settings.pacing = Pacing.EAGER;
            });
    compressing.addMembers(2);
    compressing.time.advance(Duration.ofSeconds(10));
    compressing.sent.clear();
    for (int i = 0; i < 400; i++) {
      compressing.delegate.outgoing.add(payload.apply(i));
    }
    compressing.time.advanceMillis(200);
    return compressing.sent;
  }

  @Test
  void aCompressedPacketIsSentOnlyIfItIsShorter() {
    var compressing = quiet(settings -> settings.compression = true, Keyring.disabled());
    compressing.swim.sendUser(address(2), new byte[500]);
    compressing.swim.sendUser(address(2), new byte[] {1, 2, 3});

    assertThat(compressing.sent.getFirst().datagram()[0]).isEqualTo((byte) 9);
    assertThat(compressing.sent.getLast().datagram()).containsExactly(8, 1, 2, 3);
  }

  @Test
  void aUserMessageGoesAloneAndWithoutChecksum() {
    self.addMembers(2);
    self.delegate.outgoing.add(new byte[] {42});
    self.swim.sendUser(address(2), new byte[] {1, 2, 3});

    assertThat(self.sent)
        .singleElement()
        .satisfies(packet -> assertThat(packet.datagram()).containsExactly(8, 1, 2, 3));
  }

  @Test
  void aMemberWhoseNameIsItsAddressGetsChecksumsInAllPackets() {
    self.receive(alive("10.0.0.2", address(2), 1, META));
    self.swim.sendUser(address(2), new byte[] {1, 2, 3});

    assertThat(self.sent.getLast().datagram()[0]).isEqualTo((byte) 0x0c);
  }

  @Test
  void aPacketThatCannotBeSentIsLoggedAndForgotten() {
    self.failSending(address(2), new SendFailedException("no route to host"));
    self.swim.sendUser(address(2), new byte[] {1});
    self.swim.sendUser(Address.of(new byte[3], 7946), new byte[] {1});

    assertThat(self.logged("Failed to send a packet to 10.0.0.2:7946: no route to host"))
        .hasSize(1);
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  @Test
  void everyByteSentIsCounted() {
    long before = self.telemetry.count("memberlist.udp.sent");
    self.swim.sendUser(address(2), new byte[] {1, 2, 3});

    assertThat(self.telemetry.count("memberlist.udp.sent") - before).isEqualTo(4);
  }
}
