package io.kserf.swim.gossip;

import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.MessageCodec;

/**
 * A message and its encoded form, which is reused each time the message is sent.
 *
 * @param bytes the encoded message. All packets share this array, so it must not be modified
 */
public record OutboundMessage(Message message, byte[] bytes) {
  public static OutboundMessage encoded(Message message) {
    return new OutboundMessage(message, MessageCodec.encode(message));
  }

  public int length() {
    return bytes.length;
  }
}
