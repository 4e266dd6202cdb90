package io.kserf.interop;

import static io.kserf.interop.MixedCluster.awaitStatus;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Third-party clients for HashiCorp's agent work with ours, with the same results. */
@ParameterizedClass(name = "{0} against {1}")
@MethodSource("everyClientAgainstEitherAgent")
@Tag("full")
class ThirdPartyClientIT {
  private static final Duration DEADLINE = Duration.ofMinutes(5);
  private static final String TOKEN = "sesame";
  private static final String FRESH_KEY = "JArCsXZ1gOvT5M0WCMBVug==";
  private static final ObjectMapper JSON = new ObjectMapper();

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  @Parameter(0)
  ThirdPartyClient client;

  @Parameter(1)
  Binary binary;

  static Stream<Arguments> everyClientAgainstEitherAgent() {
    return Stream.of(ThirdPartyClient.values())
        .flatMap(
            client ->
                Stream.of(Binary.SERF, Binary.KSERF).map(agent -> Arguments.of(client, agent)));
  }

  @Test
  void everyCommandOfTheProtocolDoesWhatItsAuthorsExpect() throws IOException {
    List<String> program = client.commandOrSkip();
    cluster.encryptWith(MixedCluster.KEY);
    // Key commands wait longer in this profile than in "local", so all members answer even on a
    // busy machine.
    cluster.inProfile("lan");
    expectComplaints();
    AgentPeer other = cluster.theirs("web2");
    AgentPeer gone = cluster.theirs("gone");
    gone.join(other);
    awaitStatus(other, gone, "alive");
    // The agent joins last, so that it knows the other member before that is killed.
    AgentPeer agent = cluster.agent("web1", binary, Binary.SERF, flags(other));
    awaitStatus(other, agent, "alive");
    gone.kill();

    var command = new ArrayList<>(program);
    command.addAll(List.of(agent.identity().hostAddress().rpcAddress(), TOKEN, other.address()));
    command.addAll(List.of(MixedCluster.KEY, FRESH_KEY));
    CommandRun.Result result = CommandRun.run(DEADLINE, command);

    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(withoutNamelessAnswers(JSON.readTree(result.out())))
        .isEqualTo(expected(agent, other, gone));
    assertThat(agent.awaitEnd()).isZero();
  }

  /**
   * HashiCorp's agent may send a nameless ack and response when a query ends, because it can read
   * from the closed channels before it notices the deadline.
   */
  private JsonNode withoutNamelessAnswers(JsonNode report) {
    if (binary == Binary.SERF && report.path("query") instanceof ObjectNode query) {
      if (query.path("acks") instanceof ArrayNode acks) {
        acks.removeIf(name -> name.asText().isEmpty());
      }
      if (query.path("responses") instanceof ObjectNode responses) {
        responses.remove("");
      }
    }
    return report;
  }

  private String[] flags(AgentPeer other) throws IOException {
    Files.writeString(cluster.file("token.json"), "{\"rpc_auth\": \"" + TOKEN + "\"}");
    return new String[] {"-config-file=" + cluster.file("token.json"), "-join=" + other.address()};
  }

  private void expectComplaints() {
    // The client tries to use a key that it has removed.
    cluster.expectComplaint("Failed to change primary key: requested key is not in the keyring");
    cluster.expectMessagesWithARemovedKey();
  }

  private ObjectNode expected(AgentPeer agent, AgentPeer other, AgentPeer gone) throws IOException {
    var expected = (ObjectNode) JSON.readTree(report(agent, other, gone));
    if (client == ThirdPartyClient.PYTHON) {
      // This client library does not return acknowledgements.
      ((ObjectNode) expected.path("query")).remove("acks");
    }
    return expected;
  }

  private static String report(AgentPeer agent, AgentPeer other, AgentPeer gone) {
    return """
    {
      "wrong token": "Invalid authentication token",
      "joined": 1,
      "members": {
        "web1": %s,
        "web2": %s,
        "gone": %s
      },
      "filtered": {
        "status": ["gone"], "name": ["web2"], "tag": ["web1"], "both": ["web1", "web2"], "none": []
      },
      "event": {"Event": "user", "Name": "deploy", "Payload": "v2", "Coalesce": true},
      "query": {"asked": "how are you?", "acks": ["web1", "web2"], "responses": {"web1": "fine"}},
      "monitor": true,
      "tags": {"zone": "a"},
      "keys": {
        "holders": {"%s": 2}, "nodes": 2, "complaints": {}, "unknown": "2/2 nodes reported failure"
      },
      "stats": {
        "sections": ["agent", "event_handlers", "runtime", "serf", "tags"],
        "name": "web1",
        "members": "3"
      },
      "coordinate": {"dimensions": 8, "of an unknown member": false},
      "forced out": ["left", "forgotten"],
      "left": true
    }
    """
        .formatted(
            member(agent, "alive"), member(other, "alive"), member(gone, "failed"), FRESH_KEY);
  }

  private static String member(AgentPeer peer, String status) {
    return """
    {
      "address": "%s",
      "status": "%s",
      "tags": {"role": "role-of-%s"},
      "protocol": [1, 2, 5],
      "delegate": [2, 5, 5]
    }
    """
        .formatted(peer.address(), status, peer.name());
  }
}
