package io.kserf.swim.instance;

import static io.kserf.swim.Instance.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.AllowedSources;
import io.kserf.swim.Cidr;
import io.kserf.swim.Instance;
import io.kserf.swim.Keyring;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.MessageCodec;
import io.kserf.swim.wire.PacketCodec;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Dropped input is counted once, by its reason. */
class DroppedTest {
  private static final List<String> REASONS =
      List.of(
          "malformed",
          "label",
          "undecryptable",
          "checksum",
          "too_large",
          "source_rejected",
          "rate_limited",
          "misdirected");
  private static final byte[] PING = MessageCodec.encode(new Message.Ping(1, "", null, 0, ""));

  private static Keyring key(int first) {
    byte[] key = new byte[16];
    key[0] = (byte) first;
    return new Keyring(List.of(key));
  }

  private static byte[] packet(String label, Keyring keyring, byte[] message, boolean crc) {
    return new PacketCodec(label, true, keyring, new Random(1)).encode(message, crc);
  }

  private static void assertDropped(Instance self, String reason, byte[] datagram) {
    self.swim.onDatagram(address(9), datagram);
    assertCounted(self, reason);
  }

  private static void assertCounted(Instance self, String reason) {
    for (String each : REASONS) {
      assertThat(self.telemetry.count("memberlist.dropped." + each))
          .as(each)
          .isEqualTo(each.equals(reason) ? 1 : 0);
    }
  }

  @Test
  void unknownBytesAreMalformed() {
    assertDropped(Instance.started(), "malformed", new byte[] {99, 1});
  }

  @Test
  void anotherClustersLabelIsDistinguishedFromAMalformedOne() {
    var blue = Instance.started(settings -> settings.label = "blue");
    assertDropped(blue, "label", packet("red", Keyring.disabled(), PING, false));
    assertDropped(
        Instance.started(settings -> settings.label = "blue"),
        "label",
        packet("", Keyring.disabled(), PING, false));
    assertDropped(Instance.started(), "malformed", new byte[] {(byte) 244, 9, 'x'});
  }

  @Test
  void packetsWithAnotherKeyOrWithoutEncryptionAreUndecryptable() {
    var secret = Instance.started(settings -> {}, key(1));
    assertDropped(secret, "undecryptable", packet("", key(2), PING, false));
    assertDropped(
        Instance.started(settings -> {}, key(1)),
        "undecryptable",
        packet("", Keyring.disabled(), PING, false));
  }

  @Test
  void aPacketDamagedOnTheWayIsCountedUnderChecksum() {
    byte[] damaged = packet("", Keyring.disabled(), PING, true);
    damaged[damaged.length - 1]++;
    assertDropped(Instance.started(), "checksum", damaged);
  }

  @Test
  void aPacketThatInflatesBeyondTheLimitIsTooLarge() {
    byte[] large = MessageCodec.encode(new Message.User(new byte[300_000]));
    assertDropped(Instance.started(), "too_large", packet("", Keyring.disabled(), large, false));
  }

  @Test
  void aPacketFromOutsideTheAllowedNetworksIsCountedUnderUnheard() {
    var closed =
        Instance.started(
            settings ->
                settings.allowedSources =
                    new AllowedSources(List.of(Cidr.parse("192.168.0.0/16")), false));
    assertDropped(closed, "source_rejected", packet("", Keyring.disabled(), PING, false));
  }

  @Test
  void aPingForAnotherMemberIsMisdirected() {
    var self = Instance.started();
    self.receive(address(9), new Message.Ping(7, "other", null, 0, ""));
    assertCounted(self, "misdirected");
  }

  @Test
  void aStreamUnderAnotherKeyIsUndecryptableAsAPacketIs() {
    var secret = Instance.started(settings -> {}, key(1));
    secret.swim.onStream(address(9), new byte[] {10, 0, 0, 0, 30, 1, 2, 3});
    assertThat(
            REASONS.stream()
                .mapToLong(reason -> secret.telemetry.count("memberlist.dropped." + reason))
                .sum())
        .isEqualTo(1);
  }
}
