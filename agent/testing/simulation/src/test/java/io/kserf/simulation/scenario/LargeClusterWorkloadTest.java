package io.kserf.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.simulation.measurement.Report;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LargeClusterWorkloadTest {
  @Test
  void aFalseFailureOfAMemberThatHasCrashedAndReturnedCounts() {
    var options =
        LargeClusterWorkload.SCENARIO
            .defaults()
            .withFlags(List.of("--nodes", "12", "--duration", "110s"));
    var cluster = ClusterSetup.formed(options, 1);
    var report = new Report(_ -> {});
    report.setColumns("nodes", "time", "crashes", "events", "delivered", "failed");
    // This member crashes first, and has been running again for 30 s when it pauses.
    var returned = cluster.host(1);
    cluster
        .time()
        .after(Duration.ofSeconds(60).toNanos(), () -> returned.pause(Duration.ofSeconds(20)));

    LargeClusterWorkload.work(cluster, options, report);

    assertThat(report.rows().getLast().getLast()).isEqualTo(1);
  }
}
