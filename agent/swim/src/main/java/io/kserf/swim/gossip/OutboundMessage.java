package io.kserf.swim.gossip;

import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.MessageCodec;

/**
 * A message that is sent, perhaps many times, with its bytes in a datagram.
 *
 * @param bytes shared by all packets that carry it: not to be changed
 */
public record OutboundMessage(Message message, byte[] bytes) {
  public static OutboundMessage encoded(Message message) {
    return new OutboundMessage(message, MessageCodec.encode(message));
  }

  /** Its length in a datagram. */
  public int length() {
    return bytes.length;
  }
}
