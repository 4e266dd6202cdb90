package io.kserf.swim.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Message.Nack;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PacketCodecTest {
  private final List<Message> messages = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();

  /** A sink for datagrams that are expected to be whole. */
  static PacketCodec.Sink collecting(List<Message> messages) {
    return sink(
        messages,
        new ArrayList<>() {
          @Override
          public boolean add(String error) {
            throw new AssertionError(error);
          }
        });
  }

  private static PacketCodec.Sink sink(List<Message> messages, List<String> errors) {
    return new PacketCodec.Sink() {
      @Override
      public void onMessage(Message message) {
        messages.add(message);
      }

      @Override
      public void onMalformed(MalformedMessageException cause) {
        errors.add(cause.logText());
      }
    };
  }

  private static PacketCodec plain() {
    return new PacketCodec("", false, Keyring.disabled(), new Random(1));
  }

  private static PacketCodec codec(String label, byte[]... keys) {
    return new PacketCodec(label, true, new Keyring(List.of(keys)), new Random(1));
  }

  private static byte[] key(int fill) {
    byte[] key = new byte[32];
    Arrays.fill(key, (byte) fill);
    return key;
  }

  private static byte[] nack(int seqNo) {
    return MessageCodec.encode(new Nack(seqNo));
  }

  private void open(PacketCodec codec, byte[] datagram) {
    codec.decode(datagram, sink(messages, errors));
  }

  @Test
  void aMalformedPartOfACompoundDoesNotAffectTheOthers() {
    byte[] unknown = {99, 1, 2};
    byte[] empty = {};
    open(plain(), Compound.of(List.of(nack(1), unknown, nack(2), empty, nack(3))));

    assertThat(messages).containsExactly(new Nack(1), new Nack(2), new Nack(3));
    assertThat(errors).containsExactly("msg type (99) not supported", "missing message type byte");
  }

  @Test
  void thePartsBeforeATruncatedOneAreRead() {
    byte[] compound = Compound.of(List.of(nack(1), nack(2), nack(3)));
    open(plain(), Arrays.copyOf(compound, compound.length - nack(3).length - 1));

    assertThat(messages).containsExactly(new Nack(1));
    assertThat(errors).containsExactly("Compound request had 2 truncated messages");
  }

  @Test
  void aCompoundWithoutAllItsLengthsIsDropped() {
    open(plain(), new byte[] {7, 5, 0, 16});

    assertThat(messages).isEmpty();
    assertThat(errors).containsExactly("Failed to decode compound request: truncated len slice");
  }

  @Test
  void aPacketForSeveralPeersIsCompressedOnce() {
    var codec = codec("");
    var results = new ArrayList<byte[]>();
    for (int i = 0; i < 8; i++) {
      results.add(codec.encode(packet(i), false));
    }
    for (int i = 0; i < 8; i++) {
      assertThat(codec.encode(packet(i), false)).isSameAs(results.get(i));
    }
    codec.encode(packet(8), false);
    assertThat(codec.encode(packet(0), false))
        .isNotSameAs(results.get(0))
        .isEqualTo(results.get(0));
  }

  private static byte[] packet(int i) {
    return MessageCodec.encode(new Message.User(("news " + i).repeat(50).getBytes(UTF_8)));
  }

  @Test
  void compressionIsKeptOnlyWhenItMakesTheMessageStrictlyShorter() {
    byte[] random = new byte[300];
    new Random(7).nextBytes(random);
    byte[] incompressible = MessageCodec.encode(new Message.User(random));
    byte[] compressible = MessageCodec.encode(new Message.User(new byte[300]));
    var codec = codec("");

    assertThat(codec.encode(incompressible, false)).isSameAs(incompressible);
    assertThat(codec.encode(compressible, false)).hasSizeLessThan(100).startsWith(9);
  }

  @Test
  void anyInstalledKeyOpensAPacketAndThePrimarySealsIt() {
    byte[] sealed = codec("", key(2)).encode(nack(1), false);
    open(codec("", key(1), key(2)), sealed);

    assertThat(messages).containsExactly(new Nack(1));
  }

  @Test
  void aKeyThatIsAddedLaterCountsAtOnce() {
    var keyring = new Keyring(List.of(key(1)));
    var receiver = new PacketCodec("", false, keyring, new Random(1));
    byte[] sealed = codec("", key(2)).encode(nack(1), false);

    open(receiver, sealed);
    assertThat(errors)
        .containsExactly("Decrypt packet failed: no installed keys could decrypt the message");
    keyring.add(key(2));
    open(receiver, sealed);
    assertThat(messages).containsExactly(new Nack(1));
  }

  @Test
  void aPlainPacketIsDroppedWhereTheClusterIsEncrypted() {
    open(codec("", key(1)), nack(1));

    assertThat(messages).isEmpty();
    assertThat(errors).containsExactly("Decrypt packet failed: unsupported encryption version 11");
  }

  @Test
  void aPacketOfAnotherLabelIsDropped() {
    byte[] blue = codec("blue").encode(nack(1), false);
    open(codec("red"), blue);
    open(codec(""), blue);
    open(codec("red"), nack(1));
    open(codec("blue"), new byte[] {(byte) 244, 0, 11});
    open(codec("blue"), new byte[] {(byte) 244, 9, 11});

    assertThat(messages).isEmpty();
    assertThat(errors)
        .containsExactly(
            "discarding packet with unacceptable label \"blue\": this cluster has \"red\"",
            "discarding packet with unacceptable label \"blue\": this cluster has \"\"",
            "discarding packet with unacceptable label \"\": this cluster has \"red\"",
            "label header cannot be empty when present",
            "cannot decode label; packet has been truncated");
  }

  @Test
  void theLabelIsAuthenticatedByEncryption() {
    byte[] blue = codec("blue", key(1)).encode(nack(1), false);
    byte[] grey = blue.clone();
    System.arraycopy("grey".getBytes(UTF_8), 0, grey, 2, 4);
    open(codec("grey", key(1)), grey);

    assertThat(errors)
        .containsExactly("Decrypt packet failed: no installed keys could decrypt the message");
  }

  @Test
  void aChangedBitFailsTheChecksum() {
    byte[] packet = plain().encode(nack(1), true);
    packet[packet.length - 1] ^= 1;
    open(plain(), packet);

    assertThat(messages).isEmpty();
    assertThat(errors)
        .singleElement()
        .asString()
        .startsWith("Got invalid checksum for UDP packet: ");
  }

  @Test
  void aChecksumInsideOfCompressionIsAnUnknownMessage() {
    open(plain(), Golden.compressed(Crc.wrap(nack(1))));

    assertThat(errors).containsExactly("msg type (12) not supported");
  }

  @Test
  void aFewBytesCannotContainThousandsOfMessages() {
    byte[] many = Compound.of(Collections.nCopies(255, nack(1)));
    open(plain(), Golden.compressed(Compound.of(Collections.nCopies(90, many))));

    assertThat(messages).hasSizeBetween(255, PacketCodec.MAX_PARTS);
    assertThat(errors).containsExactly("a datagram has more than 271 parts");
  }

  @Test
  void layersMayNestButNotWithoutEnd() {
    byte[] packet = nack(1);
    for (int i = 0; i < 8; i++) {
      packet = Golden.compressed(Compound.of(List.of(packet)));
    }
    open(plain(), packet);
    open(plain(), Golden.compressed(packet));

    assertThat(messages).containsExactly(new Nack(1));
    assertThat(errors).containsExactly("layers are nested deeper than 16");
  }

  @Test
  void allPartsOfADatagramTogetherInflateToABoundedSize() {
    byte[] bomb = Golden.compressed(MessageCodec.encode(new Message.User(new byte[100_000])));
    assertThat(bomb).hasSizeLessThan(1_000);
    open(plain(), Compound.of(List.of(bomb, bomb, bomb)));

    assertThat(messages).hasSize(2);
    assertThat(errors).singleElement().asString().contains("inflates to more than 62142 bytes");
  }

  @Test
  void theOverheadIsWhatLabelAndEncryptionAdd() {
    byte[] random = new byte[100];
    new Random(7).nextBytes(random);
    byte[] message = MessageCodec.encode(new Message.User(random));
    for (var codec : List.of(codec(""), codec("blue"), codec("", key(1)), codec("blue", key(1)))) {
      assertThat(codec.encode(message, false)).hasSize(message.length + codec.overhead());
    }
    assertThat(codec("blue", key(1)).overhead()).isEqualTo(2 + 4 + 29);
  }

  @Test
  void anExceptionOfTheSinkIsNotReportedAsAMalformedPart() {
    var thrown = new MalformedMessageException("the layer above fails");
    var codec = plain();
    byte[] compound = Compound.of(List.of(nack(1), nack(2)));
    var failing =
        new PacketCodec.Sink() {
          @Override
          public void onMessage(Message message) {
            throw thrown;
          }

          @Override
          public void onMalformed(MalformedMessageException cause) {
            errors.add(cause.logText());
          }
        };

    assertThatThrownBy(() -> codec.decode(compound, failing)).isSameAs(thrown);
    assertThat(errors).isEmpty();
  }
}
