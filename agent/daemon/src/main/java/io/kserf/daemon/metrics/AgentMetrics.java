package io.kserf.daemon.metrics;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.Endpoint;
import io.kserf.daemon.config.Setting;
import io.kserf.node.address.HostName;
import io.kserf.swim.Log;
import io.kserf.swim.Telemetry;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the last minute of metrics in memory, and sends metrics to statsd and statsite if they are
 * configured.
 */
public final class AgentMetrics implements AutoCloseable {
  private final RecentIntervals recent;
  private final IntervalText text;
  private final List<StatsSink> sinks;

  private AgentMetrics(RecentIntervals recent, IntervalText text, List<StatsSink> sinks) {
    this.recent = recent;
    this.text = text;
    this.sinks = sinks;
  }

  /** Starts collecting metrics and connecting to the servers. */
  public static AgentMetrics start(AgentConfig config, Log log) {
    Clock clock = Clock.systemDefaultZone();
    Optional<Endpoint> statsite = config.endpoint(Setting.STATSITE_ADDR);
    Optional<Endpoint> statsd = config.endpoint(Setting.STATSD_ADDR);
    boolean alone = statsite.isEmpty() && statsd.isEmpty();
    var names =
        alone ? MetricNames.ofOneHost() : MetricNames.of(HostName.local().orElse("localhost"));
    var sinks = new ArrayList<StatsSink>();
    statsite.ifPresent(
        address -> sinks.add(StatsSink.statsite(address::resolveToConnect, names, log)));
    statsd.ifPresent(address -> sinks.add(StatsSink.statsd(address::resolveToConnect, names, log)));
    return new AgentMetrics(
        new RecentIntervals(clock),
        new IntervalText(names, clock.instant(), clock.getZone()),
        sinks);
  }

  /** Returns a receiver that forwards all metrics to this collector and to {@code more}. */
  public Telemetry telemetry(List<? extends Telemetry> more) {
    var all = new ArrayList<Telemetry>(List.of(recent));
    all.addAll(sinks);
    all.addAll(more);
    return Telemetry.all(all);
  }

  /** The completed intervals of the last minute, one line per metric. */
  public String lastMinute() {
    return text.of(recent.completed());
  }

  @Override
  public void close() {
    sinks.forEach(StatsSink::close);
  }
}
