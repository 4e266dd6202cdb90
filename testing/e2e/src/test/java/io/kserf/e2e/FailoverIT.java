package io.kserf.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * A StatefulSet's pod moves with its disk when its node is lost, which Kubernetes alone never does.
 * The operator fences the machine through Redfish, and turns it on again only if it has turned it
 * off.
 */
@ExtendWith(OnCluster.class)
@Order(6)
final class FailoverIT {
  @Test
  void aDatabaseMovesAndItsNodeReturnsByItself(Fleet fleet, @TempDir Path directory)
      throws IOException {
    try (var failover = new Failover(fleet, directory)) {
      failover.cutPower("fenced with Redfish");
      failover.unplug();
      failover.unplugWhileDeletionIsRefused();
      failover.drainAndShutDown();
    }
  }
}
