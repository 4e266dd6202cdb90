package io.kserf.serf.wire;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.IntegerEncoding;
import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;

/** One message of Serf: a type byte, and a struct after it. */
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

  /** The first byte. */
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

  /** The whole message, with the integer encoding that every version of Serf reads. */
  default byte[] encode() {
    return encode(IntegerEncoding.UNSIGNED);
  }

  default byte[] encode(IntegerEncoding integerEncoding) {
    var out = new MsgpackWriter(integerEncoding);
    out.rawByte(type());
    writeBody(out);
    return out.toByteArray();
  }

  /** Whether these bytes begin with the type of one of these messages. */
  static boolean isKnownType(byte[] message) {
    return message.length > 0 && message[0] >= 0 && message[0] <= RelayMessage.TYPE;
  }

  /**
   * Reads a whole message. Bytes after its struct are ignored, as Serf does.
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

  /** Serf's error for a message whose type is unknown, or is only used inside other messages. */
  static MalformedMessageException unknownType(byte[] message) {
    return new MalformedMessageException(
        "Received message of unknown type: " + (message[0] & 0xff));
  }

  /** The name of this type in Serf's log; empty if the type is only used inside other messages. */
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
