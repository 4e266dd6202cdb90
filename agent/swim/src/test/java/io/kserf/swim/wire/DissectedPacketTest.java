package io.kserf.swim.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.dissector.DissectedPacket;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * The layers have the same limits as in {@link PacketCodec}, but any malformed part is an error.
 */
class DissectedPacketTest {
  private static final byte[] NACK = MessageCodec.encode(new Message.Nack(1));

  private static DissectedPacket open(byte[] datagram) {
    return DissectedPacket.open(datagram, "", Keyring.disabled());
  }

  private static byte[] nested(int depth) {
    byte[] bytes = NACK;
    for (int i = 0; i < depth; i++) {
      bytes = Compound.of(List.of(bytes));
    }
    return bytes;
  }

  @Test
  void layersAreDecodedSixteenDeep() {
    assertThat(open(nested(16)).content().type()).isEqualTo(MessageType.COMPOUND);
    assertThatThrownBy(() -> open(nested(17)))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessage("layers are nested deeper than 16");
  }

  @Test
  void allCompressedPartsTogetherInflateToABoundedSize() {
    byte[] part = Golden.compressed(MessageCodec.encode(new Message.User(new byte[100_000])));
    assertThat(open(Compound.of(List.of(part, part))).content().type())
        .isEqualTo(MessageType.COMPOUND);
    assertThatThrownBy(() -> open(Compound.of(List.of(part, part, part))))
        .isInstanceOf(MalformedMessageException.class);
  }

  @Test
  void aCompoundThatIsCutShortIsRefused() {
    byte[] compound = Compound.of(List.of(NACK, NACK));
    assertThatThrownBy(() -> open(Arrays.copyOf(compound, compound.length - 1)))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessage("Compound request had 1 truncated messages");
  }

  @Test
  void aChecksumOfOtherBytesIsRefused() {
    byte[] packet = Crc.wrap(NACK);
    packet[packet.length - 1] ^= 1;
    assertThatThrownBy(() -> open(packet))
        .hasMessageStartingWith("Got invalid checksum for UDP packet: ");
  }

  @Test
  void encryptionDetailsContainTheFingerprintOfTheKey() {
    var keyring = new Keyring(List.of(new byte[16]));
    var codec = new PacketCodec("", false, keyring, new SplittableRandom(1));
    var encryptionDetails =
        DissectedPacket.open(codec.encode(NACK, false), "", keyring).encryption().orElseThrow();

    assertThat(encryptionDetails.plaintext()).isEqualTo(NACK);
    assertThat(encryptionDetails.key()).isEqualTo(new byte[16]);
    assertThat(encryptionDetails).asString().contains(Keyring.fingerprint(new byte[16]));
  }
}
