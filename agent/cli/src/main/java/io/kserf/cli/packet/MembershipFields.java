package io.kserf.cli.packet;

import static io.kserf.cli.packet.FieldMap.hex;

import io.kserf.serf.wire.Tags;
import io.kserf.serf.wire.WireCoordinate;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PortState;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Messages of membership. */
final class MembershipFields {
  private MembershipFields() {}

  /** The fields of the struct, and the decoded content of fields that only Serf understands. */
  static Map<String, @Nullable Object> describe(Message message) {
    return switch (message) {
      case Message.Ping m -> fields(ping(m));
      case Message.IndirectPing m -> fields(indirectPing(m));
      case Message.Ack m -> ack(m);
      case Message.Nack m -> fields(FieldMap.of("SeqNo", m.seqNo()));
      case Message.Suspect m -> fields(accusation(m.from(), m.incarnation(), m.node(), m.port()));
      case Message.Dead m -> fields(accusation(m.from(), m.incarnation(), m.node(), m.port()));
      case Message.Alive m -> alive(m);
      case Message.ErrorResponse m -> fields(FieldMap.of("Error", m.error()));
      case Message.User m -> FieldMap.of("user", SerfFields.describe(m.payload()));
      case Message.PushPull m -> pushPull(m);
    };
  }

  private static Map<String, @Nullable Object> fields(Map<String, @Nullable Object> struct) {
    return FieldMap.of("fields", struct);
  }

  private static Map<String, @Nullable Object> ping(Message.Ping m) {
    var struct = FieldMap.of("Node", m.node(), "SeqNo", m.seqNo());
    putSource(struct, m.sourceAddr(), m.sourceNode(), m.sourcePort());
    if (m.noPayload()) {
      struct.put("NoPayload", true);
    }
    return struct;
  }

  private static Map<String, @Nullable Object> indirectPing(Message.IndirectPing m) {
    var struct =
        FieldMap.of("Nack", m.nack(), "Node", m.node(), "Port", m.port(), "SeqNo", m.seqNo());
    putSource(struct, m.sourceAddr(), m.sourceNode(), m.sourcePort());
    struct.put("Target", hex(m.target()));
    return struct;
  }

  /** Peers before memberlist 0.2 write none of these. */
  private static void putSource(
      Map<String, @Nullable Object> struct, byte @Nullable [] addr, String node, int port) {
    if (addr != null) {
      struct.put("SourceAddr", hex(addr));
    }
    if (!node.isEmpty()) {
      struct.put("SourceNode", node);
    }
    if (port != 0) {
      struct.put("SourcePort", port);
    }
  }

  private static Map<String, @Nullable Object> accusation(
      String from, long incarnation, String node, PortState port) {
    var struct = FieldMap.of("From", from, "Incarnation", incarnation, "Node", node);
    if (port != PortState.UNKNOWN) {
      struct.put("PortState", port.ordinal());
    }
    return struct;
  }

  private static Map<String, @Nullable Object> ack(Message.Ack m) {
    byte[] payload = m.payload();
    var ack = fields(FieldMap.of("Payload", hex(payload), "SeqNo", m.seqNo()));
    if (payload != null && payload.length > 0) {
      ack.put("ping_version", payload[0] & 0xff);
      putCoordinate(ack, payload);
    }
    return ack;
  }

  private static void putCoordinate(Map<String, @Nullable Object> ack, byte[] payload) {
    WireCoordinate coordinate;
    try {
      coordinate = WireCoordinate.fromAckPayload(payload);
    } catch (MalformedMessageException e) {
      return; // The payload of another program; the fields contain it undecoded.
    }
    ack.put(
        "coordinate",
        FieldMap.of(
            "Adjustment", number(coordinate.adjustment()),
            "Error", number(coordinate.error()),
            "Height", number(coordinate.height()),
            "Vec", Arrays.stream(coordinate.vec()).mapToObj(MembershipFields::number).toList()));
  }

  /** JSON has no infinity, but a packet may contain it. */
  private static Object number(double value) {
    return Double.isFinite(value) ? (Object) value : Double.toString(value);
  }

  private static Map<String, @Nullable Object> alive(Message.Alive m) {
    var alive =
        fields(
            FieldMap.of(
                "Addr", hex(m.addr()),
                "Incarnation", m.incarnation(),
                "Meta", hex(m.meta()),
                "Node", m.node(),
                "Port", m.port(),
                "Vsn", hex(m.vsn())));
    putTags(alive, "tags", m.meta());
    return alive;
  }

  private static void putTags(
      Map<String, @Nullable Object> described, String name, byte @Nullable [] meta) {
    try {
      var tags = Tags.decode(meta == null ? new byte[0] : meta, UnaryOperator.identity());
      described.put(name, tags);
    } catch (MalformedMessageException e) {
      // The meta data of another program; the fields contain it undecoded.
    }
  }

  private static Map<String, @Nullable Object> pushPull(Message.PushPull m) {
    List<Map<String, @Nullable Object>> nodes =
        m.nodes().stream().map(MembershipFields::node).toList();
    return FieldMap.of(
        "header",
        FieldMap.of(
            "Join", m.join(), "Nodes", m.nodes().size(), "UserStateLen", m.userState().length),
        "nodes",
        nodes,
        "user_state",
        SerfFields.describe(m.userState()));
  }

  private static Map<String, @Nullable Object> node(Message.NodeState m) {
    var node =
        FieldMap.of(
            "Addr", hex(m.addr()),
            "Incarnation", m.incarnation(),
            "Meta", hex(m.meta()),
            "Name", m.name(),
            "Port", m.port(),
            "State", m.state(),
            "Vsn", hex(m.vsn()));
    putTags(node, "tags_decoded", m.meta());
    return node;
  }
}
