package io.kserf.node.transport;

import io.kserf.swim.Keyring;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamRole;
import java.security.SecureRandom;

/** Encodes and decodes whole messages for streams. */
final class StreamMessages {
  private static final StreamCodec CODEC =
      new StreamCodec("", false, Keyring.disabled(), new SecureRandom());

  private StreamMessages() {}

  static byte[] request(String text) {
    return CODEC.encode(new Message.ErrorResponse(text), StreamRole.CLIENT);
  }

  static byte[] reply(String text) {
    return CODEC.encode(new Message.ErrorResponse(text), StreamRole.SERVER);
  }

  static String textOf(byte[] reply) {
    return ((Message.ErrorResponse) CODEC.decode(reply, StreamRole.SERVER)).error();
  }
}
