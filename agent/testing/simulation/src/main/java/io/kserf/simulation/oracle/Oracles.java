package io.kserf.simulation.oracle;

import io.kserf.serf.ClusterEvent;
import io.kserf.simulation.VirtualCluster;
import java.util.List;

/** All oracles of one cluster. */
public final class Oracles implements Oracle {
  private final List<Oracle> all;

  public Oracles(VirtualCluster cluster) {
    this.all =
        List.of(
            new EventHistory(cluster.views()),
            new Incarnations(cluster),
            new Budgets(cluster),
            new NoLastingFailure(cluster));
  }

  @Override
  public void onBoot(int host) {
    all.forEach(oracle -> oracle.onBoot(host));
  }

  @Override
  public void onEvent(int observer, ClusterEvent event) {
    for (Oracle oracle : all) {
      oracle.onEvent(observer, event);
    }
  }

  @Override
  public void inspect() {
    all.forEach(Oracle::inspect);
  }
}
