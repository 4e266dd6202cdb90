package io.kserf.simulation.scenario;

import io.kserf.serf.ClusterEvent;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.simulation.measurement.Percentiles;
import io.kserf.simulation.measurement.Report;
import io.kserf.simulation.measurement.VirtualStopwatch;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** One member sends many user events at once. When do all members have all of them? */
final class Burst {
  private static final Duration STEP = Duration.ofMillis(10);
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  static final Scenario SCENARIO =
      new Scenario(
          "burst",
          "many user events at once: time until every member has them all",
          Options.of(50, 5, TIMEOUT).with("events", 400).with("bytes", 400),
          Burst::run);

  private Burst() {}

  private static void run(Options options, Report report) {
    var most = new Percentiles();
    var all = new Percentiles();
    report.setColumns(
        "profile", "pacing", "nodes", "runs", "99 % delivered", "all delivered", "longest");
    var row = report.newRow();
    for (int run = 0; run < options.runs(); run++) {
      report.progress("run %d of %d".formatted(run + 1, options.runs()));
      burst(ClusterSetup.formed(options, options.seed() + run), options, most, all);
      row.write(
          options.profile(),
          options.pacingName(),
          options.nodes(),
          all.size(),
          most.at(50),
          all.at(50),
          all.at(100));
    }
  }

  private static void burst(
      VirtualCluster cluster, Options options, Percentiles most, Percentiles all) {
    var delivered = new AtomicLong();
    cluster.watch(
        (observer, event) -> {
          if (event instanceof ClusterEvent.User) {
            delivered.incrementAndGet();
          }
        });
    var sender = cluster.process(0).serf();
    int events = (int) options.number("events");
    int bytes = (int) options.number("bytes");
    for (int i = 0; i < events; i++) {
      sender.userEvent("event-" + i, new byte[bytes], false);
    }
    long expected = (long) events * cluster.hosts().size();
    var clock = VirtualStopwatch.start(cluster);
    boolean mostDelivered = false;
    while (delivered.get() < expected) {
      if (clock.millis() > TIMEOUT.toMillis()) {
        throw new IllegalStateException("not all events have arrived within " + TIMEOUT);
      }
      cluster.run(STEP);
      if (!mostDelivered && delivered.get() * 100 >= expected * 99) {
        mostDelivered = true;
        most.add(clock.millis());
      }
    }
    all.add(clock.millis());
  }
}
