package io.kserf.e2e;

import static io.kserf.e2e.Workload.DATABASE;
import static io.kserf.e2e.Workload.LOCAL_WRITER;
import static io.kserf.e2e.Workload.POOL;
import static io.kserf.e2e.Workload.SINGLE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/guides/fail-over-a-database.md with real CloudNativePG. {@link OutagesBenchmark}
 * measures the times.
 */
@ExtendWith(OnCluster.class)
@Order(13)
final class CloudNativePgIT {
  private static final List<Workload> AWAITED = List.of(SINGLE, DATABASE, POOL);

  private final Fleet fleet;

  CloudNativePgIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @Test
  void writesResumeAfterAFenceAndOnlyOnePrimaryAcknowledgesThem(@TempDir Path directory)
      throws IOException {
    fleet.cluster.helper(); // Skips the test if its clients cannot run.
    var client = fleet.nodeOfLeadingOperator();
    var others = fleet.nodes().stream().filter(name -> !name.equals(client)).toList();
    var failing = others.getFirst();
    var nodes = new Drill.Nodes(failing, failing, client, others.getLast());
    try (var bmcs = new Bmcs(fleet, directory);
        var drill = new Drill(fleet, nodes, List.of(SINGLE, DATABASE, POOL, LOCAL_WRITER))) {
      fleet.moveLeadersFrom(failing);
      var cutOff = failOver(drill, Outage.CUT_OFF);
      assertThat(bmcs.log()).containsExactly(failing + " ForceOff", failing + " On");
      assertThat(cutOff.get(LOCAL_WRITER).lostWrites())
          .as("writes that the isolated primary acknowledged before the fence")
          .isPositive();

      fleet.cluster.moveLeadersTo(drill.failingNode());
      var since = "--since-time=" + Instant.now();
      failOver(drill, Outage.OFF_WITH_OPERATOR);
      assertThat(bmcs.log()).as("a machine that is off already is not switched").hasSize(2);
      assertThat(
              fleet.kubectl(
                  "logs",
                  "--selector=app.kubernetes.io/name=" + Fleet.OPERATOR,
                  "--tail=-1",
                  since))
          .contains(
              "Lease default/db was released",
              "Lease %s/%s was released"
                  .formatted(Database.OPERATOR_NAMESPACE, Database.OPERATOR_LEASE));
      drill.database.stop();
    }
  }

  private Map<Workload, Recovery> failOver(Drill drill, Outage outage) {
    var results = drill.measure(Optional.of("failover.yaml"), outage, AWAITED);
    for (var workload : AWAITED) {
      var what = "%s, %s".formatted(outage, workload.description);
      var downtime = results.get(workload).downtime();
      fleet.times.note(what, downtime.toString());
      // Without Kserf, the single replica and the pool are down for more than five minutes.
      assertThat(downtime.seconds()).as(what).isLessThan(150);
    }
    assertThat(results.values())
        .allMatch(result -> result.staleWrites() == 0, "only one primary acknowledged writes");
    return results;
  }
}
