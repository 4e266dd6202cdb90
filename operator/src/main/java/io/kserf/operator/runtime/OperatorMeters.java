package io.kserf.operator.runtime;

import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.common.leadership.Leadership;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Singleton;

/** The operator's metrics, which docs/reference/metrics.md describes. */
@Singleton
@Typed(OperatorMeters.class)
final class OperatorMeters implements Metrics {
  private final MeterRegistry registry;

  OperatorMeters(MeterRegistry registry) {
    this.registry = registry;
  }

  void onStart(@Observes StartupEvent event, Leadership leadership, AgentEventSource agents) {
    Gauge.builder("serf_operator_leader", leadership, role -> role.leads() ? 1 : 0)
        .description("1 if this operator leads, else 0")
        .register(registry);
    Gauge.builder("serf_operator_clusters", agents, AgentEventSource::size)
        .description("SerfClusters that the operator manages")
        .register(registry);
    for (boolean answers : new boolean[] {true, false}) {
      Gauge.builder("serf_operator_agents", agents, source -> source.agents(answers))
          .description("Agents of all SerfClusters, by whether they answer the operator")
          .tag("state", answers ? "answering" : "silent")
          .register(registry);
    }
  }

  /**
   * Registers both timers together, because Prometheus sees no increase in a counter whose first
   * value is 1.
   */
  @Override
  public <T> T timeControllerExecution(ControllerExecution<T> execution) throws Exception {
    var done = reconciliations(execution.controllerName(), "done");
    var timer = reconciliations(execution.controllerName(), "failed");
    var sample = Timer.start(registry);
    try {
      var result = execution.execute();
      timer = done;
      return result;
    } finally {
      sample.stop(timer);
    }
  }

  private Timer reconciliations(String kind, String outcome) {
    return Timer.builder("serf_operator_reconcile")
        .description("Time of one reconciliation")
        .tags("kind", kind, "outcome", outcome)
        .register(registry);
  }
}
