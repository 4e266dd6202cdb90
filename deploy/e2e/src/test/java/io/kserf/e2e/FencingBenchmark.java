package io.kserf.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Run with {@code kserf-bench fencing}. */
@ExtendWith(OnCluster.class)
final class FencingBenchmark {
  private static final int POWER_CUTS = Integer.getInteger("fencing.cuts", 3);
  private static final int LINK_LOSSES = Integer.getInteger("fencing.links", 20);

  @Test
  void redfishBesideAJobAndManyLostLinks(Fleet fleet, @TempDir Path directory) throws IOException {
    try (var failover = new Failover(fleet, directory)) {
      for (int i = 0; i < POWER_CUTS; i++) {
        double builtIn = failover.cutPower("fenced with Redfish", true);
        failover.useJob();
        double job = failover.cutPower("fenced with a Job", false);
        failover.useSample();
        fleet.times.note(
            "database ready elsewhere: Redfish / Job", "%.2f".formatted(builtIn / job));
      }
      for (int i = 1; i <= LINK_LOSSES; i++) {
        failover.unplug();
        fleet.times.note("lost links without a second writer", "%d of %d".formatted(i, i));
      }
    }
  }
}
