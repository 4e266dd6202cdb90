package io.kserf.serf.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares decoded messages with the fields that HashiCorp's Serf decoded from the same bytes. */
class GoldenFieldsTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  @ParameterizedTest
  @MethodSource("io.kserf.serf.wire.GoldenVectors#all")
  void everySerfMessageHasTheRecordedFields(GoldenVectors.Capture capture) throws IOException {
    List<JsonNode> recorded = capture.described("user", "user_state");
    List<byte[]> messages = capture.serfMessages();
    assertThat(messages).hasSameSizeAs(recorded);
    for (int i = 0; i < messages.size(); i++) {
      assertMessage(messages.get(i), recorded.get(i));
    }
  }

  private static void assertMessage(byte[] bytes, JsonNode recorded) throws IOException {
    SerfMessage message = SerfMessage.decode(bytes);
    assertThat(message.type()).isEqualTo(recorded.get("serf_type").intValue());
    assertJson(fieldsOf(message), recorded.get("fields"));
    JsonNode payload = recorded.get("payload_decoded");
    switch (message) {
      case RelayMessage m -> assertMessage(m.inner(), recorded.get("relayed"));
      case QueryResponse m when payload != null -> assertMessage(m.payload(), payload);
      case QueryMessage m when payload != null -> assertMessage(m.payload(), payload);
      case QueryMessage m when m.filters() != null ->
          assertJson(
              m.filters().stream().map(GoldenFieldsTest::filter).toList(),
              recorded.get("filters_decoded"));
      default -> {}
    }
  }

  private static void assertJson(Object actual, JsonNode recorded) throws IOException {
    assertThat(JSON.readTree(JSON.writeValueAsString(actual))).isEqualTo(recorded);
  }

  private static Map<String, Object> fieldsOf(SerfMessage message) {
    return switch (message) {
      case LeaveIntent m -> fields("LTime", m.lamportTime(), "Node", m.node(), "Prune", m.prune());
      case JoinIntent m -> fields("LTime", m.lamportTime(), "Node", m.node());
      case UserEventMessage m -> userEvent(m);
      case PushPullState m -> pushPull(m);
      case QueryMessage m -> query(m);
      case QueryResponse m -> queryResponse(m);
      case ConflictResponse m -> conflict(m);
      case KeyRequest m -> fields("Key", hex(m.key()));
      case KeyResponse m -> keyResponse(m);
      case RelayMessage m -> relay(m);
    };
  }

  private static Map<String, Object> filter(byte[] filter) {
    return switch (QueryFilter.decode(filter)) {
      case QueryFilter.Nodes(var names) -> fields("filter_type", 0, "nodes", names);
      case QueryFilter.Tag(var tag, var expression) ->
          fields("filter_type", 1, "Expr", expression, "Tag", tag);
    };
  }

  private static Map<String, Object> userEvent(UserEventMessage m) {
    return fields(
        "CC",
        m.coalesce(),
        "LTime",
        m.lamportTime(),
        "Name",
        m.name(),
        "Payload",
        hex(m.payload()));
  }

  private static Map<String, Object> queryResponse(QueryResponse m) {
    return fields(
        "Flags",
        m.flags(),
        "From",
        m.from(),
        "ID",
        m.id(),
        "LTime",
        m.lamportTime(),
        "Payload",
        hex(m.payload()));
  }

  private static Map<String, Object> keyResponse(KeyResponse m) {
    return fields(
        "Keys",
        m.keys(),
        "Message",
        m.message(),
        "PrimaryKey",
        m.primaryKey(),
        "Result",
        m.result());
  }

  private static Map<String, Object> relay(RelayMessage m) {
    var address = fields("IP", hex(m.ip()), "Port", m.port(), "Zone", m.zone());
    return fields("DestAddr", address, "DestName", m.destName());
  }

  private static Map<String, Object> query(QueryMessage m) {
    return fields(
        "Addr", hex(m.addr()),
        "Filters",
            m.filters() == null ? null : m.filters().stream().map(GoldenFieldsTest::hex).toList(),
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

  private static Map<String, Object> pushPull(PushPullState m) {
    List<Object> used = new ArrayList<>();
    for (PastEvents past : m.events()) {
      List<Map<String, Object>> events =
          past.events().stream()
              .map(it -> fields("Name", it.name(), "Payload", hex(it.payload())))
              .toList();
      long time = past.lamportTime();
      used.add(fields("slot", time % m.eventSlots(), "LTime", time, "Events", events));
    }
    return fields(
        "EventLTime", m.eventTime(),
        "Events", fields("len", m.eventSlots(), "non_nil", used),
        "LTime", m.lamportTime(),
        "LeftMembers", m.leftMembers(),
        "QueryLTime", m.queryTime(),
        "StatusLTimes", m.statusTimes());
  }

  private static Map<String, Object> conflict(ConflictResponse m) {
    ConflictResponse.Known known = m.known();
    if (known == null) {
      return fields();
    }
    byte[] v = known.versions();
    return fields(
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

  /** Unlike {@link Map#of}, this accepts null, which stands for nil on the wire. */
  private static Map<String, Object> fields(Object... namesAndValues) {
    var fields = new HashMap<String, Object>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return fields;
  }

  private static Object hex(byte[] bytes) {
    return bytes == null ? null : Map.of("hex", HexFormat.of().formatHex(bytes));
  }
}
