package io.kserf.cli.ui;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kserf.binaries.FreePorts;
import io.kserf.cli.CliRunner;
import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.members.SpectateFlags;
import io.kserf.daemon.rpc.ServedAgent;
import io.kserf.rpc.RpcClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the web page's data against an agent in this process. */
@Timeout(120)
class ClusterPageTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String SCRIPT = "</script><script>alert(1)</script>";

  private final int rpcPort = FreePorts.free();
  private ServedAgent agent;
  private AgentFollower follower;
  private UiServer server;

  @BeforeEach
  void start() throws IOException {
    agent = startAgent();
    var feed = new ClusterFeed();
    var options = agent.options();
    follower = AgentFollower.start(() -> RemoteAgent.connect(options), feed, Instant.EPOCH);
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server = UiServer.start(address, feed, follower::compareViews);
  }

  private ServedAgent startAgent() {
    return ServedAgent.start(
        "one", "-rpc-addr=" + ServedAgent.IP + ":" + rpcPort, "-tag=note=" + SCRIPT);
  }

  @AfterEach
  void stop() {
    server.close();
    follower.close();
    agent.close();
  }

  private URI uri(String path) {
    return URI.create("http://127.0.0.1:" + server.address().getPort() + path);
  }

  private JsonNode members() throws IOException {
    return JSON.readTree(uri("/api/members").toURL());
  }

  @Test
  void aMemberHasTheFieldsOfTheCommandLineAndItsCoordinate() throws IOException {
    String printed =
        CliRunner.outputOf(List.of("members", "-format=json", "-rpc-addr=" + agent.rpcAddress()));
    ObjectNode member = (ObjectNode) members().at("/members/0");
    assertThat(member.remove("coordinate").get("vec")).hasSize(8);
    assertThat(member).isEqualTo(JSON.readTree(printed).at("/members/0"));
    assertThat(member.at("/tags/note").asText()).isEqualTo(SCRIPT);
  }

  @Test
  void theStreamBeginsWithTheStateAndReportsChangesAndEvents() throws IOException {
    try (var lines =
        new BufferedReader(new InputStreamReader(uri("/api/stream").toURL().openStream()))) {
      assertThat(lines.readLine()).isEqualTo("event: state");
      assertThat(data(lines).at("/members/0/name").asText()).isEqualTo("one");

      CliRunner.outputOf(List.of("tags", "-set=zone=a", "-rpc-addr=" + agent.rpcAddress()));
      awaitData(lines, data -> data.at("/members/0/tags/zone").asText().equals("a"));

      CliRunner.outputOf(List.of("event", "-rpc-addr=" + agent.rpcAddress(), "deploy", "v42"));
      JsonNode event = awaitData(lines, data -> data.at("/events/0/event").asText().equals("user"));
      assertThat(event.at("/events/0/name").asText()).isEqualTo("deploy");
      assertThat(event.at("/events/0/payload").asText()).isEqualTo("v42");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "consul:event:deploy, 81a170a27632, v2", // {"p": "v2"}
    "consul:event:deploy, 81a170a31f8b08, '(binary data, 3 bytes)'",
    "deploy, 81a170a27632, '(binary data, 6 bytes)'",
    "deploy, 08011002, '(binary data, 4 bytes)'"
  })
  void binaryPayloadsAreDecodedOrDescribed(String name, String payload, String shown) {
    try (var client = RpcClient.connect(agent.options())) {
      client.userEvent(name, HexFormat.of().parseHex(payload), false);
    }

    await()
        .untilAsserted(
            () -> assertThat(members().findValuesAsText("payload")).containsExactly(shown));
  }

  @Test
  void aSpectatorShowsTheMembersWithoutAnAgent() throws IOException {
    var flags = new SpectateFlags();
    String seed = members().at("/members/0/addr").asText();
    flags.addTo(new AgentFlags(Map.of()).flags()).parse(List.of("-spectate=" + seed));
    var feed = new ClusterFeed();

    try (var _ = AgentFollower.start(() -> SpectatorSource.start(flags), feed, Instant.EPOCH)) {
      assertThat(feed.state().members()).containsOnlyKeys("one");
      assertThat(feed.state().agent()).isEmpty();

      CliRunner.outputOf(List.of("tags", "-set=zone=a", "-rpc-addr=" + agent.rpcAddress()));
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> feed.state().events().toString().contains("member-update"));
    }
  }

  @Test
  void theMembersAreComparedOnRequest() throws IOException {
    try (var text = uri("/api/comparison").toURL().openStream()) {
      assertThat(text).asString(UTF_8).isEqualTo("one sees 1 member alive\n");
    }
  }

  private static JsonNode awaitData(BufferedReader lines, Predicate<JsonNode> condition)
      throws IOException {
    JsonNode data = data(lines);
    while (!condition.test(data)) {
      data = data(lines);
    }
    return data;
  }

  private static JsonNode data(BufferedReader lines) throws IOException {
    String line = lines.readLine();
    while (!line.startsWith("data: ")) {
      line = lines.readLine();
    }
    return JSON.readTree(line.substring("data: ".length()));
  }

  @Test
  void theLastStateStaysWhileTheAgentIsAway() throws IOException {
    agent.close();
    await().until(() -> members().at("/outage/reason").asText().contains("connection refused"));
    assertThat(members().at("/members/0/name").asText()).isEqualTo("one");

    agent = startAgent();
    await().until(() -> !members().has("outage"));
  }

  @ParameterizedTest
  @CsvSource({
    "GET, localhost, 200",
    "GET, 127.0.0.1:8080, 200",
    "GET, [::1]:8080, 200",
    "GET, evil.example, 403",
    "GET, 127.0.0.1.evil.example, 403",
    "POST, localhost, 405"
  })
  void onlyGetRequestsToAnAddressAreAnswered(String method, String host, String status)
      throws IOException {
    try (var socket = new Socket(server.address().getAddress(), server.address().getPort())) {
      String request = "%s / HTTP/1.1\r\nHost: %s\r\nContent-Length: 0\r\n\r\n";
      socket.getOutputStream().write(request.formatted(method, host).getBytes(US_ASCII));
      var answer = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      assertThat(answer.readLine()).startsWith("HTTP/1.1 " + status + " ");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/page/index.html", "/../UiServer.class", "/none.js", "/api"})
  void otherFilesAreNotServed(String path) throws IOException {
    var connection = (HttpURLConnection) uri(path).toURL().openConnection();
    assertThat(connection.getResponseCode()).isEqualTo(404);
  }

  @Test
  void aPageForOtherMachinesNeedsATokenAsPassword() {
    var command = new CliRunner(Map.of());
    assertThat(command.run(List.of("ui", "-rpc-addr=" + agent.rpcAddress(), "-listen=:0")))
        .isEqualTo(1);
    assertThat(command.out()).isEqualTo("A page on :0 needs a password, the agent's token\n");
    assertThat(command.err()).contains("-rpc-auth");
  }

  @Test
  void theCommandSpectatesInsteadOfConnectingToAnAgent() {
    String seed = "-spectate=" + ServedAgent.IP + ":" + FreePorts.free();
    assertThat(CliRunner.outputOf(List.of("ui", seed))).startsWith("Error reading the cluster: ");
  }

  @Test
  void aPortThatIsTakenIsReported() {
    String taken = "127.0.0.1:" + server.address().getPort();
    assertThat(
            CliRunner.outputOf(
                List.of("ui", "-rpc-addr=" + agent.rpcAddress(), "-listen=" + taken)))
        .startsWith("Cannot listen on " + taken + ": ");
  }
}
