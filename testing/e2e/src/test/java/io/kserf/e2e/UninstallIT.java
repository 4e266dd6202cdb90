package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.binaries.Repository;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A user removes Kserf as docs/get-started/install.md says. */
@ExtendWith(OnCluster.class)
@Order(14)
final class UninstallIT {
  private final Fleet fleet;

  UninstallIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @Test
  void anUninstallDuringAHealingIsRefusedWithCommandsThatLeaveNothing() {
    fleet.kubectl("delete", "serfhealingpolicies,serfhealings", "--all");
    fleet.apply("serfhealingpolicy.yaml");
    // The healing outlasts the fault, so that all nodes can run pods during the uninstall.
    fleet.patch(
        "serfhealingpolicy/heal",
        "spec: {mode: Enforce, steps: [{cordon: {}}, {replacePods: {}}], recovery: {stableFor: 30m}, limits: {cooldown: 1s}}");
    var leader = fleet.nodeOfLeadingOperator();
    var node = fleet.nodes().stream().filter(name -> !name.equals(leader)).toList().getLast();
    fleet.times.until(
        "policy applied, node reachable",
        () -> fleet.condition(node, "SerfReachable").equals("True"));
    deployOn(node);
    fleet.moveLeadersFrom(node);
    fleet.cluster.unplug(node);
    try {
      fleet.times.until("link cut: cordoned", () -> fleet.isCordoned(node));
      fleet.times.until(
          "link cut: replacement ready",
          () ->
              pods().stream()
                  .anyMatch(
                      pod ->
                          Readiness.isPodReady(pod) && !node.equals(pod.getSpec().getNodeName())));
    } finally {
      fleet.cluster.plug(node);
    }
    fleet.awaitRecovery(node, Instant.MIN);

    assertThatThrownBy(fleet::uninstall).isInstanceOf(AssertionError.class);
    assertThat(fleet.isCordoned(node)).isTrue();

    var log = fleet.kubectl("logs", "job/kserf-uninstall-check-see-its-log");
    assertThat(log).contains("serfhealingpolicies heal", "serfhealings", "serfclusters fleet");
    log.lines()
        .filter(line -> line.startsWith("  kubectl "))
        .forEach(line -> fleet.kubectl.run(Stream.of(line.strip().split(" ")).skip(1).toList()));
    assertThat(fleet.isCordoned(node)).isFalse();
    fleet.times.until("SerfCluster deleted, no agent left", () -> fleet.agents().isEmpty());
    fleet.times.until(
        "SerfCluster deleted, nothing of the privileged pods left",
        () ->
            !fleet
                .kubectl("get", "daemonsets,secrets", "--output=name")
                .contains("fleet-privileged"));
    fleet.uninstall();
    fleet.times.until("uninstalled, one pod left", () -> pods().size() == 1);
    assertThat(pods().getFirst().getMetadata().getLabels()).containsKey("pod-template-hash");
    fleet.kubectl("delete", "crds", "--selector", "app.kubernetes.io/part-of=kserf");
    fleet.kubectl("delete", "namespace", Fleet.NAMESPACE);

    assertThat(objects()).isEmpty();
    assertThat(fleet.kubectl("get", "nodes", "--output=yaml")).doesNotContain("kserf.io", "Serf");
  }

  private void deployOn(String node) {
    var yaml =
        Repository.read(Repository.path("testing/e2e/workloads.yaml"))
            .replace("FAILING", node)
            .replace("COUNT", "1");
    fleet.api.resourceList(yaml).items().stream()
        .filter(it -> it.getMetadata().getName().equals("single"))
        .forEach(it -> fleet.api.resource(it).inNamespace(Drill.NAMESPACE).serverSideApply());
    fleet.times.until(
        "a single replica runs",
        () ->
            pods().stream()
                .anyMatch(
                    pod -> Readiness.isPodReady(pod) && node.equals(pod.getSpec().getNodeName())));
  }

  private List<Pod> pods() {
    return fleet
        .api
        .pods()
        .inNamespace(Drill.NAMESPACE)
        .withLabel("app", "single")
        .list()
        .getItems();
  }

  /** The remaining objects that are named after Kserf or the cluster, excluding Events. */
  private Stream<String> objects() {
    var kinds =
        fleet
            .kubectl("api-resources", "--verbs=list", "--output=name")
            .lines()
            .filter(kind -> !kind.startsWith("events"))
            .collect(Collectors.joining(","));
    return fleet
        .kubectl("get", kinds, "--all-namespaces", "--output=name")
        .lines()
        .filter(name -> name.contains("serf") || name.contains("fleet"));
  }
}
