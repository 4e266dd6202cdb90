package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real clients in pods keep their connections through a Service while the node behind it loses its
 * power. On one living node the connections are reset. On the other that process is stopped, which
 * gives the comparison in the same run. {@code kserf-bench connections} waits for that side, too.
 */
@ExtendWith(OnCluster.class)
@Order(7)
final class ConnectionsIT {
  private static final int IDLE = Integer.getInteger("connections.idle", 1_000);
  private static final Duration PATIENCE_WITHOUT =
      Duration.ofSeconds(Integer.getInteger("connections.patience", 0));
  private static final Duration SOON = Duration.ofMinutes(2);
  private static final String POLICY = "serfhealingpolicy/connections";

  private final Fleet fleet;
  private final List<Process> processes = new ArrayList<>();
  private String victim;
  private String withResets;
  private String without;
  private String host;

  @TempDir Path directory;

  ConnectionsIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @BeforeEach
  void clientsOnTwoNodesAreConnectedToAPodOnTheThird() throws IOException {
    fleet.cluster.helper(); // This skips the test where the clients cannot run.
    startServers();
    fleet.kubectl("delete", "serfhealingpolicies,serfhealings", "--all");
    fleet.apply("reset-connections.yaml");
    fleet.patch(POLICY, "spec: {mode: Enforce}");
    var manifest =
        Files.readString(Repository.path("testing/e2e/connections.yaml"))
            .replace("OUTSIDE", fleet.cluster.outside());
    fleet.kubectl(
        "apply", "-f", Files.writeString(directory.resolve("backend.yaml"), manifest).toString());
    fleet.kubectl("rollout", "status", "daemonset/backend", "--timeout=2m");
    fleet.kubectl("wait", "--for=condition=ConnectionResetReady", "--timeout=2m", POLICY);
    victim = fleet.nodeOfLeadingOperator();
    var others = fleet.nodes().stream().filter(node -> !node.equals(victim)).toList();
    withResets = others.getFirst();
    without = others.getLast();
    var address = fleet.kubectl("get", "service/backend", "--output=jsonpath={.spec.clusterIP}");
    host = address.contains(":") ? "[" + address + "]" : address;

    fleet.kubectl("label", "pod", backendOn(victim).getMetadata().getName(), "serving=true");
    for (var node : others) {
      var curl =
          List.of("curl", "-fs", "--noproxy", "*", "--max-time", "1", "http://" + host + ":8080");
      await().atMost(SOON).until(() -> start(node, "curl", curl).waitFor() == 0);
      start(
          node,
          "clients",
          KeptConnections.command(host, node.equals(withResets) ? Integer.toString(IDLE) : "1"));
    }
    for (var node : others) {
      await()
          .atMost(SOON)
          .until(
              () ->
                  Stream.of("idle", "HttpClient", "gRPC", "HikariCP")
                      .allMatch(client -> first(node, client + " ok", Instant.EPOCH).isPresent()));
    }
    fleet.kubectl("label", "pods", "--selector=app=backend", "--overwrite", "serving=true");
    await().atMost(SOON).until(() -> fleet.endpoints("backend").size() == 3);
  }

  private void startServers() throws IOException {
    var postgres = FetchedBinary.POSTGRES.orSkip();
    var data = directory.resolve("postgres");
    var log = directory.resolve("postgres.log");
    // PostgreSQL refuses to run as root.
    var asNobody = List.of("unshare", "--map-user=65534", "--map-group=65534");
    var initdb =
        Stream.of(
            postgres.resolveSibling("initdb").toString(),
            "--no-sync",
            "--no-locale",
            "--username=postgres",
            data.toString());
    assertThat(
            fleet
                .cluster
                .startOutside(log, Stream.concat(asNobody.stream(), initdb).toList())
                .onExit()
                .join()
                .exitValue())
        .as(Files.readString(log))
        .isZero();
    Files.writeString(data.resolve("pg_hba.conf"), "host all all all trust\n");
    var server = Stream.of(postgres.toString(), "-D", data.toString(), "-h", "*", "-k", "");
    processes.add(
        fleet.cluster.startOutside(log, Stream.concat(asNobody.stream(), server).toList()));
    processes.add(
        fleet.cluster.startOutside(directory.resolve("grpc.log"), KeptConnections.command()));
  }

  @AfterEach
  void stop() {
    for (var process : processes) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
    if (!processes.isEmpty()) {
      fleet.kubectl("delete", "--ignore-not-found", POLICY, "daemonset/backend", "service/backend");
      await("without a policy, the operator deletes the privileged pods")
          .atMost(SOON)
          .until(() -> fleet.pods("kserf-privileged").isEmpty());
    }
  }

  @Test
  void connectionsAreResetOnlyWhenTheMachineIsDead() throws IOException {
    theAgentFailsAndTheLinkDropsBriefly();
    for (var client : Stream.concat(KeptConnections.CLIENTS.stream(), Stream.of("idle")).toList()) {
      assertThat(first(withResets, client + " error", Instant.EPOCH)).as(client).isEmpty();
      assertThat(first(without, client + " error", Instant.EPOCH)).as(client).isEmpty();
    }
    fleet.times.note("agent killed, paused, replaced; link down for 2.5 s: connections reset", "0");

    // The node leads everything, so no operator and no controller-manager can help at first.
    fleet.kubectl(
        "wait",
        "--for=jsonpath={.status.conditions[?(@.type==\"ConnectionResetReady\")].reason}=PodCidrs",
        POLICY);
    fleet.cluster.moveLeadersTo(victim);
    fleet.signal(resetterOn(without), "SIGSTOP");
    var callsWithResets = startCalls(withResets);
    var callsWithout = startCalls(without);
    var cut = Instant.now();
    fleet.cluster.cutPower(victim);
    try {
      measure(cut, Instant.now());
      assertThat(failedCalls(callsWithResets, cut, "with resets")).isZero();
      failedCalls(callsWithout, cut, "without");
      await()
          .atMost(SOON)
          .ignoreExceptionsInstanceOf(KubernetesClientException.class)
          .until(
              () ->
                  fleet
                      .api
                      .v1()
                      .events()
                      .inNamespace("default")
                      .withField("reason", "ConnectionsReset")
                      .list()
                      .getItems()
                      .stream()
                      .anyMatch(event -> event.getInvolvedObject().getName().equals(victim)));
    } finally {
      fleet.signal(resetterOn(without), "SIGKILL");
      fleet.cluster.boot(victim);
    }
    fleet.awaitRecovery(victim, cut);
  }

  private void theAgentFailsAndTheLinkDropsBriefly() {
    fleet.moveLeadersFrom(victim);
    fleet.signal(on(victim, fleet.agents()), "SIGSTOP");
    fleet.times.until("agent paused: Failed", () -> fleet.isUnhealthy(victim));
    fleet.killContainer(on(victim, fleet.agents()));
    fleet.times.until("agent killed: alive again", fleet::isWhole);
    fleet.kubectl("delete", "pod", on(victim, fleet.agents()).getMetadata().getName());
    fleet.awaitRecovery(victim, Instant.MIN);
    await().atMost(SOON).until(fleet::isSettled);

    fleet.cluster.unplug(victim);
    await("the length of the outage").pollDelay(Duration.ofMillis(2_500)).until(() -> true);
    fleet.cluster.plug(victim);
    var back = Instant.now();
    await()
        .atMost(SOON)
        .until(
            () ->
                Stream.of("HttpClient", "gRPC", "HikariCP")
                    .allMatch(
                        client ->
                            first(withResets, client + " ok", back.plusSeconds(5)).isPresent()));
    fleet.awaitRecovery(victim, Instant.MIN);
  }

  /**
   * @param cut just before the power was cut
   * @param off when the machine was certainly off
   */
  private void measure(Instant cut, Instant off) throws IOException {
    for (var client : KeptConnections.CLIENTS) {
      var answer =
          await(client)
              .atMost(SOON)
              .until(() -> first(withResets, client + " ok", off), Optional::isPresent)
              .orElseThrow();
      fleet.times.note(
          "power cut, with resets: %s has an answer".formatted(client), seconds(cut, answer));
    }
    var last =
        await()
            .atMost(SOON)
            .until(() -> first(withResets, "idle-last error", cut), Optional::isPresent)
            .orElseThrow();
    var decision =
        fleet
            .api
            .pods()
            .resource(resetterOn(withResets))
            .getLog()
            .lines()
            .filter(line -> line.contains("resetting the connections to node " + victim))
            .toList();
    assertThat(decision).hasSize(1);
    fleet.times.note(
        "%d idle connections reset, after the decision".formatted(IDLE),
        seconds(Instant.parse(decision.getFirst().split(" ")[0]), last));

    for (var client : KeptConnections.CLIENTS) {
      assertThat(first(without, client + " ok", off))
          .as("%s is still stuck without resets", client)
          .isEmpty();
    }
    await()
        .forever()
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () ->
                Instant.now().isAfter(cut.plus(PATIENCE_WITHOUT))
                    || KeptConnections.CLIENTS.stream()
                        .allMatch(client -> first(without, client + " ok", off).isPresent()));
    for (var client : KeptConnections.CLIENTS) {
      fleet.times.note(
          "power cut, without: %s has an answer".formatted(client),
          first(without, client + " ok", off)
              .map(answer -> seconds(cut, answer))
              .orElse("not after " + seconds(cut, Instant.now())));
    }
  }

  /** Starts a client that opens a new connection for each request. */
  private RequestLog startCalls(String node) {
    var log = new RequestLog(directory.resolve(node + "-requests"));
    var helper = fleet.cluster.helper().toString();
    start(node, "calls", List.of(helper, "call", "http", host + ":8080", log.file().toString()));
    await().atMost(SOON).until(log::isSteady);
    return log;
  }

  private long failedCalls(RequestLog log, Instant since, String label) {
    var requests = log.between(since, Instant.now());
    long failed = requests.stream().filter(request -> !request.succeeded()).count();
    fleet.times.note(
        "power cut, %s: new connections that failed".formatted(label),
        "%d of %d".formatted(failed, requests.size()));
    return failed;
  }

  private static String seconds(Instant from, Instant to) {
    return "%.1f s".formatted(Duration.between(from, to).toMillis() / 1000.0);
  }

  /** Returns when a node's clients first printed this result after a time. */
  private Optional<Instant> first(String node, String result, Instant after) {
    try (var lines = Files.lines(directory.resolve(node + "-clients"))) {
      return lines
          .filter(line -> line.matches(result + " \\d{13}"))
          .map(line -> Instant.ofEpochMilli(Long.parseLong(line.substring(result.length() + 1))))
          .filter(after::isBefore)
          .findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Process start(String node, String name, List<String> command) {
    processes.add(
        fleet.cluster.startIn(backendOn(node), directory.resolve(node + "-" + name), command));
    return processes.getLast();
  }

  private Pod backendOn(String node) {
    return on(
        node,
        fleet
            .api
            .pods()
            .inNamespace(Fleet.NAMESPACE)
            .withLabel("app", "backend")
            .list()
            .getItems());
  }

  private Pod resetterOn(String node) {
    return on(node, fleet.pods("kserf-privileged"));
  }

  private static Pod on(String node, List<Pod> pods) {
    return pods.stream()
        .filter(pod -> node.equals(pod.getSpec().getNodeName()))
        .findFirst()
        .orElseThrow();
  }
}
