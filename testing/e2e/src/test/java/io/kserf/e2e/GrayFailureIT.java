package io.kserf.e2e;

import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A short case of {@link GrayFailuresBenchmark}. Kubernetes alone would fail every third request to
 * the replicas.
 */
@ExtendWith(OnCluster.class)
@Order(7)
final class GrayFailureIT {
  private final Fleet fleet;

  GrayFailureIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @Test
  void aNodeThatForwardsNothingToItsPodsIsNamedAvoidedAndRelieved() throws InterruptedException {
    fleet.cluster.helper(); // Skips the test if its clients cannot run.
    var client = fleet.nodeOfLeadingOperator();
    var withOperator =
        fleet.operators().stream()
            .filter(pod -> !pod.isMarkedForDeletion())
            .map(pod -> pod.getSpec().getNodeName())
            .toList();
    var failing =
        fleet.nodes().stream()
            .filter(name -> !withOperator.contains(name))
            .findFirst()
            .orElseThrow();
    try (var drill =
        new Drill(
            fleet,
            new Drill.Nodes(failing, failing, client, client),
            List.of(Workload.REPLICAS, Workload.SINGLE))) {
      var losses = drill.measure(GrayFailuresBenchmark.SAMPLE, () -> stopForwardingOn(failing));
      fleet.times.note("no forwarding", losses.toString());
    }
    fleet.times.until(
        "policy deleted, no canary or condition left",
        () ->
            fleet.pods("kserf-canary").isEmpty()
                && fleet.condition(failing, "SerfDegraded").isEmpty());
  }

  private void stopForwardingOn(String node) {
    fleet.cluster.command("degrade", node, "no-forwarding");
    try {
      fleet
          .times
          .after("no forwarding")
          .expect(
              "named",
              () -> fleet.grayFailure().contains("reach " + node + ", but none reaches its pods"))
          .expect("SerfDegraded=True", () -> fleet.condition(node, "SerfDegraded").equals("True"))
          .expect("avoided", () -> isAvoided(node))
          .expect("single replica replaced", () -> hasReplacementOutside(node))
          .await();
    } finally {
      fleet.cluster.command("degrade", node, "none");
    }
  }

  private boolean isAvoided(String node) {
    return fleet.pods("kserf-privileged").stream()
        .anyMatch(
            pod ->
                fleet
                    .api
                    .pods()
                    .resource(pod)
                    .getLog()
                    .contains("rebalancing the connections that the pods of node " + node));
  }

  private boolean hasReplacementOutside(String node) {
    return fleet
        .api
        .pods()
        .inNamespace(Drill.NAMESPACE)
        .withLabel("app", "single")
        .list()
        .getItems()
        .stream()
        .anyMatch(pod -> Readiness.isPodReady(pod) && !node.equals(pod.getSpec().getNodeName()));
  }
}
