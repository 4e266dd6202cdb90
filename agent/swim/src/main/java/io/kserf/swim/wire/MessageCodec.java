package io.kserf.swim.wire;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.msgpack.StructSchema;
import io.kserf.swim.wire.Message.Ack;
import io.kserf.swim.wire.Message.Alive;
import io.kserf.swim.wire.Message.Dead;
import io.kserf.swim.wire.Message.IndirectPing;
import io.kserf.swim.wire.Message.Nack;
import io.kserf.swim.wire.Message.Ping;
import io.kserf.swim.wire.Message.PushPull;
import io.kserf.swim.wire.Message.Suspect;
import io.kserf.swim.wire.Message.User;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the messages of datagrams, without any layer: a type byte and a msgpack
 * struct. Streams use the same format except for user messages and push/pulls, see {@link
 * StreamCodec}.
 */
public final class MessageCodec {
  private static final StructSchema PING =
      StructSchema.of("SeqNo", "Node", "SourceAddr", "SourcePort", "SourceNode", "NoPayload");
  private static final StructSchema INDIRECT_PING =
      StructSchema.of(
          "SeqNo", "Target", "Port", "Node", "Nack", "SourceAddr", "SourcePort", "SourceNode");
  private static final StructSchema ACK = StructSchema.of("SeqNo", "Payload");
  private static final StructSchema NACK = StructSchema.of("SeqNo");
  private static final StructSchema ACCUSATION =
      StructSchema.of("Incarnation", "Node", "From", "PortState");
  private static final StructSchema ALIVE =
      StructSchema.of("Incarnation", "Node", "Addr", "Port", "Meta", "Vsn");
  private static final StructSchema ERROR = StructSchema.of("Error");

  private MessageCodec() {}

  /**
   * Encodes a message, including its type byte.
   *
   * @throws IllegalArgumentException for a push/pull, which datagrams cannot carry
   */
  public static byte[] encode(Message message) {
    return switch (message) {
      case Ping m -> encodePing(m);
      case IndirectPing m -> encodeIndirectPing(m);
      case Ack m ->
          start(MessageType.ACK, 2)
              .field("Payload")
              .bytes(m.payload())
              .field("SeqNo")
              .unsigned(m.seqNo())
              .toByteArray();
      case Nack m -> start(MessageType.NACK, 1).field("SeqNo").unsigned(m.seqNo()).toByteArray();
      case Suspect m -> encodeAccusation(MessageType.SUSPECT, m);
      case Dead m ->
          encodeAccusation(
              MessageType.DEAD, new Suspect(m.incarnation(), m.node(), m.from(), m.port()));
      case Alive m -> encodeAlive(m);
      case User m -> Bytes.concat(new byte[] {MessageType.USER}, m.payload());
      case Message.ErrorResponse m ->
          start(MessageType.ERROR, 1).field("Error").string(m.error()).toByteArray();
      case PushPull m ->
          throw new IllegalArgumentException(
              "a push/pull of " + m.nodes().size() + " nodes can only be sent over a stream");
    };
  }

  /** Decodes one message with its type byte; bytes after its end are ignored, as Serf does. */
  public static Message decode(byte[] bytes) {
    return decode(bytes, 0, bytes.length);
  }

  /**
   * Decodes one message with its type byte; bytes after its end are ignored, as Serf does.
   *
   * @throws MalformedMessageException if it is empty, of a type that datagrams do not carry, or
   *     malformed
   */
  public static Message decode(byte[] bytes, int from, int length) {
    if (length == 0) {
      throw new MalformedMessageException("missing message type byte");
    }
    var in = new MsgpackReader(bytes, from, length);
    int type = in.rawByte();
    try {
      return switch (type) {
        case MessageType.PING -> decodePing(in);
        case MessageType.INDIRECT_PING -> decodeIndirectPing(in);
        case MessageType.ACK -> decodeAck(in);
        case MessageType.NACK -> decodeNack(in);
        case MessageType.SUSPECT -> decodeAccusation(in);
        case MessageType.DEAD -> {
          Suspect m = decodeAccusation(in);
          yield new Dead(m.incarnation(), m.node(), m.from(), m.port());
        }
        case MessageType.ALIVE -> decodeAlive(in);
        case MessageType.USER -> new User(Arrays.copyOfRange(bytes, from + 1, from + length));
        case MessageType.ERROR -> decodeError(in);
        default -> throw unsupported(type);
      };
    } catch (MalformedMessageException e) {
      throw e.causing(failureOf(type));
    }
  }

  static MalformedMessageException unsupported(int type) {
    return new MalformedMessageException("msg type (" + type + ") not supported");
  }

  /** Returns Serf's log text for a message of this type that cannot be decoded. */
  private static String failureOf(int type) {
    return switch (type) {
      case MessageType.PING -> "Failed to decode ping request";
      case MessageType.INDIRECT_PING -> "Failed to decode indirect ping request";
      case MessageType.ACK -> "Failed to decode ack response";
      case MessageType.NACK -> "Failed to decode nack response";
      case MessageType.SUSPECT -> "Failed to decode suspect message";
      case MessageType.DEAD -> "Failed to decode dead message";
      case MessageType.ALIVE -> "Failed to decode alive message";
      default -> "";
    };
  }

  private static MsgpackWriter start(int type, int fields) {
    return new MsgpackWriter().rawByte(type).mapHeader(fields);
  }

  private static byte[] encodePing(Ping m) {
    int sourceCount = countSourceFields(m.sourceAddr(), m.sourceNode(), m.sourcePort());
    var out = start(MessageType.PING, 2 + sourceCount + (m.noPayload() ? 1 : 0));
    if (m.noPayload()) {
      out.field("NoPayload").bool(true);
    }
    out.field("Node").string(m.node()).field("SeqNo").unsigned(m.seqNo());
    writeSource(out, m.sourceAddr(), m.sourceNode(), m.sourcePort());
    return out.toByteArray();
  }

  private static byte[] encodeIndirectPing(IndirectPing m) {
    int sourceCount = countSourceFields(m.sourceAddr(), m.sourceNode(), m.sourcePort());
    var out = start(MessageType.INDIRECT_PING, 5 + sourceCount);
    out.field("Nack").bool(m.nack()).field("Node").string(m.node());
    out.field("Port").unsigned(m.port()).field("SeqNo").unsigned(m.seqNo());
    writeSource(out, m.sourceAddr(), m.sourceNode(), m.sourcePort());
    return out.field("Target").bytes(m.target()).toByteArray();
  }

  private static boolean has(byte @Nullable [] addr) {
    return addr != null && addr.length > 0;
  }

  /** Empty source fields are omitted, because peers older than memberlist 0.2 do not have them. */
  private static int countSourceFields(byte @Nullable [] addr, String node, int port) {
    return (has(addr) ? 1 : 0) + (node.isEmpty() ? 0 : 1) + (port == 0 ? 0 : 1);
  }

  private static void writeSource(
      MsgpackWriter out, byte @Nullable [] addr, String node, int port) {
    if (has(addr)) {
      out.field("SourceAddr").bytes(addr);
    }
    if (!node.isEmpty()) {
      out.field("SourceNode").string(node);
    }
    if (port != 0) {
      out.field("SourcePort").unsigned(port);
    }
  }

  /** HashiCorp's members skip the PortState field, because they do not know it. */
  private static byte[] encodeAccusation(int type, Suspect m) {
    boolean hasPort = m.port() != PortState.UNKNOWN;
    var out = start(type, hasPort ? 4 : 3);
    out.field("From").string(m.from()).field("Incarnation").unsigned(m.incarnation());
    out.field("Node").string(m.node());
    if (hasPort) {
      out.field("PortState").unsigned(m.port().ordinal());
    }
    return out.toByteArray();
  }

  private static byte[] encodeAlive(Alive m) {
    var out = start(MessageType.ALIVE, 6);
    out.field("Addr").bytes(m.addr()).field("Incarnation").unsigned(m.incarnation());
    out.field("Meta").bytes(m.meta()).field("Node").string(m.node());
    return out.field("Port").unsigned(m.port()).field("Vsn").bytes(m.vsn()).toByteArray();
  }

  private static Ping decodePing(MsgpackReader in) {
    long seqNo = 0;
    String node = "";
    byte[] sourceAddr = null;
    int sourcePort = 0;
    String sourceNode = "";
    boolean noPayload = false;
    for (var struct = in.struct(PING); struct.next(); ) {
      switch (struct.field()) {
        case "NoPayload" -> noPayload = in.bool();
        case "SeqNo" -> seqNo = in.uint32();
        case "Node" -> node = in.string();
        case "SourceAddr" -> sourceAddr = in.bytes();
        case "SourcePort" -> sourcePort = in.uint16();
        case "SourceNode" -> sourceNode = in.string();
        default -> in.skip();
      }
    }
    return new Ping(seqNo, node, sourceAddr, sourcePort, sourceNode, noPayload);
  }

  private static IndirectPing decodeIndirectPing(MsgpackReader in) {
    long seqNo = 0;
    byte[] target = null;
    int port = 0;
    String node = "";
    boolean nack = false;
    byte[] sourceAddr = null;
    int sourcePort = 0;
    String sourceNode = "";
    for (var struct = in.struct(INDIRECT_PING); struct.next(); ) {
      switch (struct.field()) {
        case "SeqNo" -> seqNo = in.uint32();
        case "Target" -> target = in.bytes();
        case "Port" -> port = in.uint16();
        case "Node" -> node = in.string();
        case "Nack" -> nack = in.bool();
        case "SourceAddr" -> sourceAddr = in.bytes();
        case "SourcePort" -> sourcePort = in.uint16();
        case "SourceNode" -> sourceNode = in.string();
        default -> in.skip();
      }
    }
    return new IndirectPing(seqNo, target, port, node, nack, sourceAddr, sourcePort, sourceNode);
  }

  private static Ack decodeAck(MsgpackReader in) {
    long seqNo = 0;
    byte[] payload = null;
    for (var struct = in.struct(ACK); struct.next(); ) {
      switch (struct.field()) {
        case "SeqNo" -> seqNo = in.uint32();
        case "Payload" -> payload = in.bytes();
        default -> in.skip();
      }
    }
    return new Ack(seqNo, payload);
  }

  private static Nack decodeNack(MsgpackReader in) {
    long seqNo = 0;
    for (var struct = in.struct(NACK); struct.next(); ) {
      seqNo = in.uint32();
    }
    return new Nack(seqNo);
  }

  private static Suspect decodeAccusation(MsgpackReader in) {
    long incarnation = 0;
    String node = "";
    String from = "";
    PortState port = PortState.UNKNOWN;
    for (var struct = in.struct(ACCUSATION); struct.next(); ) {
      switch (struct.field()) {
        case "Incarnation" -> incarnation = in.uint32();
        case "Node" -> node = in.string();
        case "From" -> from = in.string();
        case "PortState" -> port = PortState.ofWire(in.uint16());
        default -> in.skip();
      }
    }
    return new Suspect(incarnation, node, from, port);
  }

  private static Alive decodeAlive(MsgpackReader in) {
    long incarnation = 0;
    String node = "";
    byte[] addr = null;
    int port = 0;
    byte[] meta = null;
    byte[] vsn = null;
    for (var struct = in.struct(ALIVE); struct.next(); ) {
      switch (struct.field()) {
        case "Incarnation" -> incarnation = in.uint32();
        case "Node" -> node = in.string();
        case "Addr" -> addr = in.bytes();
        case "Port" -> port = in.uint16();
        case "Meta" -> meta = in.bytes();
        case "Vsn" -> vsn = in.bytes();
        default -> in.skip();
      }
    }
    return new Alive(incarnation, node, addr, port, meta, vsn);
  }

  private static Message.ErrorResponse decodeError(MsgpackReader in) {
    String error = "";
    for (var struct = in.struct(ERROR); struct.next(); ) {
      error = in.string();
    }
    return new Message.ErrorResponse(error);
  }
}
