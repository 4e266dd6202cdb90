package io.kserf.simulation.scenario;

import io.kserf.simulation.VirtualCluster;
import io.kserf.simulation.VirtualHost;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.Timing;
import java.time.Duration;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Some members pause again and again, as on overloaded machines. Each time they wake up they have
 * received nothing for long, and suspect others; Lifeguard prevents false failures from that. How
 * often is a member declared failed that never paused, with Lifeguard and without?
 */
final class Paused implements Scenario {
  private static final Duration STEP = Duration.ofMillis(100);

  @Override
  public String name() {
    return "paused";
  }

  @Override
  public String summary() {
    return "some members stand still again and again: healthy ones failed, with Lifeguard and without";
  }

  @Override
  public Options defaults() {
    return Options.of(128, 3, Duration.ofMinutes(5))
        .with("paused", 16)
        .with("pause-seconds", 16)
        .with("awake-seconds", 1);
  }

  @Override
  public void run(Options options, ReportOutput reportOutput) {
    options.requireNodes((int) options.number("paused") + 1);
    var report =
        reportOutput.report(
            "what stands still",
            "engine",
            "nodes",
            "paused",
            "pause",
            "time",
            "healthy members failed",
            "views of it");
    for (boolean blocked : new boolean[] {true, false}) {
      var setup = options.with("blocked", blocked);
      var serfs = setup.withSerfPacing(true);
      measure(setup, reportOutput, report, "Kserf", config -> config);
      measure(serfs, reportOutput, report, "Lifeguard, Serf's pacing", config -> config);
      measure(serfs, reportOutput, report, "neither", Paused::withoutLifeguard);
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
      Options options,
      ReportOutput reportOutput,
      Report report,
      String engine,
      UnaryOperator<SwimConfig> changes) {
    var row = report.newRow();
    int incidents = 0;
    int views = 0;
    for (int run = 0; run < options.runs(); run++) {
      reportOutput.progress("%s, run %d of %d".formatted(engine, run + 1, options.runs()));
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
          Figure.seconds(options.number("pause-seconds")),
          Figure.minutes(options.duration().multipliedBy(run + 1)),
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
      // Each member pauses at other times, as machines are overloaded independently.
      long first = cluster.network().random().nextLong(pause.toNanos());
      scheduleNext(cluster, first, pause.plus(awake).toNanos(), fault);
    }
    var clock = VirtualStopwatch.start(cluster);
    while (clock.millis() < options.duration().toMillis()) {
      cluster.run(STEP);
    }
  }

  private static void scheduleNext(
      VirtualCluster cluster, long delayNanos, long periodNanos, Runnable fault) {
    cluster
        .network()
        .time()
        .after(
            delayNanos,
            () -> {
              fault.run();
              scheduleNext(cluster, periodNanos, periodNanos, fault);
            });
  }
}
