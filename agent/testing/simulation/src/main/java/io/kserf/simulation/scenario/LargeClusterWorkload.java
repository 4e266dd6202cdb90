package io.kserf.simulation.scenario;

import io.kserf.serf.ClusterEvent;
import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.simulation.measurement.IncidentCounter;
import io.kserf.simulation.measurement.Measurement;
import io.kserf.simulation.measurement.Report;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * A large cluster in normal operation, in which members occasionally crash, restart and send
 * events. Checks whether all members receive the events, and whether a healthy member is declared
 * failed.
 */
final class LargeClusterWorkload {
  /** The time that a crashed member is down. */
  private static final Duration DOWN_TIME = Duration.ofSeconds(30);

  /** After its return a member may still be declared failed because of the crash. */
  private static final long UNHEALTHY_NANOS = DOWN_TIME.toNanos() + IncidentCounter.INCIDENT_NANOS;

  static final Scenario SCENARIO =
      new Scenario(
          "fleet",
          "a large cluster with occasional crashes, restarts and events",
          Options.of(2_000, 1, Duration.ofMinutes(10)).with("every-seconds", 10),
          LargeClusterWorkload::run);

  private LargeClusterWorkload() {}

  private static void run(Options options, Report report) {
    report.setColumns("nodes", "time", "crashes", "events", "delivered", "healthy members failed");
    for (int run = 0; run < options.runs(); run++) {
      report.progress("forming a cluster");
      var cluster =
          ClusterSetup.formed(
              options,
              options.seed() + run,
              ClusterSetup.startsSettled(options)
                  ? ClusterSetup::withoutPushPulls
                  : config -> config);
      work(cluster, options, report);
    }
  }

  /** Crashes a member, and lets it come back. */
  private static void crash(VirtualCluster cluster, VirtualHost<SerfProcess> host) {
    host.crash();
    var seeds = cluster.hosts().subList(0, 1);
    cluster.time().after(DOWN_TIME.toNanos(), () -> Agents.start(cluster, host, seeds));
  }

  static void work(VirtualCluster cluster, Options options, Report report) {
    var delivered = new AtomicLong();
    cluster.watch(
        (observer, event) -> {
          if (event instanceof ClusterEvent.User) {
            delivered.incrementAndGet();
          }
        });
    var time = cluster.time();
    Map<String, Long> lastCrashAt = new HashMap<>();
    Predicate<String> isHealthy =
        name ->
            !lastCrashAt.containsKey(name)
                || time.nowNanos() - lastCrashAt.get(name) > UNHEALTHY_NANOS;
    var failures =
        new IncidentCounter(
            cluster, (observer, failed) -> isHealthy.test(observer) && isHealthy.test(failed));
    var turnTime = Duration.ofMillis((long) (1_000 * options.number("every-seconds")));
    long turns = options.duration().dividedBy(turnTime);
    long expected = 0;
    var row = report.newRow();
    for (int turn = 0; turn < turns; turn++) {
      report.progress(
          "%d of %d s".formatted(turn * turnTime.toSeconds(), options.duration().toSeconds()));
      // Members crash in turn, except for the first member, which sends the events.
      var victim = cluster.host(1 + turn % (cluster.hosts().size() - 1));
      if (victim.isRunning()) {
        lastCrashAt.put(victim.name(), time.nowNanos());
        crash(cluster, victim);
      }
      cluster.process(0).serf().userEvent("event-" + turn, new byte[64], false);
      expected += cluster.hosts().stream().filter(host -> host.isRunning()).count();
      cluster.run(turnTime);
      row.write(
          cluster.hosts().size(),
          Measurement.minutes(turnTime.multipliedBy(turn + 1)),
          turn + 1,
          turn + 1,
          new Measurement(100.0 * delivered.get() / expected, "%", 3),
          failures.incidents());
    }
  }
}
