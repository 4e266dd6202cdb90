package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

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
  void nothingIsLeft() {
    fleet.kubectl("delete", "serfhealingpolicies,serfhealings", "--all");
    fleet.kubectl("delete", "serfclusters", "--all", "--all-namespaces");
    fleet.times.until("SerfCluster deleted, no agent left", () -> fleet.agents().isEmpty());
    fleet.uninstall();
    fleet.kubectl("delete", "crds", "--selector", "app.kubernetes.io/part-of=kserf");
    fleet.kubectl("delete", "namespace", Fleet.NAMESPACE);

    assertThat(objects()).isEmpty();
    assertThat(fleet.kubectl("get", "nodes", "--output=yaml")).doesNotContain("kserf.io", "Serf");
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
