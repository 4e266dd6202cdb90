package io.kserf.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kserf.daemon.AgentMain;
import io.kserf.daemon.Loopback;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Agents that cannot start print the reason as Serf does, and return 1. Most of them run in this
 * JVM, because starting a JVM for each would take most of the time.
 */
@Timeout(120)
@Tag("full")
class StartFailureIT {
  /** Kserf adds advice to this output. */
  private static final String WITH_ADVICE = "agent-badjoin";

  private static final String UNUSED_ADDRESS = Loopback.address(77);
  private static final String FIRST = Loopback.address(42);
  private static final String SECOND = Loopback.address(43);

  @TempDir Path directory;

  @BeforeEach
  void writeTheFilesThatAreNamed() throws IOException {
    Files.writeString(directory.resolve("bad1.json"), "{\"nope_key\": 1}");
    Files.writeString(directory.resolve("bad2.json"), "{\"reconnect_interval\": \"abc\"}");
    Files.writeString(directory.resolve("bad3.json"), "{\"node_name\": ");
    Files.writeString(directory.resolve("tg.json"), "{}");
    Files.writeString(directory.resolve("kr0.json"), "[]");
  }

  static Stream<JsonNode> vectors() throws IOException {
    try (var in = StartFailureIT.class.getResourceAsStream("/vectors/cli-output.json")) {
      JsonNode vectors = new ObjectMapper().readTree(in).get("vectors");
      return StreamSupport.stream(vectors.spliterator(), false)
          .filter(vector -> vector.get("name").asText().startsWith("agent-"))
          .filter(vector -> vector.has("cmd"));
    }
  }

  /** Replaces the recorded addresses and directory with those of this test. */
  private String here(String text) {
    return text.replace("127.0.51.1", Loopback.address(41))
        .replace("127.0.51.77", UNUSED_ADDRESS)
        .replaceAll("\\b(bad[1-3]|tg|kr0)\\.json", directory + "/$0");
  }

  private record Ended(int exit, String text, String errors) {}

  /** Runs an agent that exits by itself. The agent takes over this JVM's signal handlers. */
  private static Ended run(List<String> words) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    int exit =
        AgentMain.run(words, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    return new Ended(exit, out.toString(UTF_8).strip(), err.toString(UTF_8).strip());
  }

  @ParameterizedTest
  @MethodSource("vectors")
  void theOutputAndTheExitCodeAreThoseOfHashiCorpsAgent(JsonNode vector) {
    List<String> words = new ArrayList<>();
    vector.get("cmd").forEach(word -> words.add(here(word.asText())));
    String expected = here(vector.get("stdout").asText()).stripTrailing();

    Ended agent = run(words.subList(2, words.size()));

    assertThat(agent.exit()).isEqualTo(vector.get("exit").asInt());
    if (vector.get("name").asText().equals(WITH_ADVICE)) {
      assertThat(agent.text())
          .startsWith(expected.lines().limit(11).reduce((a, b) -> a + "\n" + b).orElseThrow())
          .contains("dial tcp " + UNUSED_ADDRESS + ":7946: connect: connection refused");
    } else {
      assertThat(agent.text()).isEqualTo(expected);
    }
    assertThat(agent.errors()).isEmpty();
  }

  @Test
  void anUnknownFlagIsReportedOnStandardErrorWithTheHelpOnStandardOutput()
      throws IOException, InterruptedException {
    try (var agent = AgentProcess.kserf(directory, "agent", "-nope")) {
      assertThat(agent.exit()).isEqualTo(1);
      assertThat(agent.errors()).isEqualTo("flag provided but not defined: -nope");
      assertThat(agent.text()).startsWith("Usage: kserf agent");
    }
  }

  @Test
  void portsInUseAreReportedWithTheAddressAndAdvice() throws IOException, InterruptedException {
    try (var first =
        AgentProcess.agent(directory, "first", FIRST, "-http-addr=" + FIRST + ":9746")) {
      first.awaitRunning();
      assertLastLine(
          ("==> Failed to start the Serf agent: Error creating Serf: Failed to create memberlist: "
                  + "could not set up network transport: failed to obtain an address: "
                  + "failed to start TCP listener on \"%1$s\" port 7946: "
                  + "listen tcp %1$s:7946: bind: address already in use")
              .formatted(FIRST),
          "-bind=" + FIRST,
          "-rpc-addr=" + SECOND + ":7373");
      assertLastLine(
          "==> Error starting RPC listener: listen tcp %s:7373: bind: address already in use (stop the process that uses the port, or change -rpc-addr)"
              .formatted(FIRST),
          "-bind=" + SECOND,
          "-rpc-addr=" + FIRST + ":7373");
      // Only the packaged agent has an HTTP server.
      try (var second =
          AgentProcess.agent(directory, "second", SECOND, "-http-addr=" + FIRST + ":9746")) {
        assertThat(second.exit()).isEqualTo(1);
        assertThat(second.lines().getLast())
            .startsWith(
                "==> Error starting HTTP listener: listen tcp %s:9746: bind: address already in use (stop the process that uses the port, or change -http-addr)"
                    .formatted(FIRST));
        assertThat(second.text()).doesNotContain("Exception");
      }
    }
  }

  private static void assertLastLine(String start, String... words) {
    var all = new ArrayList<>(List.of("-node=second"));
    all.addAll(List.of(words));
    Ended second = run(all);
    assertThat(second.exit()).isEqualTo(1);
    assertThat(second.text().lines().toList().getLast()).startsWith(start);
    assertThat(second.text()).doesNotContain("Exception");
  }

  @Test
  void anotherKeyIsNamedAsTheReasonWhyAJoinFails() throws IOException {
    String seed = Loopback.address(44);
    try (var first =
        AgentProcess.agent(directory, "first", seed, "-encrypt=AAAAAAAAAAAAAAAAAAAAAA==")) {
      first.awaitRunning();
      Ended second =
          run(
              List.of(
                  "-node=second",
                  "-bind=" + Loopback.address(45),
                  "-rpc-addr=" + Loopback.address(45) + ":7373",
                  "-encrypt=BBBBBBBBBBBBBBBBBBBBBA==",
                  "-retry-join=" + seed,
                  "-retry-max=1",
                  "-retry-interval=1s"));
      assertThat(second.exit()).isEqualTo(1);
      assertThat(second.text())
          .contains("the encryption keys differ")
          .contains("[ERR] agent: maximum retry join attempts made, exiting")
          .doesNotContain("AAAAAAAA");
    }
  }
}
