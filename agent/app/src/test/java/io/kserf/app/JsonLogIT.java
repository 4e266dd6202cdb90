package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kserf.daemon.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JSON log of an agent's process, as log collectors read it. */
@Tag("full")
class JsonLogIT {
  private static final Map<String, String> POD = Map.of("KUBERNETES_SERVICE_HOST", "10.0.0.1");
  private static final String IP = Loopback.address(91);

  @TempDir Path directory;

  /** Parses all lines of the process. Fails if one is not a log object. */
  private static List<JsonNode> objects(AgentProcess agent) throws IOException {
    var objects = new ArrayList<JsonNode>();
    for (String line : agent.lines()) {
      objects.add(new ObjectMapper().readTree(line));
    }
    assertThat(objects)
        .isNotEmpty()
        .allSatisfy(
            object -> {
              assertThat(object.fieldNames())
                  .toIterable()
                  .containsExactly("time", "level", "logger", "message");
              assertThat(object.get("time").asText())
                  .matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z");
            });
    return objects;
  }

  private static List<String> messages(List<JsonNode> objects) {
    return objects.stream()
        .map(
            o ->
                o.get("level").asText()
                    + " "
                    + o.get("logger").asText()
                    + " "
                    + o.get("message").asText())
        .toList();
  }

  @Test
  void insideKubernetesAnAgentPrintsOnlyJsonObjectsFromStartToEnd()
      throws IOException, InterruptedException {
    try (var agent =
            AgentProcess.kserf(
                directory,
                POD,
                List.of(
                    "agent",
                    "-node=pod",
                    "-bind=" + IP,
                    "-rpc-addr=127.0.0.1:0",
                    "-http-addr=" + IP + ":9746"));
        var agentInText = AgentProcess.agent(directory, "text", Loopback.address(92))) {
      agent.awaitLine("Received event: member-join");
      agentInText.awaitRunning();
      agent.signal("INT").exit();
      assertThat(messages(objects(agent)))
          .contains(
              "INFO agent Starting Serf agent...",
              "INFO agent Serf agent running!",
              "INFO agent Node name: 'pod'",
              "INFO serf EventMemberJoin: pod " + IP,
              "INFO agent Received event: member-join",
              "INFO agent Caught signal: interrupt",
              "INFO agent shutdown complete");
      assertThat(agent.errors()).isEmpty();
      assertThat(agentInText.lines()).first().isEqualTo("==> Starting Serf agent...");
    }
  }

  @Test
  void startFailuresAreJsonObjectsToo() throws IOException, InterruptedException {
    for (String flag :
        List.of("-nope", "-profile=mars", "-event-handler=user=x", "-bind=203.0.113.77")) {
      try (var agent =
          AgentProcess.kserf(directory, POD, List.of("agent", "-rpc-addr=127.0.0.1:0", flag))) {
        assertThat(agent.exit()).isEqualTo(1);
        assertThat(messages(objects(agent))).last().asString().startsWith("ERR agent ");
        assertThat(agent.errors()).isEmpty();
      }
    }
  }

  @Test
  void theLogFormatFlagAppliesBeforeAnyFileIsRead() throws IOException, InterruptedException {
    try (var agent =
        AgentProcess.kserf(directory, "agent", "-log-format=json", "-config-file=missing")) {
      assertThat(agent.exit()).isEqualTo(1);
      assertThat(messages(objects(agent)))
          .containsExactly(
              "ERR agent Error reading 'missing': open missing: no such file or directory");
    }
  }

  @Test
  void aMonitorReceivesLinesInSerfsFormatOfAnyLevelWhateverTheConsolePrints()
      throws IOException, InterruptedException {
    try (var agent =
        AgentProcess.agent(directory, "json", IP, "-log-format=json", "-log-level=err")) {
      agent.awaitRunning();
      try (var monitor =
          AgentProcess.kserf(
              directory, "monitor", "-rpc-addr=" + IP + ":7373", "-log-level=debug")) {
        monitor.awaitLine("[INFO] agent: Serf agent starting");
        assertThat(monitor.lines()).noneMatch(line -> line.contains("\"level\""));
      }
      agent.signal("TERM").exit();
      assertThat(messages(objects(agent))).noneMatch(line -> line.contains("Serf agent starting"));
    }
  }
}
