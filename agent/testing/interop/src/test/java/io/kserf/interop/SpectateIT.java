package io.kserf.interop;

import static io.kserf.interop.MixedCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests {@code kserf members}, {@code monitor} and {@code agent} with {@code -spectate}, against
 * HashiCorp's agents with the ports and tags of Consul and Nomad.
 */
@Tag("full")
class SpectateIT {
  private static final String OTHER_KEY = "AAAAAAAAAAAAAAAAAAAAAA==";

  /** What {@code consul event -name deploy v2} sends: {"ID": "1", "n": "deploy", "p": "v2"}. */
  private static final String CONSUL_EVENT =
      "\u0083\u00a2ID\u00a11\u00a1n\u00a6deploy\u00a1p\u00a2v2";

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  /** In "local", an agent would abandon a spectator's request after one second. */
  @BeforeEach
  void useLongerTimeouts() {
    cluster.inProfile("lan");
  }

  private AgentPeer member(Binary kind, int port, String name, String... tags) {
    HostAddress next = cluster.nextAddress(List.of());
    String address = next.address().replace(":7946", ":" + port);
    var flags = new ArrayList<String>();
    for (String tag : tags) {
      flags.addAll(List.of("-tag", tag));
    }
    return cluster.agent(
        name,
        new HostAddress(address, address, next.rpcAddress(), List.of()),
        kind,
        flags.toArray(String[]::new));
  }

  private AgentPeer consulServer(Binary kind, String name) {
    return member(
        kind, 8301, name, "role=consul", "dc=dc1", "segment=", "build=1.19.2:048f1936", "vsn=2");
  }

  private AgentPeer consulClient(Binary kind, String name) {
    return member(kind, 8301, name, "role=node", "dc=dc1", "build=1.19.2:048f1936", "vsn=2");
  }

  private static CommandRun.Result members(AgentPeer seed, String... flags) {
    var words = new ArrayList<>(List.of("members", "-spectate=" + seed.address()));
    words.addAll(List.of(flags));
    return Binary.KSERF.run(Map.of(), words);
  }

  private BackgroundProcess begin(String command, AgentPeer seed, String... flags) {
    var line = new ArrayList<>(List.of(Binary.KSERF.orSkip().toString(), command));
    line.add("-spectate=" + seed.address());
    line.addAll(List.of(flags));
    return new BackgroundProcess(line, cluster.file("kserf-" + command));
  }

  private static void awaitLine(BackgroundProcess program, String regex) {
    await(regex)
        .atMost(SOON)
        .untilAsserted(() -> assertThat(program.output()).anyMatch(line -> line.matches(regex)));
  }

  @ParameterizedTest
  @EnumSource(
      value = Binary.class,
      names = {"SERF", "SERF_0_9"})
  void membersOfConsulAreListedAndNoticeNothing(Binary kind) {
    // The log must stay empty, so probes get five seconds.
    cluster.inProfile("wan");
    AgentPeer server = consulServer(kind, "s1");
    AgentPeer client = consulClient(kind, "c1");
    client.join(server);
    MixedCluster.awaitAllAlive(server, client);

    assertThat(members(server).out())
        .isEqualTo(
            """
            c1  %s  alive  Consul client, dc1, 1.19.2
            s1  %s  alive  Consul server, dc1, 1.19.2
            """
                .formatted(client.address(), server.address()));
    assertThat(members(client, "-tag", "role=cons.*", "-format=json").out())
        .contains("\"name\": \"s1\"", "\"build\": \"1.19.2:048f1936\"")
        .doesNotContain("\"name\": \"c1\"");
    assertThat(server.members()).extracting(Seen::name).containsExactlyInAnyOrder("s1", "c1");
    assertThat(server.log()).noneMatch(line -> line.matches(".*\\[(INFO|WARN|ERR)] memberlist.*"));
  }

  @Test
  void ourAgentComparesWhatTheMembersSee() {
    cluster.encryptWith(MixedCluster.KEY);
    AgentPeer ours = cluster.agent("ours", Binary.KSERF, Binary.KSERF);
    AgentPeer theirs = cluster.theirs("theirs");
    theirs.join(ours);
    MixedCluster.awaitAllAlive(ours, theirs);

    assertThat(ours.run("members", "-compare")).startsWith("ours, theirs see 2 members alive\n");
  }

  @Test
  void membersOfNomadAreListed() {
    AgentPeer nomad =
        member(
            Binary.SERF,
            4648,
            "n1.eu",
            "role=nomad",
            "region=eu",
            "dc=dc1",
            "build=1.8.0",
            "vsn=1");
    assertThat(members(nomad).out())
        .isEqualTo("n1.eu  " + nomad.address() + "  alive  Nomad server, eu, dc1, 1.8.0\n");
  }

  @Test
  void monitorShowsEventsOfConsulWithTheirPayload() {
    AgentPeer server = consulServer(Binary.SERF, "s1");
    try (var monitor = begin("monitor", server)) {
      await()
          .atMost(SOON)
          .untilAsserted(
              () -> {
                sendConsulEvent(server);
                assertThat(monitor.output())
                    .contains("\tEvent: \"consul\"", "\tName: \"deploy\"", "\tPayload: \"v2\"");
              });
      monitor.signal("INT");
      assertThat(monitor.awaitEnd()).isZero();
    }
  }

  /** This uses a shell, because Java cannot pass binary arguments. */
  private static void sendConsulEvent(AgentPeer server) {
    String octal =
        CONSUL_EVENT.chars().mapToObj(c -> "\\%03o".formatted(c)).collect(Collectors.joining());
    String command =
        "%s event -rpc-addr=%s -coalesce=false consul:event:deploy \"$(printf '%s')\""
            .formatted(Binary.SERF.orSkip(), server.identity().hostAddress().rpcAddress(), octal);
    assertThat(CommandRun.run(SOON, List.of("sh", "-c", command)).exitCode()).isZero();
  }

  @Test
  void aNomadClientIsDrainedWhenItsMachineFails() throws IOException {
    AgentPeer server = consulServer(Binary.SERF, "s1");
    AgentPeer other = consulServer(Binary.SERF, "s2");
    AgentPeer client = consulClient(Binary.SERF, "worker1");
    other.join(server);
    client.join(server);
    MixedCluster.awaitAllAlive(server, other, client);
    var drained = new CopyOnWriteArrayList<String>();
    HttpServer nomad = nomadApi(drained);
    Path script = Repository.path("agent/integrations/examples/handlers/drain-nomad-client.sh");
    String handler =
        "-event-handler=member-failed=NOMAD_ADDR=http://127.0.0.1:%d '%s'"
            .formatted(nomad.getAddress().getPort(), script);
    try (var agent = begin("agent", server, handler)) {
      awaitLine(agent, ".*Received event: member-join: .*worker1.*");
      client.kill();
      await().atMost(SOON).until(() -> drained.contains("/v1/node/id-of-worker1/drain"));
      assertThat(server.members()).extracting(Seen::name).doesNotHaveDuplicates().hasSize(3);
      agent.signal("TERM");
      assertThat(agent.awaitEnd()).isZero();
    } finally {
      nomad.stop(0);
    }
  }

  private static HttpServer nomadApi(List<String> requests) throws IOException {
    HttpServer nomad = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    nomad.createContext(
        "/v1/",
        exchange -> {
          try (exchange) {
            requests.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(200, 0);
            String nodes =
                """
                [{"ID": "id-of-worker1", "Name": "worker1", "SchedulingEligibility": "eligible"}]""";
            exchange.getResponseBody().write(nodes.getBytes(StandardCharsets.UTF_8));
          }
        });
    nomad.start();
    return nomad;
  }

  @Test
  void aClusterThatIsGoneIsStillShownWithItsAge() {
    AgentPeer server = consulServer(Binary.SERF, "s1");
    try (var watch = begin("members", server, "-watch")) {
      awaitLine(watch, ".* s1 .* alive .*");
      server.kill();
      awaitLine(watch, ".*no member has answered since .*Z.*: connection refused.*");
      server.restart();
      consulClient(Binary.SERF, "c1").join(server);
      awaitLine(watch, ".* c1 .* alive .*");
    }
  }

  @Test
  void eachMistakeIsOneClearLine() throws IOException {
    cluster.expectComplaint("label|[Ee]ncrypt");
    AgentPeer plain = cluster.theirs("plain");
    cluster.encryptWith(MixedCluster.KEY);
    AgentPeer encrypted = cluster.theirs("encrypted");
    Path keyring =
        Files.writeString(cluster.file("keyring.json"), "[\"" + MixedCluster.KEY + "\"]");
    assertThat(members(encrypted, "-keyring-file=" + keyring).out()).contains("encrypted  ");

    assertFailure(members(encrypted), "a key is needed");
    assertFailure(members(encrypted, "-encrypt=" + OTHER_KEY), "encrypted with another key");
    assertFailure(members(encrypted, "-encrypt=secret"), "illegal base64");
    assertFailure(members(plain, "-encrypt=" + OTHER_KEY), "is not encrypted there");
    assertFailure(members(plain, "-label=other"), "check the port, label and system");
    assertFailure(members(plain, "-name=("), "Failed to compile regex");
    plain.kill();
    assertFailure(members(plain), "connection refused (does an agent run there?)");
  }

  private static void assertFailure(CommandRun.Result result, String reason) {
    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.output()).contains(reason).hasLineCount(1).doesNotContain("secret");
  }

  @Test
  void ourAgentsAnswerStrangersUnlessTheirSourcesAreLimited() {
    cluster.expectComplaint("Dropped a (message|stream)");
    AgentPeer open = cluster.agent("open", Binary.KSERF, Binary.SERF, "-label=blue");
    AgentPeer strict = cluster.agent("strict", Binary.KSERF, Binary.SERF, "-strict-sources");
    String itself = cluster.nextAddress(List.of()).address().replace(":7946", "/32");
    AgentPeer limited =
        cluster.agent("limited", Binary.KSERF, Binary.SERF, "-cidr-allowed=" + itself);

    assertThat(members(open, "-label=blue").out()).contains("open  ");
    assertFailure(members(strict), "or accept only members");
    assertFailure(members(limited), "or accept only members");
  }
}
