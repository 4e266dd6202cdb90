package io.kserf.simulation.scenario;

import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.cluster.ObservedStatuses;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.simulation.measurement.IncidentCounter;
import io.kserf.simulation.measurement.Measurement;
import io.kserf.simulation.measurement.Report;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A few members have bad links: they receive nothing for 20 s out of every 40 s, or they lose most
 * packets. Checks whether any healthy member is declared failed, and whether the healthy members
 * agree.
 */
final class FlipFlop {
  private static final Duration STEP = Duration.ofSeconds(20);

  static final Scenario SCENARIO =
      new Scenario(
          "flipflop",
          "a few members have bad links: false failures among the others",
          Options.of(1_000, 1, Duration.ofMinutes(5)).with("bad", 10).with("loss", 0.8),
          FlipFlop::run);

  private FlipFlop() {}

  private static void run(Options options, Report report) {
    options.requireNodes((int) options.number("bad") + 1);
    report.setColumns("fault", "nodes", "bad", "time", "healthy members failed", "healthy agree");
    for (int run = 0; run < options.runs(); run++) {
      report.progress("forming a cluster");
      var cluster = ClusterSetup.formed(options, options.seed() + run);
      var bad = cluster.hosts().subList(0, (int) options.number("bad"));
      oneWay(cluster, bad, options, report);
      cluster.network().heal();
      cluster.run(cluster.pushPullPeriod().multipliedBy(2));
      lossy(cluster, bad, options, report);
    }
  }

  private static void oneWay(
      VirtualCluster cluster, List<VirtualHost<SerfProcess>> bad, Options options, Report report) {
    var failures = failuresAmongOthers(cluster, bad);
    var row = report.newRow();
    boolean deaf = true;
    for (long t = 0; t < options.duration().toSeconds(); t += STEP.toSeconds()) {
      report.progress("one-way links, %d s".formatted(t));
      for (var host : bad) {
        cluster.network().setDeaf(host, deaf);
      }
      deaf = !deaf;
      cluster.run(STEP);
      write(row, "deaf for 20 s of every 40 s", cluster, bad.size(), t, failures);
    }
  }

  private static void lossy(
      VirtualCluster cluster, List<VirtualHost<SerfProcess>> bad, Options options, Report report) {
    var failures = failuresAmongOthers(cluster, bad);
    double loss = options.number("loss");
    bad.forEach(host -> cluster.network().setLoss(host, loss));
    var row = report.newRow();
    for (long t = 0; t < options.duration().toSeconds(); t += STEP.toSeconds()) {
      report.progress("lossy links, %d s".formatted(t));
      cluster.run(STEP);
      write(row, "%.0f %% of packets lost".formatted(100 * loss), cluster, bad.size(), t, failures);
    }
  }

  private static IncidentCounter failuresAmongOthers(
      VirtualCluster cluster, List<VirtualHost<SerfProcess>> bad) {
    Set<String> names = bad.stream().map(VirtualHost::name).collect(Collectors.toSet());
    return new IncidentCounter(
        cluster, (observer, failed) -> !names.contains(observer) && !names.contains(failed));
  }

  private static void write(
      Report.Row row,
      String fault,
      VirtualCluster cluster,
      int bad,
      long seconds,
      IncidentCounter failures) {
    int size = cluster.hosts().size();
    boolean agree =
        IntStream.range(bad, size)
            .allMatch(
                i ->
                    IntStream.range(bad, size)
                        .allMatch(j -> cluster.views().of(i, j) == ObservedStatuses.Status.ALIVE));
    row.write(
        fault,
        size,
        bad,
        Measurement.minutes(STEP.plusSeconds(seconds)),
        failures.incidents(),
        agree ? "yes" : "no");
  }
}
