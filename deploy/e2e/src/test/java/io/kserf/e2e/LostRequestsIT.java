package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** How many requests a Service's clients lose when a node fails, with Kserf and without. */
@ExtendWith(OnCluster.class)
@Order(7)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class LostRequestsIT {
  private static final String HELLO = Repository.path("deploy/e2e/hello.yaml").toString();
  private static final int PORT = 8080;

  private final Fleet fleet;

  /** The Service's ready endpoints, as a proxy on each node would have them. */
  private final Path endpoints;

  LostRequestsIT(Fleet fleet) throws IOException {
    this.fleet = fleet;
    this.endpoints = Files.createTempFile("endpoints", "");
  }

  @BeforeEach
  void aServiceWithAPodOnEachNode() {
    fleet.cluster.helper(); // Skips the test where its client cannot run.
    fleet.kubectl("apply", "-f", HELLO);
    fleet
        .api
        .resource(
            new ServiceBuilder()
                .withNewMetadata()
                .withName("hello")
                .withNamespace(Fleet.NAMESPACE)
                .endMetadata()
                .withNewSpec()
                .withSelector(Map.of("app", "hello"))
                .addNewPort()
                .withPort(PORT)
                .endPort()
                .endSpec()
                .build())
        .serverSideApply();
    // An older policy remembers earlier failures, and keeps the pods of a flapping node not ready.
    fleet.kubectl("delete", "serfhealingpolicies,serfhealings", "--all");
    fleet.apply("report-lost-nodes.yaml");
    fleet.kubectl("wait", "--for=condition=Ready", "serfhealingpolicy/report");
    fleet
        .api
        .discovery()
        .v1()
        .endpointSlices()
        .inNamespace(Fleet.NAMESPACE)
        .withLabel("kubernetes.io/service-name", "hello")
        .inform(
            new ResourceEventHandler<EndpointSlice>() {
              @Override
              public void onAdd(EndpointSlice slice) {
                write(slice);
              }

              @Override
              public void onUpdate(EndpointSlice before, EndpointSlice slice) {
                write(slice);
              }

              @Override
              public void onDelete(EndpointSlice slice, boolean unknown) {}
            });
    fleet.times.until(
        "a Service with a pod on each node", () -> endpoints().size() == fleet.nodes().size());
  }

  /** In one step, as the client reads it all the time. */
  private void write(EndpointSlice slice) {
    var text =
        slice.getEndpoints().stream()
            .filter(endpoint -> !Boolean.FALSE.equals(endpoint.getConditions().getReady()))
            .map(endpoint -> endpoint.getAddresses().getFirst() + ":" + PORT)
            .collect(Collectors.joining("\n"));
    try {
      var next = endpoints.resolveSibling(endpoints.getFileName() + ".next");
      Files.writeString(next, text);
      Files.move(next, endpoints, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> endpoints() {
    try {
      return Files.readAllLines(endpoints);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
    lostRequests("link lost", () -> loseAndRegain(fleet.cluster::unplug, fleet.cluster::plug));
  }

  @Test
  @Order(3)
  void aNodeLosesItsPower() {
    int with = lostRequests("power cut, with Kserf", this::cutPower);
    fleet.kubectl("delete", "serfhealingpolicies,serfhealings", "--all");
    int without = lostRequests("power cut, without", this::cutPower);

    assertThat(with).isLessThan(without);
  }

  private void cutPower() {
    loseAndRegain(fleet.cluster::cutPower, fleet.cluster::boot);
  }

  /** Until the Service sends the node no requests any more. */
  private void loseAndRegain(Consumer<String> lose, Consumer<String> regain) {
    var node = fleet.nodeWithoutOperator();
    lose.accept(node);
    try {
      fleet.times.until(
          "node lost: no requests to it", () -> endpoints().size() < fleet.nodes().size());
    } finally {
      regain.accept(node);
    }
    fleet.times.until(
        "node back: all well", () -> fleet.isWhole() && endpoints().size() == fleet.nodes().size());
  }

  private int lostRequests(String what, Runnable fault) {
    try {
      var counts = Files.createTempFile("requests", "");
      var client =
          fleet.cluster.startOutside(
              counts, List.of(fleet.cluster.helper().toString(), "call", endpoints.toString()));
      fault.run();
      client.destroy();
      client.waitFor();
      var numbers = Files.readString(counts, StandardCharsets.UTF_8).strip().split(" ");
      Files.delete(counts);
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
