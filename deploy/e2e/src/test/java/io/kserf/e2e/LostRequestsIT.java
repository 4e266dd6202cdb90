package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the requests that a Service's client loses when a node fails, with and without Kserf. The
 * client runs on a healthy node, and kube-proxy routes its requests.
 */
@ExtendWith(OnCluster.class)
@Order(7)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class LostRequestsIT {
  private static final String HELLO = Repository.path("deploy/e2e/hello.yaml").toString();

  private final Fleet fleet;

  /**
   * The node that fails. It leads no component, so that the runs with and without Kserf are
   * comparable.
   */
  private String node;

  private String clientNode;
  private String url;

  @TempDir Path folder;

  LostRequestsIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @BeforeEach
  void aServiceWithAPodOnEachNode() {
    fleet.cluster.helper(); // Skips the test if its client cannot run.
    fleet.kubectl("apply", "-f", HELLO);
    // An older policy remembers earlier failures, and keeps the pods of a flapping node not ready.
    fleet.kubectl("delete", "serfhealingpolicies,serfhealings", "--all");
    fleet.apply("report-lost-nodes.yaml");
    fleet.kubectl("wait", "--for=condition=Ready", "serfhealingpolicy/report");
    clientNode = fleet.nodeOfLeadingOperator();
    node =
        fleet.nodes().stream().filter(name -> !name.equals(clientNode)).findFirst().orElseThrow();
    var address = fleet.kubectl("get", "service/hello", "--output=jsonpath={.spec.clusterIP}");
    url = (address.contains(":") ? "http://[%s]:8080" : "http://%s:8080").formatted(address);
    fleet.times.until("a Service with a pod on each node", () -> hasAllEndpoints() && answers());
  }

  private boolean hasAllEndpoints() {
    return fleet.endpoints("hello").containsAll(fleet.nodes());
  }

  /** Whether 20 requests in a row succeed, which is unlikely while kube-proxy uses a dead pod. */
  private boolean answers() {
    var curl =
        List.of(
            "curl",
            "-fs",
            "--fail-early",
            "--noproxy",
            "*",
            "--max-time",
            "1",
            "--header",
            "Connection: close",
            url + "/[1-20]");
    var client = fleet.cluster.startOn(clientNode, folder.resolve("answers"), curl);
    return client.onExit().join().exitValue() == 0;
  }

  @Test
  @Order(1)
  void anAgentCrashes() {
    int lost =
        lostRequests(
            "an agent crashes",
            () -> {
              var agent = fleet.agents().getFirst();
              fleet.killContainer(agent);
              fleet.times.until(
                  "agent crashed: alive again", () -> restarts(agent) > 0 && fleet.isWhole());
            });

    assertThat(lost).isZero();
  }

  private int restarts(Pod agent) {
    var before = agent.getStatus().getContainerStatuses().getFirst().getRestartCount();
    var now = fleet.api.resource(agent).get().getStatus().getContainerStatuses().getFirst();
    return now.getRestartCount() - before;
  }

  @Test
  @Order(2)
  void aNodeLosesItsLink() {
    lostRequests("link lost", () -> lose(fleet.cluster::unplug, fleet.cluster::plug));
    fleet.awaitRecovery(node, Instant.MIN);
  }

  @Test
  @Order(3)
  void aNodeLosesItsPower() {
    int with = lostInPowerCut("power cut, with Kserf");
    fleet.kubectl("delete", "serfhealingpolicies,serfhealings", "--all");
    int without = lostInPowerCut("power cut, without");

    assertThat(with).isLessThan(without);
  }

  private int lostInPowerCut(String what) {
    var cut = Instant.now();
    int lost = lostRequests(what, () -> lose(fleet.cluster::cutPower, fleet.cluster::boot));
    fleet.awaitRecovery(node, cut);
    return lost;
  }

  /** Applies the fault, and waits until kube-proxy stops sending requests to the node. */
  private void lose(Consumer<String> cut, Consumer<String> restore) {
    cut.accept(node);
    try {
      fleet.times.until(
          "node lost: no requests to it",
          () -> !fleet.endpoints("hello").contains(node) && answers());
    } finally {
      restore.accept(node);
    }
    fleet.times.until("node back: all well", () -> fleet.isWhole() && hasAllEndpoints());
  }

  private int lostRequests(String what, Runnable fault) {
    fleet.moveLeadersFrom(node);
    try {
      var counts = folder.resolve("counts");
      var call = List.of(fleet.cluster.helper().toString(), "call", url, "1s");
      var client = fleet.cluster.startOn(clientNode, counts, call);
      try {
        fault.run();
      } finally {
        client.destroy();
      }
      client.waitFor();
      var numbers = Files.readAllLines(counts).getLast().split(" ");
      fleet.times.note(what + ": requests lost", "%s of %s".formatted(numbers[1], numbers[0]));
      return Integer.parseInt(numbers[1]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
