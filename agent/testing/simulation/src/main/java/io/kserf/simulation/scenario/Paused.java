package io.kserf.simulation.scenario;

import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.simulation.measurement.IncidentCounter;
import io.kserf.simulation.measurement.Measurement;
import io.kserf.simulation.measurement.Report;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.Timing;
import java.time.Duration;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Some members pause repeatedly, as on overloaded machines. When such a member resumes, it has
 * received nothing for a long time and suspects others. Counts how often a member that never paused
 * is declared failed, with and without Lifeguard.
 */
final class Paused {

  static final Scenario SCENARIO =
      new Scenario(
          "paused",
          "some members pause repeatedly: false failures with and without Lifeguard",
          Options.of(128, 3, Duration.ofMinutes(5))
              .with("paused", 16)
              .with("pause-seconds", 16)
              .with("awake-seconds", 1),
          Paused::run);

  private Paused() {}

  private static void run(Options options, Report report) {
    options.requireNodes((int) options.number("paused") + 1);
    report.setColumns(
        "what is paused",
        "engine",
        "nodes",
        "paused",
        "pause",
        "time",
        "healthy members failed",
        "failure reports");
    for (boolean blocked : new boolean[] {true, false}) {
      var setup = options.with("blocked", blocked);
      var serfs = setup.withSerfPacing(true);
      measure(setup, report, "Kserf", config -> config);
      measure(serfs, report, "Lifeguard, Serf's pacing", config -> config);
      measure(serfs, report, "neither", Paused::withoutLifeguard);
    }
  }

  /**
   * Turns Lifeguard off: no local health, and suspicions have the shortest timeout from the start.
   */
  private static SwimConfig withoutLifeguard(SwimConfig config) {
    Timing t = config.timing();
    return ClusterSetup.withTiming(config, 1, t.pushPullInterval(), 1);
  }

  private static void measure(
      Options options, Report report, String engine, UnaryOperator<SwimConfig> changes) {
    var row = report.newRow();
    int incidents = 0;
    int views = 0;
    for (int run = 0; run < options.runs(); run++) {
      report.progress("%s, run %d of %d".formatted(engine, run + 1, options.runs()));
      var cluster = ClusterSetup.formed(options, options.seed() + run, changes);
      int paused = (int) options.number("paused");
      Set<String> names =
          cluster.hosts().subList(0, paused).stream()
              .map(VirtualHost::name)
              .collect(Collectors.toSet());
      var count =
          new IncidentCounter(
              cluster, (observer, failed) -> !names.contains(observer) && !names.contains(failed));
      pauseAgainAndAgain(cluster, options, paused);
      incidents += count.incidents();
      views += count.reports();
      row.write(
          options.isOn("blocked") ? "network only" : "whole process",
          engine,
          options.nodes(),
          paused,
          Measurement.seconds(options.number("pause-seconds")),
          Measurement.minutes(options.duration().multipliedBy(run + 1)),
          incidents,
          views);
    }
  }

  private static void pauseAgainAndAgain(VirtualCluster cluster, Options options, int paused) {
    var pause = Duration.ofMillis((long) (1_000 * options.number("pause-seconds")));
    var awake = Duration.ofMillis((long) (1_000 * options.number("awake-seconds")));
    for (int i = 0; i < paused; i++) {
      var host = cluster.host(i);
      Runnable fault = options.isOn("blocked") ? () -> host.block(pause) : () -> host.pause(pause);
      // Members pause at different times, because machines are overloaded independently.
      long first = cluster.random().nextLong(pause.toNanos());
      cluster.time().after(first, () -> repeat(cluster, pause.plus(awake).toNanos(), fault));
    }
    cluster.run(options.duration());
  }

  private static void repeat(VirtualCluster cluster, long periodNanos, Runnable fault) {
    fault.run();
    cluster.time().after(periodNanos, () -> repeat(cluster, periodNanos, fault));
  }
}
