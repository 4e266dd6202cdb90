package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.kserf.e2e.RequestLog.Losses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Short cases of {@link FaultsBenchmark}, with the sample policy and no run without it: in these
 * faults, Kubernetes alone fails no request, or every third until it has noticed the dead node.
 */
@ExtendWith(OnCluster.class)
@Order(7)
final class LostRequestsIT {
  private static final Optional<String> SAMPLE = Optional.of("serfhealingpolicy.yaml");

  private final Fleet fleet;

  LostRequestsIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @Test
  void briefFaultsFailNoRequestAndAShutdownFailsFew() throws InterruptedException {
    fleet.cluster.helper(); // Skips the test if its clients cannot run.
    var client = fleet.nodeOfLeadingOperator();
    var failing =
        fleet.nodes().stream().filter(name -> !name.equals(client)).findFirst().orElseThrow();
    fleet.moveLeadersFrom(failing);
    var workloads = List.of(Workload.REPLICAS, Workload.SINGLE, Workload.LOCAL);
    try (var drill =
        new Drill(fleet, new Drill.Nodes(failing, failing, client, client), workloads)) {
      var crash = note("an agent crashes", drill.measure(SAMPLE, () -> crashAgentOn(failing)));
      assertThat(crash.values()).allMatch(losses -> losses.failed() == 0, "no failed request");

      var flapping =
          note(NodeFault.FLAPPING.description, drill.measure(SAMPLE, NodeFault.FLAPPING));
      assertThat(flapping.values()).allMatch(losses -> losses.failed() == 0, "no failed request");

      var shutdown = note("shutdown", drill.measure(SAMPLE, () -> shutDown(failing)));
      var replicas = shutdown.get(Workload.REPLICAS);
      assertThat(replicas.failed() + replicas.slow())
          .as("a third of 20 s of requests")
          .isLessThan(66);
    }
  }

  private Map<Workload, Losses> note(String fault, Map<Workload, Losses> results) {
    results.forEach(
        (workload, losses) ->
            fleet.times.note(
                "%s, %s".formatted(fault, workload.description),
                "of %d requests, %d failed and %d were slow"
                    .formatted(losses.requests(), losses.failed(), losses.slow())));
    return results;
  }

  private void crashAgentOn(String node) {
    var agent =
        fleet.agents().stream()
            .filter(pod -> node.equals(pod.getSpec().getNodeName()))
            .findFirst()
            .orElseThrow();
    fleet.killContainer(agent);
    fleet.times.until("agent crashed: alive again", () -> restarts(agent) > 0 && fleet.isWhole());
  }

  private int restarts(Pod agent) {
    var before = agent.getStatus().getContainerStatuses().getFirst().getRestartCount();
    var now = fleet.api.resource(agent).get().getStatus().getContainerStatuses().getFirst();
    return now.getRestartCount() - before;
  }

  /** The node stays off until Kubernetes has noticed, which is when it would stop the losses. */
  private void shutDown(String node) {
    fleet.moveLeadersFrom(node);
    fleet.cluster.command("node", "shutdown", node);
    try {
      fleet
          .times
          .after("shutdown")
          .expect(
              "SerfReachable=Unknown",
              () -> fleet.condition(node, "SerfReachable").equals("Unknown"))
          .expect(
              "Kubernetes: Ready=Unknown", () -> fleet.condition(node, "Ready").equals("Unknown"))
          .await();
    } finally {
      fleet.cluster.boot(node);
    }
  }
}
