package io.kserf.simulation.scenario;

import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.cluster.ObservedStatuses;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.simulation.measurement.Measurement;
import io.kserf.simulation.measurement.Report;
import io.kserf.simulation.measurement.VirtualStopwatch;
import java.time.Duration;

/**
 * Many members crash at once and restart after a while, as during a kernel upgrade. Measures the
 * longest time for which one running member does not see another.
 */
final class MassRestart {
  private static final Duration STEP = Duration.ofSeconds(1);
  private static final int SEEDS = 3;

  static final Scenario SCENARIO =
      new Scenario(
          "restart",
          "many members restart at once: how long running members miss each other",
          Options.of(500, 1, Duration.ofMinutes(15))
              .with("restarted", 1.0)
              .with("down-seconds", 10)
              .with("within-seconds", 30)
              .with("disk", true),
          MassRestart::run);

  private MassRestart() {}

  private static void run(Options options, Report report) {
    options.requireNodes(SEEDS);
    report.setColumns(
        "nodes", "restarted", "disk", "longest invisible", "all see all", "push/pull period");
    for (int run = 0; run < options.runs(); run++) {
      report.progress("forming a cluster");
      var cluster = ClusterSetup.unstarted(options, options.seed() + run, config -> config);
      if (options.isOn("disk")) {
        cluster.keepSnapshots();
      }
      if (ClusterSetup.startsSettled(options)) {
        cluster.settle();
      } else {
        cluster.hosts().forEach(host -> start(cluster, host));
      }
      if (!cluster.runUntilViewsAgree(options.duration())) {
        throw new IllegalStateException("the cluster has not formed in " + options.duration());
      }
      cluster.run(Duration.ofSeconds(20));
      restart(cluster, options);
      var invisible = new Invisible(cluster);
      var clock = VirtualStopwatch.start(cluster);
      long down = (long) (options.number("down-seconds") + options.number("within-seconds"));
      var row = report.newRow();
      boolean isOver = false;
      while (!isOver) {
        if (clock.seconds() > options.duration().toSeconds()) {
          throw new IllegalStateException(
              "the views did not converge within " + options.duration());
        }
        report.progress("%.0f s after the first restart".formatted(clock.seconds()));
        cluster.run(STEP);
        invisible.update();
        isOver = clock.seconds() >= down + 1 && cluster.viewsAgree();
        row.write(
            options.nodes(),
            "%.0f %%".formatted(100 * options.number("restarted")),
            options.isOn("disk") ? "kept" : "lost",
            Measurement.seconds(invisible.longestSeconds()),
            isOver ? Measurement.seconds(clock.seconds()) : "not yet",
            Measurement.seconds(cluster.pushPullPeriod().toSeconds()));
      }
    }
  }

  private static void restart(VirtualCluster cluster, Options options) {
    long count = Math.round(options.number("restarted") * cluster.hosts().size());
    long within = (long) (1e9 * options.number("within-seconds"));
    long down = (long) (1e9 * options.number("down-seconds"));
    for (var host : cluster.hosts().subList(0, (int) count)) {
      long at = within == 0 ? 0 : cluster.random().nextLong(within);
      cluster.time().after(at, host::crash);
      cluster.time().after(at + down, () -> start(cluster, host));
    }
  }

  private static void start(VirtualCluster cluster, VirtualHost<SerfProcess> host) {
    Agents.start(cluster, host, cluster.hosts().subList(0, SEEDS));
  }

  /** Tracks, for each pair of running members, how long the first has not seen the second. */
  private static final class Invisible {
    private final VirtualCluster cluster;
    private final int[][] seconds;
    private int longest;

    Invisible(VirtualCluster cluster) {
      this.cluster = cluster;
      this.seconds = new int[cluster.hosts().size()][cluster.hosts().size()];
    }

    void update() {
      for (int i = 0; i < seconds.length; i++) {
        for (int j = 0; j < seconds.length; j++) {
          boolean missing =
              cluster.host(i).isRunning()
                  && cluster.host(j).isRunning()
                  && cluster.views().of(i, j) != ObservedStatuses.Status.ALIVE;
          seconds[i][j] = missing ? seconds[i][j] + 1 : 0;
          longest = Math.max(longest, seconds[i][j]);
        }
      }
    }

    int longestSeconds() {
      return longest;
    }
  }
}
