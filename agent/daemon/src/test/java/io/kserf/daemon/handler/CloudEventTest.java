package io.kserf.daemon.handler;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.swim.msgpack.GoString;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CloudEventTest {
  private static final Instant TIME = Instant.parse("2026-11-24T15:00:00.123456Z");

  private static JsonNode written(ClusterEvent event, String self) throws IOException {
    return new ObjectMapper()
        .readTree(CloudEvent.of(new ReceivedEvent(event, "run-1", TIME, ""), self));
  }

  @Test
  void theAttributesSayWhatHappenedWhereAndWhen() throws IOException {
    JsonNode event = written(HandlerFixture.user("deploy", "v42"), "web 1/ä");
    assertThat(event.get("specversion").asText()).isEqualTo("1.0");
    assertThat(event.get("id").asText()).isEqualTo("run-1");
    assertThat(event.get("source").asText()).isEqualTo("serf://web%201%2F%C3%A4");
    assertThat(event.get("type").asText()).isEqualTo("io.kserf.user");
    assertThat(event.get("subject").asText()).isEqualTo("deploy");
    assertThat(event.get("time").asText()).isEqualTo("2026-11-24T15:00:00.123Z");
    assertThat(event.get("datacontenttype").asText()).isEqualTo("application/json");
    assertThat(event.get("data"))
        .hasToString("{\"name\":\"deploy\",\"ltime\":3,\"payload\":\"v42\"}");
  }

  @Test
  void eachKindOfMemberEventHasItsOwnTypeAndContainsAllMembers() throws IOException {
    var b = HandlerFixture.member("b", 2, Map.of("role", "db", "note", "tab\there"));
    for (Kind kind : Kind.values()) {
      JsonNode event =
          written(new ClusterEvent.Members(kind, List.of(HandlerFixture.SELF, b)), "self");
      assertThat(event.get("type").asText())
          .isEqualTo("io.kserf.member." + kind.name().toLowerCase(java.util.Locale.ROOT));
      assertThat(event.has("subject")).isFalse();
      assertThat(event.get("data").get("members")).hasSize(2);
      assertThat(event.get("data").get("members").get(1))
          .hasToString(
              "{\"name\":\"b\",\"addr\":\"127.0.60.2\",\"port\":7946,\"status\":\"alive\","
                  + "\"tags\":{\"note\":\"tab\\there\",\"role\":\"db\"}}");
    }
  }

  @Test
  void aQueryIsEncodedLikeAUserEvent() throws IOException {
    JsonNode event = written(new HandlerFixture().query("ask", ""), "self");
    assertThat(event.get("type").asText()).isEqualTo("io.kserf.query");
    assertThat(event.get("data")).hasToString("{\"name\":\"ask\",\"ltime\":7,\"payload\":\"\"}");
  }

  @Test
  void aPayloadThatIsNoTextIsEncodedInBase64() throws IOException {
    var event = new ClusterEvent.User(-1, "x", new byte[] {(byte) 0xff, 0}, false);
    assertThat(written(event, "self").get("data"))
        .hasToString("{\"name\":\"x\",\"ltime\":18446744073709551615,\"payload_base64\":\"/wA=\"}");
  }

  @Test
  void aNameThatIsNoTextStillMakesJson() throws IOException {
    byte[] bytes = {'x', (byte) 0xff};
    String name = GoString.decode(bytes, 0, bytes.length);
    JsonNode event = written(HandlerFixture.user(name, ""), name);
    assertThat(event.get("subject").asText()).isEqualTo("x\ufffd");
    assertThat(event.get("source").asText()).isEqualTo("serf://x%EF%BF%BD");
  }
}
