package io.kserf.simulation.scenario;

import io.kserf.simulation.VirtualCluster;
import java.time.Duration;
import java.util.stream.IntStream;

/**
 * All members of a new cluster start at once, each with the first few as seeds, as the operator's
 * agents do. When do all members see each other?
 */
final class Bootstrap implements Scenario {
  private static final Duration STEP = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  @Override
  public String name() {
    return "bootstrap";
  }

  @Override
  public String summary() {
    return "all start at once with the same seeds: time until all members see each other";
  }

  @Override
  public Options defaults() {
    return Options.of(2_000, 1, TIMEOUT).with("seeds", 3).with("start-seconds", 1);
  }

  @Override
  public void run(Options options, ReportOutput reportOutput) {
    var most = new Percentiles();
    var all = new Percentiles();
    var report =
        reportOutput.report(
            "nodes", "seeds", "pacing", "runs", "99 % of all views", "one view", "longest");
    var chart = reportOutput.chart("Views of the first run", "share of all pairs");
    var row = report.newRow();
    for (int run = 0; run < options.runs(); run++) {
      var cluster = ClusterSetup.unstarted(options, options.seed() + run, config -> config);
      start(cluster, options);
      var curve = run == 0 ? chart.curve("alive") : new Chart("", "").curve("");
      watch(cluster, reportOutput, most, all, curve);
      row.write(
          options.nodes(),
          (int) options.number("seeds"),
          options.serfPacing() ? "Serf's" : "ahead",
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
      long delay = within == 0 ? 0 : cluster.network().random().nextLong(within);
      cluster.network().time().after(delay, () -> Agents.start(cluster, host, seeds));
    }
  }

  private static void watch(
      VirtualCluster cluster,
      ReportOutput reportOutput,
      Percentiles most,
      Percentiles all,
      Chart.Curve curve) {
    int size = cluster.hosts().size();
    double pairs = (double) size * size;
    boolean mostSeen = false;
    var clock = VirtualStopwatch.start(cluster);
    while (true) {
      cluster.run(STEP);
      double share = IntStream.range(0, size).mapToLong(cluster.views()::aliveFor).sum() / pairs;
      curve.point(clock.seconds(), share);
      reportOutput.progress("%.1f s, %.1f %% of all pairs".formatted(clock.seconds(), 100 * share));
      if (!mostSeen && share >= 0.99) {
        mostSeen = true;
        most.add(clock.millis());
      }
      if (share == 1) {
        all.add(clock.millis());
        return;
      }
      if (clock.millis() > TIMEOUT.toMillis()) {
        throw new IllegalStateException("no common view within " + TIMEOUT);
      }
    }
  }
}
