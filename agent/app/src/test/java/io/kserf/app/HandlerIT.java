package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.kserf.cli.CliRunner;
import io.kserf.daemon.Loopback;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Event handlers of all kinds in an agent's process, with the JDK's server as the other side. */
@Tag("full")
class HandlerIT {
  private static final String IP = Loopback.address(82);

  @TempDir Path directory;
  private final List<String> posted = new CopyOnWriteArrayList<>();
  private HttpServer server;

  @BeforeEach
  void startTheServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/hook",
        exchange -> {
          try (exchange) {
            posted.add(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            byte[] answer = "by HTTP".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
          }
        });
    server.start();
  }

  @AfterEach
  void stopTheServer() {
    server.stop(0);
  }

  private Path configure(String handlers) throws IOException {
    String url = "http://localhost:" + server.getAddress().getPort() + "/hook?token=s3cret";
    return Files.writeString(
        directory.resolve("handlers.json"),
        "{\"handlers\": [%s]}".formatted(handlers.replace('\'', '"').replace("URL", url)));
  }

  private static String kserf(String... words) {
    var all = new java.util.ArrayList<>(List.of(words));
    all.add(1, "-rpc-addr=" + IP + ":7373");
    return CliRunner.outputOf(all);
  }

  /** Repeats the query if the handler did not respond before its timeout. */
  private static void awaitAnswer(String answer) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () -> assertThat(kserf("query", "how")).contains("Response from 'hooked': " + answer));
  }

  @Test
  void aHangupTakesOverHandlersOfEveryKindAndInfoShowsThemWithoutSecrets()
      throws IOException, InterruptedException {
    Path config = configure("{'on': 'query:how', 'exec': ['echo', 'by exec']}");
    try (var agent = AgentProcess.agent(directory, "hooked", IP, "-config-file=" + config)) {
      agent.awaitRunning();
      awaitAnswer("by exec");

      configure(
          "{'on': 'query:how', 'http': 'URL', 'headers': {'Authorization': 'Bearer s3cret'}},"
              + "{'on': 'user', 'script': 'cat > output'}");
      agent.signal("HUP").awaitLine("Reloading configuration...");
      awaitAnswer("by HTTP");
      assertThat(posted.getLast())
          .contains("\"source\":\"serf://hooked\"")
          .contains("\"type\":\"io.kserf.query\"");
      kserf("event", "deploy", "v1");
      await().untilAsserted(() -> assertThat(directory.resolve("output")).hasContent("v1\n"));
      assertThat(kserf("info"))
          .contains("query:how = http://localhost:")
          .contains("/hook?...")
          .contains("user: = cat > output");
      agent.signal("TERM").exit();
      assertThat(agent.text()).doesNotContain("s3cret");
    }
  }

  @Test
  void aPayloadMayLookLikeAnOptionOfJava() throws IOException, InterruptedException {
    try (var agent = AgentProcess.agent(directory, "hooked", IP, "-event-handler=user=cat > out")) {
      agent.awaitRunning();
      try (var event =
          AgentProcess.kserf(directory, "event", "-rpc-addr=" + IP + ":7373", "build", "-Da=b")) {
        assertThat(event.exit()).isZero();
      }
      await().untilAsserted(() -> assertThat(directory.resolve("out")).hasContent("-Da=b\n"));
    }
  }

  @Test
  void namesAndPathsAreUtf8InAnyLocaleAndHandlersGetTheOriginalLocale()
      throws IOException, InterruptedException {
    var words =
        List.of(
            "agent",
            "-node=Zo\u00eb",
            "-bind=" + IP,
            "-rpc-addr=" + IP + ":7373",
            "-snapshot=sn\u00e4p",
            "-event-handler=echo $LC_ALL ${KSERF_LC_ALL-} $SERF_SELF_NAME > output");
    try (var agent = AgentProcess.kserf(directory, Map.of("LC_ALL", "C"), words)) {
      agent.awaitRunning();
      await()
          .untilAsserted(() -> assertThat(directory.resolve("output")).hasContent("C Zo\u00eb\n"));
      await()
          .untilAsserted(
              () ->
                  assertThat(directory.resolve("sn\u00e4p"))
                      .content()
                      .contains("alive: Zo\u00eb "));
    }
  }
}
