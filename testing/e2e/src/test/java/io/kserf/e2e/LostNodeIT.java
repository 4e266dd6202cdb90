package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The node of the leading operator loses its power or its network link: the cluster reports it,
 * endpoints and healing follow, and all is undone when the node is back. Also measures how long
 * Kubernetes alone takes.
 */
@ExtendWith(OnCluster.class)
@Order(5)
final class LostNodeIT {
  private static final String PODS_REMOVED = "any Service without its pods";
  private static final String KUBERNETES_NOTICED = "Kubernetes: Ready=Unknown";

  private final Fleet fleet;

  LostNodeIT(Fleet fleet) {
    this.fleet = fleet;
  }

  /** The samples are applied with shorter times, so that this test does not wait for minutes. */
  @BeforeEach
  void anApplicationAndAPolicy() {
    fleet.apply("serfhealingpolicy.yaml");
    fleet.patch(
        "serfhealingpolicy/heal",
        "spec: {mode: Enforce, recovery: {stableFor: 5s}, limits: {cooldown: 1s}}");
    fleet.apply("serfservice.yaml");
    fleet.patch(
        "serfservice/web",
        "spec: {memberSelector: {tags: {role: node}}, ports: [{name: http, port: 80}]}");
    fleet
        .api
        .resource(
            new ServiceBuilder()
                .withNewMetadata()
                .withName("requests")
                .withNamespace(Fleet.NAMESPACE)
                .endMetadata()
                .withNewSpec()
                .withSelector(Map.of("app.kubernetes.io/name", "kserf-agent"))
                .addNewPort()
                .withPort(80)
                .endPort()
                .endSpec()
                .build())
        .serverSideApply();
    fleet.times.until(
        "SerfService changed, all are endpoints",
        () ->
            fleet.endpoints("web").containsAll(fleet.nodes())
                && fleet.endpoints("requests").containsAll(fleet.nodes())
                && fleet.nodes().stream().allMatch(node -> isReachable(node, "True")));
  }

  /**
   * The worst case: etcd, the controller-manager, the scheduler and the operators all need a new
   * leader.
   */
  @Test
  @Order(1)
  void theNodeThatLeadsEverythingLosesItsPower() {
    var node = fleet.nodeOfLeadingOperator();
    if (!fleet.cluster.leaders().isEmpty()) {
      fleet.cluster.moveLeadersTo(node);
      assertThat(fleet.leaders().values()).hasSize(4).containsOnly(node);
    }

    loseAndRegain("power", node, fleet.cluster::cutPower, fleet.cluster::boot, Instant.now());
  }

  @Test
  @Order(2)
  void theLinkIsCutAndComesBack() {
    var node = fleet.nodeOfLeadingOperator();

    loseAndRegain("link", node, fleet.cluster::unplug, fleet.cluster::plug, Instant.MIN);
  }

  private void loseAndRegain(
      String what, String node, Consumer<String> cut, Consumer<String> restore, Instant powerCut) {
    fleet.times.note("leaders before the cut of " + node, fleet.leaders().toString());
    var livingOperators = fleet.operatorContainersExceptOn(node);
    assertThat(livingOperators).as("operators on other nodes").isNotEmpty();

    var loss = fleet.times.after(what + " cut");
    cut.accept(node);
    try {
      loss.expect("SerfCluster: Failed", () -> fleet.isUnhealthy(node))
          .expect("SerfService without it", () -> !fleet.endpoints("web").contains(node))
          .expect(PODS_REMOVED, () -> !fleet.endpoints("requests").contains(node))
          .expect("SerfReachable=False", () -> isReachable(node, "False"))
          .expect("tainted", () -> fleet.isTainted(node))
          .expect(KUBERNETES_NOTICED, () -> fleet.condition(node, "Ready").equals("Unknown"))
          .await();
      assertThat(fleet.isCordoned(node))
          .as("a cordon, which makes databases switch over")
          .isFalse();
    } finally {
      regain(what, node, restore);
    }
    fleet.awaitRecovery(node, powerCut);

    assertThat(loss.seconds(PODS_REMOVED)).isLessThan(loss.seconds(KUBERNETES_NOTICED) / 2);
    assertThat(fleet.operatorContainersExceptOn(node))
        .as("running containers of the operators on other nodes")
        .containsAll(livingOperators);
  }

  private void regain(String what, String node, Consumer<String> restore) {
    var end = fleet.times.after(what + " back");
    restore.accept(node);
    end.expect("SerfCluster: Alive", () -> !fleet.isUnhealthy(node))
        .expect("SerfService with it", () -> fleet.endpoints("web").contains(node))
        .expect("any Service with its pods", () -> fleet.endpoints("requests").contains(node))
        .expect("Kubernetes: Ready=True", () -> fleet.condition(node, "Ready").equals("True"))
        .expect("SerfReachable=True", () -> isReachable(node, "True"))
        .expect("healing undone", () -> !fleet.isTainted(node))
        .await();
  }

  private boolean isReachable(String node, String status) {
    return fleet.condition(node, "SerfReachable").equals(status);
  }
}
