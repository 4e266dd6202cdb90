package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.daemon.Loopback;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** An agent's answers to Kubernetes' probes. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("full")
class HealthIT {
  private static final int UP = 200;
  private static final int DOWN = 503;

  @TempDir Path directory;
  private final List<AgentProcess> started = new ArrayList<>();
  private final HttpClient http = HttpClient.newHttpClient();

  @AfterEach
  void stop() {
    started.forEach(AgentProcess::close);
    http.close();
  }

  private static String ip(int agent) {
    return Loopback.address(100 + agent);
  }

  private AgentProcess agent(int number, String... more) throws IOException {
    var words = new ArrayList<>(List.of("-http-addr=" + ip(number) + ":9746", "-profile=local"));
    words.addAll(List.of(more));
    var agent =
        AgentProcess.agent(directory, "n" + number, ip(number), words.toArray(new String[0]));
    started.add(agent);
    return agent.awaitRunning();
  }

  private int probe(int number, String what) throws IOException, InterruptedException {
    var uri = URI.create("http://" + ip(number) + ":9746/q/health/" + what);
    return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }

  private void awaitProbe(int number, String what, int status) {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () ->
                assertThat(probe(number, what))
                    .as("%s, after this output:%n%s", what, started.getLast().text())
                    .isEqualTo(status));
  }

  @Test
  void theHttpPortNamesThePortThatAnRpcClientNeedsAndLimitsItsConnections()
      throws IOException, InterruptedException {
    var agent = agent(9);
    try (var client = AgentProcess.kserf(directory, "members", "-rpc-addr=" + ip(9) + ":9746")) {
      assertThat(client.exit()).isOne();
    }
    agent.awaitLine("RPC clients need the RPC port");

    var idle = new ArrayList<Socket>();
    try {
      while (idle.size() < 64) {
        idle.add(new Socket(ip(9), 9746));
      }
      assertThatThrownBy(() -> probe(9, "live")).isInstanceOf(IOException.class);
    } finally {
      for (var socket : idle) {
        socket.close();
      }
    }
    await().atMost(Duration.ofMinutes(2)).ignoreExceptions().until(() -> probe(9, "live") == UP);
  }

  @Test
  void anAgentWithoutSeedsIsReadyAtOnce() throws IOException, InterruptedException {
    agent(1);
    assertThat(probe(1, "live")).isEqualTo(UP);
    assertThat(probe(1, "started")).isEqualTo(UP);
    assertThat(probe(1, "ready")).isEqualTo(UP);
  }

  @Test
  void anAgentWithSeedsIsReadyOnceOneAnswersAndStaysReadyWhenItIsAlone()
      throws IOException, InterruptedException {
    agent(2, "-retry-join=" + ip(3), "-retry-interval=1s");
    awaitProbe(2, "started", UP);
    assertThat(probe(2, "live")).isEqualTo(UP);
    assertThat(probe(2, "ready")).isEqualTo(DOWN);
    var seed = agent(3);
    awaitProbe(2, "ready", UP);
    seed.signal("KILL");
    started.getFirst().awaitLine("EventMemberFailed: n3");
    assertThat(probe(2, "ready")).isEqualTo(UP);
  }

  @Test
  void anAgentThatAnotherMemberJoinsIsReadyWithoutItsSeeds() throws IOException {
    agent(4, "-retry-join=" + ip(99), "-retry-interval=1s");
    awaitProbe(4, "started", UP);
    awaitProbe(4, "ready", DOWN);
    agent(5, "-retry-join=" + ip(4), "-retry-interval=1s");
    awaitProbe(4, "ready", UP);
    awaitProbe(5, "ready", UP);
  }

  @Test
  void theFirstAgentOfAClusterIsReadyIfItsOwnAddressIsAmongTheSeeds() throws IOException {
    agent(6, "-retry-join=" + ip(98), "-retry-join=" + ip(6), "-retry-interval=1s");
    awaitProbe(6, "ready", UP);
  }

  @Test
  void anAgentWithASnapshotIsReadyOnceOneOfItsMembersIsBack()
      throws IOException, InterruptedException {
    var peer = agent(7);
    String snapshot = "-snapshot=" + directory.resolve("snapshot");
    var recorded = agent(8, snapshot, "-retry-join=" + ip(7), "-retry-interval=1s");
    awaitProbe(8, "ready", UP);
    recorded.signal("TERM").exit();
    peer.signal("TERM").exit();
    agent(8, snapshot, "-config-file=" + fastReconnect());
    awaitProbe(8, "started", UP);
    assertThat(probe(8, "ready")).isEqualTo(DOWN);
    agent(7);
    awaitProbe(8, "ready", UP);
  }

  private Path fastReconnect() throws IOException {
    return java.nio.file.Files.writeString(
        directory.resolve("reconnect.json"), "{\"reconnect_interval\": \"1s\"}");
  }
}
