package io.kserf.swim.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import com.fasterxml.jackson.databind.JsonNode;
import io.kserf.swim.Address;
import io.kserf.swim.Instance;
import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.Vectors;
import io.kserf.swim.wire.StreamFrameDecoder;
import io.kserf.swim.wire.StreamRole;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Log lines about invalid input start like those of HashiCorp's agent, because scripts and alerts
 * match them. The reason that follows may be worded differently.
 */
class LogLinesTest {
  private static final JsonNode FILE = Vectors.file("log-lines");
  private static final Address PEER = Address.ipv4(127, 55, 0, 9, 7946);

  static Stream<Arguments> vectors() {
    return Vectors.list("log-lines", "vectors").stream()
        .map(vector -> Arguments.of(named(vector.path("name").asText(), vector)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("vectors")
  void logLinesBeginLikeSerfs(JsonNode vector) {
    byte[] request = HexFormat.of().parseHex(vector.path("request_hex").asText());
    Instance agent = agent(vector.path("encrypted_agent").booleanValue());

    String logged =
        vector.path("transport").asText().equals("udp")
            ? ofDatagram(agent, request)
            : ofStream(agent, request);

    // Only the first line in each second is logged.
    assertThat(vector.path("lines"))
        .anySatisfy(line -> assertThat(logged).startsWith(withoutReason(line.asText())));
  }

  private static Instance agent(boolean encrypted) {
    byte[] key = Base64.getDecoder().decode(FILE.path("key_b64").asText());
    return Instance.started(
        settings -> {
          settings.name = FILE.path("node").asText();
          settings.address = Address.ipv4(127, 55, 0, 1, 7946);
        },
        encrypted ? new Keyring(List.of(key)) : Keyring.disabled());
  }

  private static String ofDatagram(Instance agent, byte[] datagram) {
    agent.swim.onDatagram(PEER, datagram);
    return agent.log.getFirst();
  }

  /** Passes on only complete messages, as the shell does. */
  private static String ofStream(Instance agent, byte[] stream) {
    var frame = new StreamFrameDecoder(StreamRole.CLIENT);
    try {
      if (!frame.offer(stream)) {
        return "ERR memberlist: " + frame.failure() + ": ";
      }
    } catch (MalformedMessageException e) {
      return "ERR memberlist: " + e.logText();
    }
    agent.swim.onStream(PEER, frame.bytes());
    return agent.log.getFirst();
  }

  /** Removes the reasons that come from Go's libraries. */
  private static String withoutReason(String line) {
    return line.replaceFirst("^\\[(\\w+)]", "$1")
        .replaceFirst(
            "(msgpack decode error|lzw: |(unexpected )?EOF|cannot decode label; st).*", "")
        .replaceFirst(" from=PEER$", "")
        // On a stream, Serf logs the name without quotes.
        .replaceFirst("node nobody$", "node 'nobody'");
  }
}
