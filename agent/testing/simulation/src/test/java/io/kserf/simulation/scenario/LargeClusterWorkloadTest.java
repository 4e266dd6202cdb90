package io.kserf.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LargeClusterWorkloadTest {
  @Test
  void aFalseFailureOfAMemberThatHasCrashedAndReturnedCounts() {
    var options =
        new LargeClusterWorkload().defaults().withNodes(12).withDuration(Duration.ofSeconds(110));
    var cluster = ClusterSetup.formed(options, 1);
    var report =
        new ReportOutput(what -> {})
            .report("nodes", "time", "crashes", "events", "delivered", "failed");
    // It crashes first, and has been back for half a minute.
    var returned = cluster.host(1);
    cluster
        .network()
        .time()
        .after(Duration.ofSeconds(60).toNanos(), () -> returned.pause(Duration.ofSeconds(20)));

    LargeClusterWorkload.work(cluster, options, new ReportOutput(what -> {}), report);

    assertThat(report.rows().getLast().getLast()).isEqualTo(1);
  }
}
