package io.kserf.cli.packet;

import static io.kserf.cli.packet.FieldMap.hex;
import static io.kserf.cli.packet.FieldMap.hexText;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.serf.wire.ConflictResponse;
import io.kserf.serf.wire.JoinIntent;
import io.kserf.serf.wire.KeyRequest;
import io.kserf.serf.wire.KeyResponse;
import io.kserf.serf.wire.LeaveIntent;
import io.kserf.serf.wire.PastEvents;
import io.kserf.serf.wire.PushPullState;
import io.kserf.serf.wire.QueryFilter;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.QueryResponse;
import io.kserf.serf.wire.RelayMessage;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.serf.wire.UserEventMessage;
import io.kserf.swim.MalformedMessageException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Describes Serf's messages, which memberlist carries as user messages and push/pull user state.
 */
final class SerfFields {
  private static final String INTERNAL = "_serf_";
  private static final List<Class<? extends SerfMessage>> QUESTIONS = List.of(KeyRequest.class);
  private static final List<Class<? extends SerfMessage>> ANSWERS =
      List.of(KeyResponse.class, ConflictResponse.class);

  private SerfFields() {}

  /**
   * Describes a Serf message. Any other payload is shown as text or bytes.
   *
   * @throws MalformedMessageException if the message is malformed
   */
  static FieldMap describe(byte[] payload) {
    if (!SerfMessage.isKnownType(payload)) {
      return opaque(payload);
    }
    SerfMessage message = SerfMessage.decode(payload);
    var described = named(message);
    switch (message) {
      case QueryMessage m -> addToQuery(described, m);
      case QueryResponse m -> addPayload(described, m.payload(), ANSWERS);
      case RelayMessage m -> described.put("relayed", relayed(m.inner()));
      default -> {}
    }
    return described;
  }

  /** Members never relay a relay message, so nested ones are not decoded. */
  private static FieldMap relayed(byte[] inner) {
    return SerfMessage.isKnownType(inner) && SerfMessage.decode(inner) instanceof RelayMessage
        ? opaque(inner)
        : describe(inner);
  }

  private static FieldMap opaque(byte[] payload) {
    var described = FieldMap.of("serf_type", null, "serf_type_name", "opaque");
    String text = new String(payload, UTF_8);
    boolean isText = Arrays.equals(text.getBytes(UTF_8), payload);
    described.put(isText ? "text" : "hex", isText ? text : hexText(payload));
    return described;
  }

  private static void addToQuery(FieldMap described, QueryMessage m) {
    if (m.name().startsWith(INTERNAL)) {
      addPayload(described, m.payload(), QUESTIONS);
    }
    described.andIf(m.isEvent(), "user_event", true);
    List<byte[]> filters = m.filters();
    if (filters != null) {
      described.put("filters_decoded", filters.stream().map(SerfFields::filter).toList());
    }
  }

  /** Adds the decoded payload if it has one of these types. All other payloads are user data. */
  private static void addPayload(
      FieldMap described, byte @Nullable [] payload, List<Class<? extends SerfMessage>> types) {
    if (payload == null || !SerfMessage.isKnownType(payload)) {
      return;
    }
    try {
      SerfMessage inner = SerfMessage.decode(payload);
      if (types.contains(inner.getClass())) {
        described.put("payload_decoded", named(inner));
      }
    } catch (MalformedMessageException e) {
      // This is user data that merely starts like a message.
    }
  }

  private static FieldMap filter(byte[] filter) {
    return switch (QueryFilter.decode(filter)) {
      case QueryFilter.Nodes(var names) -> FieldMap.of("filter_type", 0, "nodes", names);
      case QueryFilter.Tag(var tag, var expression) ->
          FieldMap.of("filter_type", 1, "Expr", expression, "Tag", tag);
    };
  }

  /** Returns the message's type, as Serf names it, and its fields in wire order. */
  private static FieldMap named(SerfMessage message) {
    BiFunction<String, FieldMap, FieldMap> named =
        (name, fields) ->
            FieldMap.of("serf_type", message.type(), "serf_type_name", name, "fields", fields);
    return switch (message) {
      case LeaveIntent m ->
          named.apply(
              "leave", FieldMap.of("LTime", m.lamportTime(), "Node", m.node(), "Prune", m.prune()));
      case JoinIntent m ->
          named.apply("join", FieldMap.of("LTime", m.lamportTime(), "Node", m.node()));
      case UserEventMessage m -> named.apply("userEvent", userEvent(m));
      case PushPullState m -> named.apply("pushPull", pushPull(m));
      case QueryMessage m -> named.apply("query", query(m));
      case QueryResponse m -> named.apply("queryResponse", queryResponse(m));
      case ConflictResponse m -> named.apply("conflictResponse", conflict(m));
      case KeyRequest m -> named.apply("keyRequest", FieldMap.of("Key", hex(m.key())));
      case KeyResponse m -> named.apply("keyResponse", keyResponse(m));
      case RelayMessage m -> named.apply("relay", relay(m));
    };
  }

  private static FieldMap userEvent(UserEventMessage m) {
    return FieldMap.of("CC", m.coalesce(), "LTime", m.lamportTime())
        .and("Name", m.name(), "Payload", hex(m.payload()));
  }

  private static FieldMap queryResponse(QueryResponse m) {
    return FieldMap.of("Flags", m.flags(), "From", m.from(), "ID", m.id())
        .and("LTime", m.lamportTime(), "Payload", hex(m.payload()));
  }

  private static FieldMap keyResponse(KeyResponse m) {
    return FieldMap.of("Keys", m.keys(), "Message", m.message())
        .and("PrimaryKey", m.primaryKey(), "Result", m.result());
  }

  private static FieldMap relay(RelayMessage m) {
    var address = FieldMap.of("IP", hex(m.ip()), "Port", m.port(), "Zone", m.zone());
    return FieldMap.of("DestAddr", address, "DestName", m.destName());
  }

  private static FieldMap query(QueryMessage m) {
    return FieldMap.of(
        "Addr", hex(m.addr()),
        "Filters", m.filters() == null ? null : m.filters().stream().map(FieldMap::hex).toList(),
        "Flags", m.flags(),
        "ID", m.id(),
        "LTime", m.lamportTime(),
        "Name", m.name(),
        "Payload", hex(m.payload()),
        "Port", m.port(),
        "RelayFactor", m.relayFactor(),
        "SourceNode", m.sourceNode(),
        "Timeout", m.timeoutNanos());
  }

  private static FieldMap pushPull(PushPullState m) {
    List<Object> used = new ArrayList<>();
    for (PastEvents past : m.events()) {
      List<FieldMap> events =
          past.events().stream()
              .map(it -> FieldMap.of("Name", it.name(), "Payload", hex(it.payload())))
              .toList();
      long time = past.lamportTime();
      used.add(FieldMap.of("slot", time % m.eventSlots(), "LTime", time, "Events", events));
    }
    return FieldMap.of(
        "EventLTime", m.eventTime(),
        "Events", FieldMap.of("len", m.eventSlots(), "non_nil", used),
        "LTime", m.lamportTime(),
        "LeftMembers", m.leftMembers(),
        "QueryLTime", m.queryTime(),
        "StatusLTimes", m.statusTimes());
  }

  private static FieldMap conflict(ConflictResponse m) {
    ConflictResponse.Known known = m.known();
    if (known == null) {
      return FieldMap.of();
    }
    byte[] v = known.versions();
    return FieldMap.of(
        "Addr", hex(known.addr()),
        "DelegateCur", v[5],
        "DelegateMax", v[4],
        "DelegateMin", v[3],
        "Name", known.name(),
        "Port", known.port(),
        "ProtocolCur", v[2],
        "ProtocolMax", v[1],
        "ProtocolMin", v[0],
        "Status", known.status(),
        "Tags", known.tags());
  }
}
