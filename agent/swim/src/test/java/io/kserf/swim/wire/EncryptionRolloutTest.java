package io.kserf.swim.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Message.Ping;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests which members can communicate by datagram and by stream while encryption is enabled step by
 * step.
 */
class EncryptionRolloutTest {
  /** Steps in their order. */
  private enum Step {
    CLEAR,
    READY,
    SEALING,
    STRICT;

    Keyring keyring() {
      byte[] key = new byte[32];
      Arrays.fill(key, (byte) 7);
      var ring = new Keyring(this == CLEAR ? List.of() : List.of(key));
      ring.allowCleartext(this == READY || this == SEALING, this == READY);
      return ring;
    }

    boolean isNextTo(Step other) {
      return Math.abs(ordinal() - other.ordinal()) <= 1;
    }
  }

  /** In cleartext, the first byte of a ping is 0, which is also an encryption version. */
  private static final Message PING = new Ping(1, "b", null, 0, "");

  @ParameterizedTest
  @EnumSource
  void membersOneStepApartCanCommunicate(Step sender) {
    for (Step receiver : Step.values()) {
      if (sender.isNextTo(receiver)) {
        assertThat(datagram(sender, receiver)).as("%s to %s", sender, receiver).isTrue();
        assertThat(stream(sender, receiver)).as("%s to %s", sender, receiver).isTrue();
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void noStepCanBeLeftOut(Step sender) {
    for (Step receiver : Step.values()) {
      if (!sender.isNextTo(receiver)) {
        boolean both = datagram(sender, receiver) && datagram(receiver, sender);
        boolean bothStreams = stream(sender, receiver) && stream(receiver, sender);
        assertThat(both).as("%s and %s", sender, receiver).isFalse();
        assertThat(bothStreams).as("%s and %s", sender, receiver).isFalse();
      }
    }
  }

  private static boolean datagram(Step sender, Step receiver) {
    var from = new PacketCodec("", true, sender.keyring(), new Random(1));
    var to = new PacketCodec("", true, receiver.keyring(), new Random(1));
    var got = new ArrayList<Message>();
    to.decode(
        from.encode(MessageCodec.encode(PING), false),
        new PacketCodec.Sink() {
          @Override
          public void onMessage(Message message) {
            got.add(message);
          }

          @Override
          public void onMalformed(MalformedMessageException cause) {}
        });
    return got.size() == 1
        && got.getFirst() instanceof Ping(var seq, var name, _, _, _, _)
        && seq == 1;
  }

  private static boolean stream(Step sender, Step receiver) {
    var from = new StreamCodec("", true, sender.keyring(), new Random(1));
    var to = new StreamCodec("", true, receiver.keyring(), new Random(1));
    byte[] bytes = from.encode(PING, StreamRole.CLIENT);
    try {
      return to.decode(bytes, StreamRole.CLIENT) instanceof Ping;
    } catch (MalformedMessageException e) {
      return false;
    }
  }
}
