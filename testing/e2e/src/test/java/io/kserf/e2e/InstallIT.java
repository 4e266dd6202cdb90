package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;

/** A user has installed the chart with a first SerfCluster, and checks the result. */
@ExtendWith(OnCluster.class)
@Order(1)
final class InstallIT {
  private final Fleet fleet;

  InstallIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @Test
  @EnabledIfEnvironmentVariable(named = "KSERF_KUBERNETES", matches = ".+")
  void theApiServerAndAllKubeletsHaveTheRequestedVersion() {
    var requested = "v" + System.getenv("KSERF_KUBERNETES") + ".";

    assertThat(fleet.api.getKubernetesVersion().getGitVersion()).startsWith(requested);
    assertThat(fleet.api.nodes().list().getItems())
        .extracting(node -> node.getStatus().getNodeInfo().getKubeletVersion())
        .allSatisfy(version -> assertThat(version).startsWith(requested));
  }

  @Test
  void agentsOfAllNodesFindEachOther() {
    fleet.times.until("installed: all agents alive", fleet::isWhole);

    int nodes = fleet.nodes().size();
    assertThat(fleet.kubectl("get", "serfclusters").lines().toList())
        .last()
        .asString()
        .matches("fleet +True +%d +0 .*".formatted(nodes));
    assertThat(fleet.agents())
        .hasSize(nodes)
        .allSatisfy(
            agent -> {
              assertThat(agent.getSpec().getHostNetwork()).isTrue();
              assertThat(agent.getSpec().getContainers().getFirst().getImage())
                  .isEqualTo(Images.AGENT);
            });
  }

  @Test
  void operatorsThatHadToShareANodeSeparateWhenOtherNodesAreUncordoned() {
    var others = fleet.nodes().stream().skip(1).toList();
    try {
      others.forEach(node -> fleet.kubectl("cordon", node));
      fleet.kubectl("delete", "pods", "--selector=app.kubernetes.io/name=" + Fleet.OPERATOR);
      fleet.times.until("one node schedulable: both operators ready", () -> operatorsRunOn(1));
    } finally {
      others.forEach(node -> fleet.kubectl("uncordon", node));
    }

    fleet.times.until("uncordoned: operators on two nodes", () -> operatorsRunOn(2));
  }

  private boolean operatorsRunOn(int nodes) {
    var operators = fleet.operators();
    return operators.size() == 2
        && operators.stream().allMatch(Readiness::isPodReady)
        && operators.stream().map(pod -> pod.getSpec().getNodeName()).distinct().count() == nodes;
  }

  @Test
  void kubernetesOwnRolesIncludeTheCustomResources() {
    for (var role : List.of("view", "edit", "admin")) {
      assertThat(fleet.api.rbac().clusterRoles().withName(role).get().getRules())
          .as(role)
          .anyMatch(rule -> rule.getResources().contains("serfevents"));
    }
  }
}
