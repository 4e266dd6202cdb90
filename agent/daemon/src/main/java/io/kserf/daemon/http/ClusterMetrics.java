package io.kserf.daemon.http;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.kserf.node.Serf;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.QueueDepths;
import io.kserf.serf.SerfMember;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Gauges of the agent and its cluster, read at each scrape. */
@Singleton
public class ClusterMetrics implements MeterBinder {
  /** The agent's state is cached this long, so that all gauges in one scrape are consistent. */
  private static final long MAX_AGE_NANOS = 500_000_000L;

  private static final Map<String, ToIntFunction<QueueDepths>> QUEUES =
      Map.of(
          "membership", QueueDepths::membership,
          "intent", QueueDepths::intents,
          "event", QueueDepths::events,
          "query", QueueDepths::queries);

  private final CurrentAgent currentAgent;
  private Reading cached = new Reading(Map.of(), new QueueDepths(0, 0, 0, 0), Double.NaN, 0);
  private long cachedAtNanos = System.nanoTime() - MAX_AGE_NANOS;

  private record Reading(
      Map<MemberStatus, Long> members, QueueDepths queues, double health, int rpcClients) {}

  ClusterMetrics(CurrentAgent currentAgent) {
    this.currentAgent = currentAgent;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    for (MemberStatus status : MemberStatus.values()) {
      if (status != MemberStatus.NONE) {
        Gauge.builder("serf.agent.members", () -> current().members.getOrDefault(status, 0L))
            .description("Known members, by status")
            .tag("status", status.text())
            .register(registry);
      }
    }
    QUEUES.forEach(
        (queue, depth) ->
            Gauge.builder("serf.agent.queue.depth", () -> depth.applyAsInt(current().queues))
                .description("Messages waiting to be gossiped, by queue")
                .tag("queue", queue)
                .register(registry));
    Gauge.builder("serf.agent.memberlist.health.score", () -> current().health)
        .description("Lifeguard's local health: 0 is healthy")
        .register(registry);
    Gauge.builder("serf.agent.ipc.connections", () -> current().rpcClients)
        .description("Connected RPC clients")
        .register(registry);
  }

  private synchronized Reading current() {
    if (System.nanoTime() - cachedAtNanos >= MAX_AGE_NANOS && currentAgent.running().isPresent()) {
      CurrentAgent.Running running = currentAgent.running().get();
      Serf serf = running.agent().serf();
      var members = serf.members().stream().collect(groupingBy(SerfMember::status, counting()));
      double health = Double.parseDouble(serf.stats().getOrDefault("health_score", "NaN"));
      cached = new Reading(members, serf.queueDepths(), health, running.rpc().connectionCount());
      cachedAtNanos = System.nanoTime();
    }
    return cached;
  }
}
