package io.kserf.simulation.scenario;

import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.simulation.measurement.Percentiles;
import io.kserf.simulation.measurement.Report;
import io.kserf.simulation.measurement.VirtualStopwatch;
import java.time.Duration;
import java.util.stream.IntStream;

/**
 * All members of a new cluster start at once, each with the first few as seeds, as the operator's
 * agents do. When do all members see each other?
 */
final class Bootstrap {
  private static final Duration STEP = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  static final Scenario SCENARIO =
      new Scenario(
          "bootstrap",
          "all members start at once: time until they all see each other",
          Options.of(2_000, 1, TIMEOUT).with("seeds", 3).with("start-seconds", 1),
          Bootstrap::run);

  private Bootstrap() {}

  private static void run(Options options, Report report) {
    var most = new Percentiles();
    var all = new Percentiles();
    report.setColumns(
        "nodes", "seeds", "pacing", "runs", "99 % of all views", "one view", "longest");
    var row = report.newRow();
    for (int run = 0; run < options.runs(); run++) {
      var cluster = ClusterSetup.unstarted(options, options.seed() + run, config -> config);
      start(cluster, options);
      watch(cluster, report, most, all);
      row.write(
          options.nodes(),
          (int) options.number("seeds"),
          options.pacingName(),
          all.size(),
          most.at(50),
          all.at(50),
          all.at(100));
    }
  }

  private static void start(VirtualCluster cluster, Options options) {
    int count = (int) Math.min(options.number("seeds"), options.nodes());
    var seeds = cluster.hosts().subList(0, count);
    long within = (long) (1e9 * options.number("start-seconds"));
    for (var host : cluster.hosts()) {
      long delay = within == 0 ? 0 : cluster.random().nextLong(within);
      cluster.time().after(delay, () -> Agents.start(cluster, host, seeds));
    }
  }

  private static void watch(
      VirtualCluster cluster, Report report, Percentiles most, Percentiles all) {
    int size = cluster.hosts().size();
    double pairs = (double) size * size;
    boolean mostSeen = false;
    var clock = VirtualStopwatch.start(cluster);
    while (true) {
      cluster.run(STEP);
      double share = IntStream.range(0, size).mapToLong(cluster.views()::aliveFor).sum() / pairs;
      report.progress("%.1f s, %.1f %% of all pairs".formatted(clock.seconds(), 100 * share));
      if (!mostSeen && share >= 0.99) {
        mostSeen = true;
        most.add(clock.millis());
      }
      if (share == 1) {
        all.add(clock.millis());
        return;
      }
      if (clock.millis() > TIMEOUT.toMillis()) {
        throw new IllegalStateException("the views did not converge within " + TIMEOUT);
      }
    }
  }
}
