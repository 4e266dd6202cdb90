package io.kserf.swim.wire;

import static io.kserf.swim.wire.StreamRole.CLIENT;
import static io.kserf.swim.wire.StreamRole.SERVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.wire.Message.Ack;
import io.kserf.swim.wire.Message.Nack;
import io.kserf.swim.wire.Message.NodeState;
import io.kserf.swim.wire.Message.PushPull;
import io.kserf.swim.wire.Message.User;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StreamCodecTest {
  private static final Ack ACK = new Ack(7, null);

  private static StreamCodec codec(String label, boolean compression, Keyring keyring) {
    return new StreamCodec(label, compression, keyring, new Random(1));
  }

  private static Keyring ring(int fill) {
    byte[] key = new byte[16];
    java.util.Arrays.fill(key, (byte) fill);
    return new Keyring(List.of(key));
  }

  private static void assertRefused(
      StreamCodec codec, byte[] stream, StreamRole writer, boolean isReported, String message) {
    assertThatThrownBy(() -> codec.decode(stream, writer))
        .isInstanceOfSatisfying(
            MalformedMessageException.class,
            e -> assertThat(e.isReportedToPeer()).isEqualTo(isReported))
        .hasMessage(message);
  }

  @Test
  void aStreamIsCompressedEvenIfItGrows() {
    var compressing = codec("", true, Keyring.disabled());
    byte[] stream = compressing.encode(ACK, CLIENT);
    assertThat(stream).startsWith(9).hasSizeGreaterThan(MessageCodec.encode(ACK).length);
    assertThat(codec("", false, Keyring.disabled()).decode(stream, CLIENT)).isEqualTo(ACK);
  }

  @Test
  void onlyTheClientSendsTheLabelButBothAuthenticateIt() {
    var blue = codec("blue", false, ring(1));
    byte[] dialled = blue.encode(ACK, CLIENT);
    byte[] answered = blue.encode(ACK, SERVER);

    assertThat(dialled).startsWith(244, 4, 'b', 'l', 'u', 'e', 10);
    assertThat(answered).startsWith(10).hasSize(dialled.length - 6);
    assertThat(blue.decode(dialled, CLIENT)).isEqualTo(ACK);
    assertThat(blue.decode(answered, SERVER)).isEqualTo(ACK);
    assertRefused(
        codec("", false, ring(1)),
        answered,
        SERVER,
        true,
        "no installed keys could decrypt the message");
  }

  @Test
  void anotherLabelIsNotReportedToThePeer() {
    byte[] blue = codec("blue", false, Keyring.disabled()).encode(ACK, CLIENT);
    assertRefused(
        codec("red", false, Keyring.disabled()),
        blue,
        CLIENT,
        false,
        "discarding stream with unacceptable label \"blue\": this cluster has \"red\"");
  }

  @Test
  void encryptionOnOneSideOnlyIsReportedToThePeer() {
    var plain = codec("", false, Keyring.disabled());
    var encrypted = codec("", false, ring(1));
    assertRefused(
        plain,
        encrypted.encode(ACK, CLIENT),
        CLIENT,
        true,
        "remote state is encrypted and encryption is not configured");
    assertRefused(
        encrypted,
        plain.encode(ACK, CLIENT),
        CLIENT,
        true,
        "encryption is configured but remote state is not encrypted");
    assertRefused(
        codec("", false, ring(2)),
        encrypted.encode(ACK, CLIENT),
        CLIENT,
        true,
        "no installed keys could decrypt the message");
  }

  /** Otherwise anyone who answers at a seed's address could add members to an encrypted cluster. */
  @Test
  void aReplyInClearIsRefusedLikeARequest() {
    assertRefused(
        codec("", false, ring(1)),
        codec("", false, Keyring.disabled()).encode(ACK, SERVER),
        SERVER,
        true,
        "encryption is configured but remote state is not encrypted");
  }

  @Test
  void anEncryptedLengthBeyondTheLimitIsRefused() {
    byte[] stream = {10, 1, 64, 0, 1, 1};
    assertRefused(
        codec("", false, ring(1)),
        stream,
        CLIENT,
        true,
        "remote node state is larger than limit (20971521)");
  }

  @Test
  void compressionMayHoldAMessageAndNothingElse() {
    var codec = codec("", false, Keyring.disabled());
    byte[] ack = MessageCodec.encode(ACK);
    assertThat(codec.decode(Golden.compressed(ack), CLIENT)).isEqualTo(ACK);
    assertRefused(
        codec,
        Golden.compressed(Golden.compressed(ack)),
        CLIENT,
        false,
        "Received invalid msgType (9)");
    assertRefused(
        codec, Golden.compressed(new byte[0]), CLIENT, true, "decompressed message is empty");
  }

  @Test
  void typesOfDatagramsDoNotBelongOnAStream() {
    var codec = codec("", false, Keyring.disabled());
    assertRefused(
        codec, MessageCodec.encode(new Nack(1)), CLIENT, false, "Received invalid msgType (11)");
    assertRefused(codec, new byte[0], CLIENT, false, "missing message type byte");
  }

  @Test
  void aPushPullThatClaimsMoreThanItContainsIsRefused() {
    var codec = codec("", false, Keyring.disabled());
    assertRefused(
        codec,
        header(1_048_577, 0),
        CLIENT,
        false,
        "number of nodes in header (1048577) exceeds limit");
    assertRefused(
        codec, header(-1, 0), CLIENT, false, "number of nodes in header (-1) exceeds limit");
    assertRefused(
        codec, header(0, 20_971_521), CLIENT, false, "user state length (20971521) exceeds limit");
    assertRefused(
        codec,
        header(1_048_576, 0),
        CLIENT,
        false,
        "push/pull claims 1048576 nodes, but only 0 bytes follow");
    assertThatThrownBy(() -> codec.decode(header(0, 20_971_520), CLIENT))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessageContaining("of 20971520 bytes are left");
  }

  private static byte[] header(int nodes, int userStateLength) {
    var out = new MsgpackWriter().rawByte(MessageType.PUSH_PULL).mapHeader(2);
    out.field("Nodes").signed(nodes).field("UserStateLen").signed(userStateLength);
    return out.toByteArray();
  }

  @Test
  void aPushPullDistinguishesNilFromEmpty() {
    var node = new NodeState("n", new byte[4], 7946, null, 0xffff_ffffL, 3, new byte[0]);
    var message = new PushPull(true, List.of(node, node), new byte[] {2, 1});
    for (boolean compression : new boolean[] {false, true}) {
      var codec = codec("", compression, ring(1));
      assertThat(codec.decode(codec.encode(message, SERVER), SERVER))
          .usingRecursiveComparison()
          .isEqualTo(message);
    }
  }

  @Test
  void aNodeMayComeAsAnArrayInTheOrderOfItsDeclaration() {
    var out = new MsgpackWriter().rawByte(MessageType.PUSH_PULL).arrayHeader(3);
    out.signed(1).signed(0).bool(true);
    out.arrayHeader(8).string("n").bytes(new byte[] {127, 0, 0, 1}).unsigned(7946).nil();
    out.unsigned(3).signed(1).bytes(new byte[] {1, 5, 2, 2, 5, 5}).string("a field of later times");

    assertThat(codec("", false, Keyring.disabled()).decode(out.toByteArray(), CLIENT))
        .usingRecursiveComparison()
        .isEqualTo(
            new PushPull(
                true,
                List.of(
                    new NodeState(
                        "n",
                        new byte[] {127, 0, 0, 1},
                        7946,
                        null,
                        3,
                        1,
                        new byte[] {1, 5, 2, 2, 5, 5})),
                new byte[0]));
  }

  @Test
  void aUserMessageOnAStreamContainsItsLength() {
    var codec = codec("", false, Keyring.disabled());
    byte[] stream = codec.encode(new User(new byte[300]), CLIENT);
    assertThat(stream).hasSize(1 + 1 + 11 + 3 + 300);
    assertThat(codec.decode(stream, CLIENT))
        .usingRecursiveComparison()
        .isEqualTo(new User(new byte[300]));
  }
}
