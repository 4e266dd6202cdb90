package io.kserf.daemon.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kserf.binaries.Repository;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.serf.FailureCause;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Address;
import io.kserf.swim.Telemetry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The example scripts, run as the agent runs them; and the guides, which show them. */
class HandlerExamplesTest {
  private static final Path SCRIPTS = Repository.path("agent/integrations/examples/handlers");
  private static final SerfMember SELF = member("balancer", "127.83.9.9", Map.of());
  private static final String EMPTY_POOL = "server 127.0.0.1:65535;\n";

  /** The parts of a Nomad API response that the script reads. */
  private static final String NOMAD_CLIENTS =
      """
      [{"ID": "id-1", "Name": "works", "SchedulingEligibility": "eligible", "LastDrain": null},
       {"ID": "id-2", "Name": "failed", "SchedulingEligibility": "ineligible",
        "LastDrain": {"Meta": {"reason": "machine failed"}}},
       {"ID": "id-3", "Name": "drained", "SchedulingEligibility": "ineligible",
        "LastDrain": {"Meta": {"message": "new disk"}}},
       {"ID": "id-4", "Name": "other", "SchedulingEligibility": "eligible", "LastDrain": null}]
      """;

  @TempDir Path directory;
  private final List<String> logged = new CopyOnWriteArrayList<>();
  private final List<String> answers = new CopyOnWriteArrayList<>();
  private Path file;
  private Path done;

  @BeforeEach
  void nameTheFiles() {
    file = directory.resolve("file");
    done = directory.resolve("done");
  }

  private static SerfMember member(String name, String ip, Map<String, String> tags) {
    var address = Address.parse((ip.contains(":") ? "[" + ip + "]" : ip) + ":7946");
    var versions = new SerfMember.Versions(1, 5, 2, 2, 5, 5);
    return new SerfMember(name, address, tags, MemberStatus.ALIVE, FailureCause.UNKNOWN, versions);
  }

  private static SerfMember web(String name, String ip) {
    return member(name, ip, Map.of("role", "web", "zone", "a"));
  }

  /** An agent's handler that runs this script with these variables. */
  private EventHandlers handler(String filter, String variables, String script) {
    var handlers =
        new EventHandlers(
            EventHandler.ofScript(
                "%s=%s '%s'".formatted(filter, variables, SCRIPTS.resolve(script)), Duration.ZERO),
            () -> SELF,
            (level, message) -> logged.add(level + " " + message.get()),
            Telemetry.none());
    handlers.start();
    return handlers;
  }

  /** Writes a script, and returns the command that runs it. */
  private String command(String text) throws IOException {
    Path command = Files.writeString(directory.resolve("command"), text);
    return "sh " + command;
  }

  private EventHandlers loadBalancer() throws IOException {
    String reload = command("printf 'reload ' >> '%s'".formatted(done));
    return handler(
        "member-join,member-update,member-leave,member-failed,member-reap",
        "POOL_FILE='%s' POOL_RELOAD='%s'".formatted(file, reload),
        "load-balancer-pool.sh");
  }

  private static ClusterEvent changed(Kind kind, SerfMember... members) {
    return new ClusterEvent.Members(kind, List.of(members));
  }

  private static ClusterEvent user(String payload) {
    return new ClusterEvent.User(3, "deploy", bytes(payload), true);
  }

  private ClusterEvent query(String payload) {
    return new ClusterEvent.Query(
        7,
        "config",
        bytes(payload),
        0,
        answer -> answers.add(new String(answer, StandardCharsets.UTF_8)));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static void soon(ThrowingRunnable assertion) {
    await().untilAsserted(assertion);
  }

  private static String servers(String... servers) {
    return String.join("", Arrays.stream(servers).map(s -> "server " + s + ";\n").toList());
  }

  @Test
  void theLoadBalancersListFollowsMembersWithTheRole() throws IOException {
    var handlers = loadBalancer();

    handlers.onEvent(changed(Kind.JOIN, SELF, web("web1", "127.83.9.1"), web("v6", "fd00::1")));
    soon(() -> assertThat(file).hasContent(servers("127.83.9.1:80", "[fd00::1]:80")));

    handlers.onEvent(changed(Kind.JOIN, web("web2", "127.83.9.2")));
    soon(
        () ->
            assertThat(file).hasContent(servers("127.83.9.1:80", "127.83.9.2:80", "[fd00::1]:80")));

    handlers.onEvent(changed(Kind.UPDATE, member("v6", "fd00::1", Map.of("role", "db"))));
    handlers.onEvent(changed(Kind.FAILED, web("web1", "127.83.9.1")));
    soon(() -> assertThat(file).hasContent(servers("127.83.9.2:80")));

    handlers.onEvent(changed(Kind.LEAVE, web("web2", "127.83.9.2")));
    soon(() -> assertThat(file).hasContent(EMPTY_POOL));
    soon(() -> assertThat(done).hasContent("reload ".repeat(5)));
    assertThat(directory).isDirectoryNotContaining("glob:**.new");
  }

  @Test
  void theLoadBalancerIsReloadedOnlyWhenItsListChanges() throws IOException {
    var handlers = loadBalancer();

    handlers.onEvent(changed(Kind.JOIN, SELF));
    handlers.onEvent(changed(Kind.JOIN, member("db1", "127.83.9.3", Map.of("role", "db"))));
    handlers.onEvent(changed(Kind.JOIN, member("plain", "127.83.9.4", Map.of())));
    handlers.onEvent(changed(Kind.JOIN, web("web1", "127.83.9.1")));

    soon(() -> assertThat(file).hasContent(servers("127.83.9.1:80")));
    soon(() -> assertThat(done).hasContent("reload ".repeat(2)));
  }

  @Test
  void anAgentThatStartsReplacesTheListOfItsLastRun() throws IOException {
    Files.writeString(file, servers("127.83.9.7:80"));

    loadBalancer().onEvent(changed(Kind.JOIN, SELF));

    soon(() -> assertThat(done).hasContent("reload "));
    assertThat(file).hasContent(EMPTY_POOL);
  }

  private EventHandlers deploy(String command) {
    return handler(
        "user:deploy",
        "DEPLOY_STATE='%s' DEPLOY_COMMAND='%s'".formatted(file, command),
        "deploy.sh");
  }

  @Test
  void aDeployRunsOnceForEachVersion() throws IOException {
    var handlers = deploy(command("echo \"$1\" >> '%s'".formatted(done)));

    handlers.onEvent(user("v42"));
    handlers.onEvent(user("v42"));
    handlers.onEvent(user("v43\n"));

    soon(() -> assertThat(file).hasContent("v43\n"));
    assertThat(done).hasContent("v42\nv43\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-rf", "../v1", "v1 v2", "$(reboot)"})
  void anInvalidVersionIsNotDeployed(String payload) throws IOException {
    deploy(command("touch '%s'".formatted(done))).onEvent(user(payload));

    soon(() -> assertThat(logged).anyMatch(line -> line.endsWith("exit status 1")));
    assertThat(file).doesNotExist();
    assertThat(done).doesNotExist();
  }

  @Test
  void aDeployThatFailsIsNotRecordedAsDone() {
    deploy("false").onEvent(user("v42"));

    soon(() -> assertThat(logged).anyMatch(line -> line.endsWith("exit status 1")));
    assertThat(file).doesNotExist();
  }

  private EventHandlers config(String settings) throws IOException {
    Files.writeString(file, settings);
    return handler("query:config", "CONFIG_FILE='%s'".formatted(file), "apply-config.sh");
  }

  @Test
  void aSettingIsAppliedAndTheAnswerSaysSo() throws IOException {
    config("log_level=info\nworkers=4\n").onEvent(query("log_level=debug"));

    soon(() -> assertThat(answers).containsExactly("applied log_level=debug\n"));
    assertThat(file).hasContent("log_level=debug\nworkers=4\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "log_level", "colour=red", "=", ".*=1", "log_leve.=1"})
  void anUnknownSettingIsRejected(String payload) throws IOException {
    config("log_level=info\n").onEvent(query(payload));

    soon(() -> assertThat(answers).containsExactly("rejected: there is no such setting\n"));
    assertThat(file).hasContent("log_level=info\n");
  }

  @Test
  void jobsLeaveANomadClientWhileItsMachineIsDown() throws IOException {
    var requests = new CopyOnWriteArrayList<String>();
    HttpServer nomad = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    nomad.createContext("/v1/nodes", exchange -> answer(exchange, NOMAD_CLIENTS));
    nomad.createContext(
        "/v1/node/",
        exchange -> {
          String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          requests.add(exchange.getRequestURI().getPath() + " " + body);
          answer(exchange, "{}");
        });
    nomad.start();
    try {
      var handlers =
          handler(
              "member-failed,member-join",
              "NOMAD_ADDR=http://127.0.0.1:" + nomad.getAddress().getPort(),
              "drain-nomad-client.sh");
      SerfMember[] all =
          Stream.of("works", "failed", "drained", "no-client")
              .map(name -> web(name, "127.83.9.1"))
              .toArray(SerfMember[]::new);
      handlers.onEvent(changed(Kind.FAILED, all));
      handlers.onEvent(changed(Kind.JOIN, all));

      soon(
          () ->
              assertThat(requests)
                  .containsExactly(
                      "/v1/node/id-1/drain {\"DrainSpec\": {\"Deadline\": -1},"
                          + " \"Meta\": {\"reason\": \"machine failed\"}}",
                      "/v1/node/id-2/drain {\"DrainSpec\": null, \"MarkEligible\": true}"));
    } finally {
      nomad.stop(0);
    }
  }

  private static void answer(HttpExchange exchange, String json) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(bytes(json));
    }
  }

  @Test
  void theGuidesShowTheScriptsAsTheyAre() throws IOException {
    String guide =
        Files.readString(Repository.path("docs/guides/run-scripts.md"))
            + Files.readString(Repository.path("docs/guides/spectator.md"));
    try (Stream<Path> scripts = Files.list(SCRIPTS)) {
      assertThat(scripts)
          .hasSize(4)
          .allSatisfy(
              script -> {
                assertThat(script).isExecutable();
                assertThat(guide).contains("```sh\n" + Files.readString(script) + "```\n");
              });
    }
  }
}
