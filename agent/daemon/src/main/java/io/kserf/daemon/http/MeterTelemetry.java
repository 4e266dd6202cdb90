package io.kserf.daemon.http;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.kserf.swim.Telemetry;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Exports Serf's metrics to Prometheus with the prefix {@code serf_agent_};
 * docs/reference/metrics.md lists them. The set of metrics is fixed. Metrics that Serf names after
 * events, queries and scripts are omitted, because their number is unbounded. Thread-safe.
 */
public final class MeterTelemetry implements Telemetry {
  private static final String PREFIX = "serf.agent.";
  private static final String BYTES = "bytes";
  private static final double NANOS_PER_MILLI = 1e6;

  /** These cover the {@code fast} profile with a few members up to {@code wan} with thousands. */
  private static final Duration[] DETECTION_BUCKETS =
      LongStream.of(500, 1_000, 2_000, 4_000, 8_000, 15_000, 30_000, 60_000, 120_000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  private final MeterRegistry registry;

  /** The function that records a value, by the engine's name for the metric. */
  private final Map<String, DoubleConsumer> meters = new HashMap<>();

  /** A registry reads only the gauges of the first instance that uses it. */
  MeterTelemetry(MeterRegistry registry) {
    this.registry = registry;
    defineMembershipMetrics();
    defineErrorMetrics();
    defineSerfMetrics();
    defineAgentMetrics();
  }

  /** Records into the registries that Quarkus adds, now or later. */
  public static MeterTelemetry global() {
    return new MeterTelemetry(Metrics.globalRegistry);
  }

  private void defineMembershipMetrics() {
    counter("memberlist.tcp.accept", "Streams accepted from other members");
    counter("memberlist.tcp.connect", "Push/pulls started by this agent");
    counter("memberlist.tcp.sent", BYTES, "Bytes sent on streams");
    counter("memberlist.udp.sent", BYTES, "Bytes sent in packets");
    counter("memberlist.udp.received", BYTES, "Bytes received in packets");
    for (String type : List.of("alive", "suspect", "dead")) {
      String help = "Membership messages that changed a member's state, by type";
      labeledCounter("memberlist.msg." + type, "memberlist.msg", Tag.of("type", type), help);
    }
    counter("memberlist.degraded.probe", "Probes with a longer timeout due to poor local health");
    counter("memberlist.degraded.timeout", "Suspicions that expired with too few confirmations");
    timer("memberlist.gossip", "Duration of gossip rounds");
    timer("memberlist.probeNode", "Duration of probes");
    timer("memberlist.pushPullNode", "Duration of push/pulls");
    timer("memberlist.detection", "Time from suspicion to failure", DETECTION_BUCKETS);
    summary("memberlist.queue.broadcasts", "messages", "Queued membership messages, every 30 s");
    summary("memberlist.size.remote", BYTES, "Size of received push/pulls");
    gauge(
        "memberlist.size.local",
        "memberlist.push.pull.local.bytes",
        "Size of the last push/pull sent");
    for (String state : List.of("alive", "suspect", "dead", "left")) {
      String help = "Members by state, as of the last push/pull sent";
      gauge("memberlist.node.instances." + state, "memberlist.nodes", help, "state", state);
    }
  }

  private void defineErrorMetrics() {
    for (String reason :
        List.of(
            "malformed",
            "label",
            "undecryptable",
            "checksum",
            "too_large",
            "source_rejected",
            "rate_limited",
            "misdirected")) {
      String help = "Received packets, streams and messages that were dropped, by reason";
      labeledCounter(
          "memberlist.dropped." + reason, "memberlist.dropped", Tag.of("reason", reason), help);
    }
    counter("serf.msgs.malformed", "Malformed Serf messages that were dropped");
    String help = "Messages lost to a bug in this agent; please report it";
    labeledCounter(
        "memberlist.internal_error", "internal.errors", Tag.of("layer", "memberlist"), help);
    labeledCounter("serf.internal-error", "internal.errors", Tag.of("layer", "serf"), help);
  }

  private void defineSerfMetrics() {
    for (String type : List.of("join", "left", "failed", "update")) {
      String help = "Member events, by type";
      labeledCounter("serf.member." + type, "member.events", Tag.of("type", type), help);
    }
    counter("serf.member.flap", "Members that returned within a minute of failing");
    counter("serf.events", "User events seen for the first time");
    counter("serf.queries", "Queries seen for the first time");
    counter("serf.query_acks", "Acks received for this agent's queries");
    counter("serf.query_responses", "Responses received for this agent's queries");
    counter("serf.query_duplicate_acks", "Duplicate acks received");
    counter("serf.query_duplicate_responses", "Duplicate responses received");
    counter("serf.query_unanswered", "Query replies to non-members that were rate-limited");
    summary("serf.msgs.received", BYTES, "Size of received Serf messages");
    summary("serf.msgs.sent", BYTES, "Size of gossiped Serf messages");
    summary("serf.coordinate.adjustment-ms", "milliseconds", "How far the local coordinate moved");
    counter("serf.coordinate.rejected", "Invalid coordinates that were rejected");
    counter("serf.coordinate.zero-rtt", "Round trips that were measured as zero");
    timer("serf.snapshot.appendLine", "Time to append a line to the snapshot");
    timer("serf.snapshot.compact", "Time to compact the snapshot");
  }

  private void defineAgentMetrics() {
    counter("agent.ipc.accept", "RPC connections accepted");
    counter("agent.ipc.command", "RPC commands received");
    timer("agent.invoke", "Duration of event handler runs");
    counter("agent.handler.failed", "Event handler runs that failed");
    counter("agent.handler.timeout", "Event handler runs that timed out");
    counter("agent.handler.dropped", "Events dropped because the handler queue was full");
  }

  /** Most metrics keep the engine's name. The exceptions follow Prometheus naming conventions. */
  private static String exportedName(String engineName) {
    return switch (engineName) {
      case "memberlist.probeNode" -> "memberlist.probe";
      case "memberlist.pushPullNode" -> "memberlist.push.pull";
      case "memberlist.detection" -> "member.detection";
      case "memberlist.size.remote" -> "memberlist.push.pull.remote";
      case "serf.coordinate.adjustment-ms" -> "coordinate.adjustment";
      case "serf.snapshot.appendLine" -> "snapshot.append";
      case "agent.ipc.command" -> "ipc.commands";
      case "agent.handler.failed" -> "handler.failures";
      case "agent.handler.timeout" -> "handler.timeouts";
      default -> engineName.replaceFirst("^(serf|agent)[.]", "").replaceAll("[-_]", ".");
    };
  }

  private void counter(String engineName, String help) {
    counter(engineName, null, help);
  }

  private void counter(String engineName, @Nullable String unit, String help) {
    var counter = Counter.builder(PREFIX + exportedName(engineName)).baseUnit(unit);
    meters.put(engineName, counter.description(help).register(registry)::increment);
  }

  private void labeledCounter(String engineName, String name, Tag label, String help) {
    var counter = Counter.builder(PREFIX + name).tags(List.of(label));
    meters.put(engineName, counter.description(help).register(registry)::increment);
  }

  /** The engine measures in milliseconds. A timer with buckets is exported as a histogram. */
  private void timer(String engineName, String help, Duration... buckets) {
    var builder = Timer.builder(PREFIX + exportedName(engineName)).description(help);
    Timer timer = builder.serviceLevelObjectives(buckets).register(registry);
    meters.put(engineName, millis -> timer.record((long) (millis * NANOS_PER_MILLI), NANOSECONDS));
  }

  private void summary(String engineName, String unit, String help) {
    var summary = DistributionSummary.builder(PREFIX + exportedName(engineName)).baseUnit(unit);
    meters.put(engineName, summary.description(help).register(registry)::record);
  }

  private void gauge(String engineName, String name, String help, String... labels) {
    var last = new AtomicLong();
    Gauge.builder(PREFIX + name, last::get).description(help).tags(labels).register(registry);
    meters.put(engineName, value -> last.set(Math.round(value)));
  }

  /** The engine's names of all exported metrics. */
  Set<String> names() {
    return meters.keySet();
  }

  @Override
  public void count(String name, long by) {
    sample(name, by);
  }

  @Override
  public void gauge(String name, double value) {
    sample(name, value);
  }

  @Override
  public void sample(String name, double value) {
    meters.getOrDefault(name, _ -> {}).accept(value);
  }
}
