package io.kserf.simulation.scenario;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.MemberStatus;
import io.kserf.simulation.VirtualCluster;
import java.time.Duration;
import java.util.HashSet;

/**
 * Members crash, one after the other; with {@code machine-off} their whole machines are off and do
 * not even refuse connections. How long does it take until the first and the last of the others has
 * noticed?
 */
final class Crash implements Scenario {
  private static final Duration STEP = Duration.ofMillis(10);
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  @Override
  public String name() {
    return "crash";
  }

  @Override
  public String summary() {
    return "a member crashes: time until it is failed for one other, and for all";
  }

  @Override
  public Options defaults() {
    return Options.of(50, 30, TIMEOUT)
        .with("crashes-in-each-cluster", 1)
        .with("machine-off", false);
  }

  @Override
  public void run(Options options, ReportOutput reportOutput) {
    var first = new Percentiles();
    var last = new Percentiles();
    var report =
        reportOutput.report(
            "profile", "nodes", "ends", "crashes", "noticed by", "median", "99 %", "longest");
    var chart = reportOutput.chart("Members that have noticed, of the first crash", "members");
    var firstRow = report.newRow();
    var lastRow = report.newRow();
    int crashes = (int) options.number("crashes-in-each-cluster");
    for (int run = 0; run < options.runs(); run++) {
      reportOutput.progress("run %d of %d".formatted(run + 1, options.runs()));
      var cluster = ClusterSetup.formed(options, options.seed() + run);
      for (int i = 0; i < crashes; i++) {
        reportOutput.progress(
            "crash %d of %d".formatted(last.size() + 1, options.runs() * crashes));
        var curve = last.size() == 0 ? chart.curve("failed") : new Chart("", "").curve("");
        crash(cluster, options.isOn("machine-off"), first, last, curve);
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
      VirtualCluster cluster,
      boolean machineOff,
      Percentiles first,
      Percentiles last,
      Chart.Curve curve) {
    int victim = cluster.network().random().nextInt(cluster.hosts().size());
    var host = cluster.host(victim);
    // At a random moment, or each crash would come right after a probe.
    cluster.run(Duration.ofMillis(cluster.network().random().nextInt(1_000)));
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
      curve.point(clock.seconds(), noticed.size());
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
