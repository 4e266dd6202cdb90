package io.kserf.cli.packet;

import static io.kserf.cli.packet.FieldMap.hex;

import io.kserf.serf.wire.Tags;
import io.kserf.serf.wire.WireCoordinate;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PortState;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Describes memberlist's messages, with the names that memberlist gives their types and fields. */
final class MembershipFields {
  private MembershipFields() {}

  /**
   * Returns the message's type and fields, and the decoded content of the fields that Serf fills.
   */
  static FieldMap describe(Message message) {
    return switch (message) {
      case Message.Ping m -> named("ping", ping(m));
      case Message.IndirectPing m -> named("indirectPing", indirectPing(m));
      case Message.Ack m -> ack(m);
      case Message.Nack m -> named("nackResp", FieldMap.of("SeqNo", m.seqNo()));
      case Message.Suspect m ->
          named("suspect", claim(m.from(), m.incarnation(), m.node(), m.port()));
      case Message.Dead m -> named("dead", claim(m.from(), m.incarnation(), m.node(), m.port()));
      case Message.Alive m -> addTags(named("alive", alive(m)), "tags", m.meta());
      case Message.ErrorResponse m -> named("err", FieldMap.of("Error", m.error()));
      case Message.User m ->
          FieldMap.of("type_name", "user", "user", SerfFields.describe(m.payload()));
      case Message.PushPull m -> pushPull(m);
    };
  }

  private static FieldMap named(String type, FieldMap fields) {
    return FieldMap.of("type_name", type, "fields", fields);
  }

  private static FieldMap ping(Message.Ping m) {
    var fields = FieldMap.of("Node", m.node(), "SeqNo", m.seqNo());
    return addSource(fields, m.sourceAddr(), m.sourceNode(), m.sourcePort())
        .andIf(m.noPayload(), "NoPayload", true);
  }

  private static FieldMap indirectPing(Message.IndirectPing m) {
    var fields =
        FieldMap.of("Nack", m.nack(), "Node", m.node(), "Port", m.port(), "SeqNo", m.seqNo());
    return addSource(fields, m.sourceAddr(), m.sourceNode(), m.sourcePort())
        .and("Target", hex(m.target()));
  }

  /** Versions of memberlist before 0.2 do not send these fields. */
  private static FieldMap addSource(FieldMap to, byte @Nullable [] addr, String node, int port) {
    return to.andIf(addr != null, "SourceAddr", hex(addr))
        .andIf(!node.isEmpty(), "SourceNode", node)
        .andIf(port != 0, "SourcePort", port);
  }

  private static FieldMap claim(String from, long incarnation, String node, PortState port) {
    return FieldMap.of("From", from, "Incarnation", incarnation, "Node", node)
        .andIf(port != PortState.UNKNOWN, "PortState", port.ordinal());
  }

  private static FieldMap ack(Message.Ack m) {
    byte[] payload = m.payload();
    var ack = named("ackResp", FieldMap.of("Payload", hex(payload), "SeqNo", m.seqNo()));
    if (payload == null || payload.length == 0) {
      return ack;
    }
    ack.put("ping_version", payload[0] & 0xff);
    try {
      return ack.and("coordinate", coordinate(WireCoordinate.fromAckPayload(payload)));
    } catch (MalformedMessageException e) {
      return ack; // The payload is not Serf's, so it is only shown undecoded.
    }
  }

  private static FieldMap coordinate(WireCoordinate coordinate) {
    return FieldMap.of(
        "Adjustment", number(coordinate.adjustment()),
        "Error", number(coordinate.error()),
        "Height", number(coordinate.height()),
        "Vec", Arrays.stream(coordinate.vec()).mapToObj(MembershipFields::number).toList());
  }

  /** A packet may contain infinity or NaN, which JSON can only represent as a string. */
  private static Object number(double value) {
    return Double.isFinite(value) ? (Object) value : Double.toString(value);
  }

  private static FieldMap alive(Message.Alive m) {
    return FieldMap.of("Addr", hex(m.addr()), "Incarnation", m.incarnation(), "Meta", hex(m.meta()))
        .and("Node", m.node(), "Port", m.port(), "Vsn", hex(m.vsn()));
  }

  private static FieldMap addTags(FieldMap to, String name, byte @Nullable [] meta) {
    try {
      return to.and(name, Tags.decode(meta == null ? new byte[0] : meta, UnaryOperator.identity()));
    } catch (MalformedMessageException e) {
      return to; // The metadata is not Serf's, so it is only shown undecoded.
    }
  }

  private static FieldMap pushPull(Message.PushPull m) {
    var header =
        FieldMap.of(
            "Join", m.join(), "Nodes", m.nodes().size(), "UserStateLen", m.userState().length);
    return FieldMap.of("type_name", "pushPull", "header", header)
        .and("nodes", m.nodes().stream().map(MembershipFields::node).toList())
        .and("user_state", SerfFields.describe(m.userState()));
  }

  private static FieldMap node(Message.NodeState m) {
    var node =
        FieldMap.of("Addr", hex(m.addr()), "Incarnation", m.incarnation(), "Meta", hex(m.meta()))
            .and("Name", m.name(), "Port", m.port(), "State", m.state(), "Vsn", hex(m.vsn()));
    return addTags(node, "tags_decoded", m.meta());
  }
}
