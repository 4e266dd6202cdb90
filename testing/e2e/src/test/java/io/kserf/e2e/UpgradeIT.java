package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Agents are upgraded to another image one at a time, and no agent is declared failed. */
@ExtendWith(OnCluster.class)
@Order(8)
final class UpgradeIT {
  private final Fleet fleet;

  UpgradeIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @Test
  void anUpgradeGoesOnWhenAllOperatorsAreDeletedInTheMiddle(@TempDir Path folder) {
    for (var node : fleet.nodes()) {
      fleet.cluster.ctr(node, "images", "tag", "--force", Images.AGENT, Images.NEXT_AGENT);
    }
    try (var witness = Outsider.join(fleet, folder)) {
      var upgrade = fleet.times.after("agent's image changed");
      fleet.patch("serfcluster/fleet", "spec: {agent: {image: '%s'}}".formatted(Images.NEXT_AGENT));
      fleet.times.until("first agent upgraded", () -> upgraded() > 0);

      fleet
          .operators()
          .forEach(operator -> fleet.api.resource(operator).withGracePeriod(0).delete());
      upgrade
          .expect(
              "all agents upgraded and alive",
              () -> upgraded() == fleet.nodes().size() && fleet.isWhole())
          .await();

      assertThat(witness.log()).contains("EventMemberLeave").doesNotContain("EventMemberFailed");
    }
  }

  private long upgraded() {
    return fleet.agents().stream()
        .flatMap(agent -> agent.getSpec().getContainers().stream())
        .filter(container -> container.getImage().equals(Images.NEXT_AGENT))
        .count();
  }
}
