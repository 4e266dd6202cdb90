package io.kserf.simulation.scenario;

import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.simulation.measurement.Measurement;
import io.kserf.simulation.measurement.Percentiles;
import io.kserf.simulation.measurement.Report;
import io.kserf.simulation.measurement.VirtualStopwatch;
import io.kserf.swim.membership.JoinTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a cluster in two, stops it entirely, or replaces all its seeds with new machines. Measures
 * how long the members then take to form one cluster again without help.
 */
final class Partition {
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final int SEEDS = 3;

  static final Scenario SCENARIO =
      new Scenario(
          "partition",
          "partitions, a total outage, new seeds: time until the views converge",
          Options.of(100, 3, TIMEOUT).with("apart-minutes", 10),
          Partition::run);

  private Partition() {}

  private static void run(Options options, Report report) {
    // The scenario replaces all seeds and cuts off at least one other member.
    options.requireNodes(SEEDS + 1);
    report.setColumns("fault", "nodes", "runs", "median", "longest", "two push/pull periods");
    for (Fault fault : Fault.values()) {
      var times = new Percentiles();
      var row = report.newRow();
      for (int run = 0; run < options.runs(); run++) {
        report.progress("%s, run %d of %d".formatted(fault.text, run + 1, options.runs()));
        var repetition = new Run(options, options.seed() + run);
        times.add(repetition.run(fault));
        row.write(
            fault.text,
            options.nodes(),
            times.size(),
            times.at(50),
            times.at(100),
            Measurement.seconds(2 * repetition.cluster.pushPullPeriod().toSeconds()));
      }
    }
  }

  private enum Fault {
    HALVES("split 50/50"),
    TENTH("split 90/10"),
    ONE("one member cut off"),
    OUTAGE("total outage"),
    NEW_SEEDS("all seeds replaced, while a tenth is cut off");

    private final String text;

    Fault(String text) {
      this.text = text;
    }
  }

  private static final class Run {
    private final VirtualCluster cluster;
    private final Duration apart;
    private final List<JoinTarget> seeds = new ArrayList<>();

    Run(Options options, long seed) {
      this.cluster = ClusterSetup.unstarted(options, seed, config -> config);
      this.apart = Duration.ofSeconds((long) (60 * options.number("apart-minutes")));
      setSeeds(cluster.hosts().subList(0, SEEDS));
      cluster.hosts().forEach(this::start);
      awaitOneView();
      cluster.run(Duration.ofSeconds(20));
    }

    private void setSeeds(List<? extends VirtualHost<?>> hosts) {
      seeds.clear();
      hosts.forEach(host -> seeds.add(new JoinTarget("", host.address())));
    }

    private void start(VirtualHost<SerfProcess> host) {
      host.start();
      // The current seeds, as a name service would return them.
      host.process().serf().setSeeds(found -> found.accept(List.copyOf(seeds)), true);
    }

    /** Returns the milliseconds from the end of the fault until the views converge. */
    long run(Fault fault) {
      int size = cluster.hosts().size();
      switch (fault) {
        case HALVES -> cutOff(size / 2);
        case TENTH -> cutOff(Math.max(1, size / 10));
        case ONE -> cutOff(1);
        case OUTAGE -> {
          cluster.hosts().forEach(VirtualHost::crash);
          cluster.run(apart);
          cluster.hosts().forEach(this::start);
        }
        case NEW_SEEDS -> {
          cluster.network().partition(cluster.hosts().subList(size - Math.max(1, size / 10), size));
          cluster.hosts().subList(0, SEEDS).forEach(VirtualHost::crash);
          List<VirtualHost<SerfProcess>> fresh = new ArrayList<>();
          for (int i = 0; i < SEEDS; i++) {
            fresh.add(cluster.add("seed" + i));
          }
          setSeeds(fresh);
          // The new seeds list only each other. Members that have lost their seeds search for them.
          fresh.forEach(this::start);
          cluster.run(apart);
        }
      }
      cluster.network().heal();
      return awaitOneView();
    }

    private void cutOff(int cut) {
      cluster
          .network()
          .partition(cluster.hosts().subList(cluster.hosts().size() - cut, cluster.hosts().size()));
      cluster.run(apart);
    }

    private long awaitOneView() {
      var clock = VirtualStopwatch.start(cluster);
      if (!cluster.runUntilViewsAgree(TIMEOUT)) {
        throw new IllegalStateException("the views did not converge within " + TIMEOUT);
      }
      return clock.millis();
    }
  }
}
