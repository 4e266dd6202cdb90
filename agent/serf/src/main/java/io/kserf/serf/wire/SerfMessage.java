package io.kserf.serf.wire;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.IntegerEncoding;
import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;

/** A Serf message: a type byte followed by a msgpack struct. */
public sealed interface SerfMessage
    permits LeaveIntent,
        JoinIntent,
        PushPullState,
        UserEventMessage,
        QueryMessage,
        QueryResponse,
        ConflictResponse,
        KeyRequest,
        KeyResponse,
        RelayMessage {

  /** Returns the type byte. */
  default int type() {
    return switch (this) {
      case LeaveIntent _ -> LeaveIntent.TYPE;
      case JoinIntent _ -> JoinIntent.TYPE;
      case PushPullState _ -> PushPullState.TYPE;
      case UserEventMessage _ -> UserEventMessage.TYPE;
      case QueryMessage _ -> QueryMessage.TYPE;
      case QueryResponse _ -> QueryResponse.TYPE;
      case ConflictResponse _ -> ConflictResponse.TYPE;
      case KeyRequest _ -> KeyRequest.TYPE;
      case KeyResponse _ -> KeyResponse.TYPE;
      case RelayMessage _ -> RelayMessage.TYPE;
    };
  }

  /** Writes everything after the type byte. */
  void writeBody(MsgpackWriter out);

  /** Encodes the message with the integer encoding that every version of Serf can read. */
  default byte[] encode() {
    return encode(IntegerEncoding.UNSIGNED);
  }

  default byte[] encode(IntegerEncoding integerEncoding) {
    var out = new MsgpackWriter(integerEncoding);
    out.rawByte(type());
    writeBody(out);
    return out.toByteArray();
  }

  /** Returns whether the bytes start with the type byte of a Serf message. */
  static boolean isKnownType(byte[] message) {
    return message.length > 0 && message[0] >= 0 && message[0] <= RelayMessage.TYPE;
  }

  /**
   * Decodes a message. As in Serf, bytes after the struct are ignored.
   *
   * @throws MalformedMessageException if the type is unknown or the struct is malformed
   */
  static SerfMessage decode(byte[] message) {
    var in = new MsgpackReader(message);
    int type = in.rawByte();
    return switch (type) {
      case LeaveIntent.TYPE -> LeaveIntent.readBody(in);
      case JoinIntent.TYPE -> JoinIntent.readBody(in);
      case PushPullState.TYPE -> PushPullState.readBody(in);
      case UserEventMessage.TYPE -> UserEventMessage.readBody(in);
      case QueryMessage.TYPE -> QueryMessage.readBody(in);
      case QueryResponse.TYPE -> QueryResponse.readBody(in);
      case ConflictResponse.TYPE -> ConflictResponse.readBody(in);
      case KeyRequest.TYPE -> KeyRequest.readBody(in);
      case KeyResponse.TYPE -> KeyResponse.readBody(in);
      case RelayMessage.TYPE -> RelayMessage.readBody(in);
      default -> throw unknownType(message);
    };
  }

  /** Returns Serf's error for a type that is unknown or is valid only inside other messages. */
  static MalformedMessageException unknownType(byte[] message) {
    return new MalformedMessageException(
        "Received message of unknown type: " + (message[0] & 0xff));
  }

  /**
   * Returns the name that Serf's log uses for the type, or an empty string if the type is not
   * gossiped.
   */
  static String nameOf(byte[] message) {
    return switch (message[0]) {
      case LeaveIntent.TYPE -> "leave message";
      case JoinIntent.TYPE -> "join message";
      case UserEventMessage.TYPE -> "user event message";
      case QueryMessage.TYPE -> "query message";
      case QueryResponse.TYPE -> "query response message";
      case RelayMessage.TYPE -> "relay header";
      default -> "";
    };
  }
}
