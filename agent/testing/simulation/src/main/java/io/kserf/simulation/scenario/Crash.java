package io.kserf.simulation.scenario;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.MemberStatus;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.simulation.measurement.Percentiles;
import io.kserf.simulation.measurement.Report;
import io.kserf.simulation.measurement.VirtualStopwatch;
import java.time.Duration;
import java.util.HashSet;

/**
 * Crashes one member at a time, and measures when the first and the last of the other members
 * detect the crash. With {@code machine-off}, the whole machine is off and does not refuse
 * connections.
 */
final class Crash {
  private static final Duration STEP = Duration.ofMillis(10);
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  static final Scenario SCENARIO =
      new Scenario(
          "crash",
          "a member crashes: time until the first and the last member detect it",
          Options.of(50, 30, TIMEOUT).with("crashes-in-each-cluster", 1).with("machine-off", false),
          Crash::run);

  private Crash() {}

  private static void run(Options options, Report report) {
    var first = new Percentiles();
    var last = new Percentiles();
    report.setColumns(
        "profile", "nodes", "what stops", "crashes", "detected by", "median", "99 %", "longest");
    var firstRow = report.newRow();
    var lastRow = report.newRow();
    int crashes = (int) options.number("crashes-in-each-cluster");
    for (int run = 0; run < options.runs(); run++) {
      report.progress("run %d of %d".formatted(run + 1, options.runs()));
      var cluster = ClusterSetup.formed(options, options.seed() + run);
      for (int i = 0; i < crashes; i++) {
        report.progress("crash %d of %d".formatted(last.size() + 1, options.runs() * crashes));
        crash(cluster, options.isOn("machine-off"), first, last);
        write(firstRow, options, "the first", first);
        write(lastRow, options, "all", last);
      }
    }
  }

  private static void write(Report.Row row, Options options, String by, Percentiles times) {
    row.write(
        options.profile(),
        options.nodes(),
        options.isOn("machine-off") ? "machine" : "process",
        times.size(),
        by,
        times.at(50),
        times.at(99),
        times.at(100));
  }

  private static void crash(
      VirtualCluster cluster, boolean machineOff, Percentiles first, Percentiles last) {
    int victim = cluster.random().nextInt(cluster.hosts().size());
    var host = cluster.host(victim);
    // Wait for a random time, so that the crash does not always follow directly after a probe.
    cluster.run(Duration.ofMillis(cluster.random().nextInt(1_000)));
    var noticed = new HashSet<String>();
    cluster.watch(
        (observer, event) -> {
          if (event instanceof ClusterEvent.Members(var kind, var members)
              && kind == ClusterEvent.Members.Kind.FAILED
              && members.stream().anyMatch(member -> member.name().equals(host.name()))) {
            noticed.add(observer.name());
          }
        });
    if (machineOff) {
      host.losePower();
    } else {
      host.crash();
    }
    var clock = VirtualStopwatch.start(cluster);
    while (noticed.size() < cluster.hosts().size() - 1) {
      if (clock.millis() > TIMEOUT.toMillis()) {
        throw new IllegalStateException(
            "only %d members have noticed that %s crashed".formatted(noticed.size(), host.name()));
      }
      boolean none = noticed.isEmpty();
      cluster.run(STEP);
      if (none && !noticed.isEmpty()) {
        first.add(clock.millis());
      }
    }
    last.add(clock.millis());
    restart(cluster, victim);
  }

  /** Starts the member again, so that the cluster is complete before the next crash. */
  static void restart(VirtualCluster cluster, int victim) {
    cluster.host(victim).start();
    cluster.join(cluster.host(victim), cluster.host(victim == 0 ? 1 : 0));
    if (!cluster.runUntilAllSee(victim, MemberStatus.ALIVE, TIMEOUT)) {
      throw new IllegalStateException(cluster.host(victim).name() + " has not come back");
    }
    cluster.run(Duration.ofSeconds(10));
  }
}
