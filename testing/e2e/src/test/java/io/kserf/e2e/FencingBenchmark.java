package io.kserf.e2e;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Run with {@code kserf-bench fencing}. */
@ExtendWith(OnCluster.class)
final class FencingBenchmark {
  private static final int POWER_CUTS = Integer.getInteger("fencing.cuts", 5);
  private static final int LINK_LOSSES = Integer.getInteger("fencing.links", 20);

  @Test
  void redfishBesideAJobAndManyLostLinks(Fleet fleet, @TempDir Path directory) throws IOException {
    try (var failover = new Failover(fleet, directory)) {
      var redfish = new ArrayList<Failover.Seconds>();
      var job = new ArrayList<Failover.Seconds>();
      for (int i = 0; i < POWER_CUTS; i++) {
        redfish.add(failover.cutPower("fenced with Redfish"));
        failover.useJob();
        job.add(failover.cutPower("fenced with a Job"));
        failover.useSample();
      }
      fleet.times.note(
          "medians without a disk", compare(redfish, job, Failover.Seconds::withoutDisk));
      fleet.times.note("medians with a disk", compare(redfish, job, Failover.Seconds::withDisk));
      for (int i = 1; i <= LINK_LOSSES; i++) {
        failover.unplug();
        fleet.times.note("lost links without a second writer", "%d of %d".formatted(i, i));
      }
    }
  }

  private static String compare(
      List<Failover.Seconds> redfish,
      List<Failover.Seconds> job,
      ToDoubleFunction<Failover.Seconds> pod) {
    double withRedfish = Times.median(redfish, pod);
    double withJob = Times.median(job, pod);
    return "Redfish %.1f s, Job %.1f s, ratio %.2f"
        .formatted(withRedfish, withJob, withRedfish / withJob);
  }
}
