package io.kserf.daemon.handler;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfMember;
import io.kserf.swim.msgpack.GoString;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Scripts get the environment and the standard input that HashiCorp's agent was recorded to give
 * them.
 */
class HandlerInputTest {
  /** Lines as columns, the tags in any order. */
  private static List<List<Object>> table(String stdin) {
    return stdin
        .lines()
        .map(line -> line.split("\t", -1))
        .map(c -> List.<Object>of(c[0], c[1], c[2], Set.of(c[3].split(","))))
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("io.kserf.daemon.handler.RecordedHandlers#vectors")
  void aScriptGetsTheSameEnvironmentAndInputAsFromSerf(JsonNode vector) {
    Map<String, String> environment = new HashMap<>();
    vector
        .get("env")
        .properties()
        .forEach(variable -> environment.put(variable.getKey(), variable.getValue().asText()));
    ClusterEvent event = RecordedHandlers.eventOf(vector);
    HandlerInput input = HandlerInput.of(event, RecordedHandlers.SELF);
    assertThat(input.environment()).isEqualTo(environment);
    String stdin = new String(input.standardInput(), StandardCharsets.UTF_8);
    String recorded = vector.get("stdin").asText();
    if (event instanceof ClusterEvent.Members) {
      assertThat(stdin).endsWith("\n");
      assertThat(table(stdin)).isEqualTo(table(recorded));
    } else {
      assertThat(stdin).isEqualTo(recorded);
    }
  }

  @Test
  void aNameThatIsNoTextKeepsItsBytes() {
    byte[] name = {'x', (byte) 0xff, 'y'};
    SerfMember member = HandlerFixture.member(GoString.decode(name, 0, name.length), 4, Map.of());
    var event = new ClusterEvent.Members(ClusterEvent.Members.Kind.JOIN, List.of(member));

    assertThat(HandlerInput.of(event, RecordedHandlers.SELF).standardInput()).startsWith(name);
  }
}
