package io.kserf.operator.runtime;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.javaoperatorsdk.operator.api.monitoring.AggregatedMetrics;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.kserf.operator.OperatorSettings;
import io.kserf.operator.agentclient.AgentEventSource;
import io.kserf.operator.agentclient.AgentTimeouts;
import io.kserf.operator.cluster.NodeWatch;
import io.kserf.operator.handler.HandlerRegistry;
import io.kserf.operator.healing.SerfHealingPolicyReconciler;
import io.kserf.operator.healing.Verdicts;
import io.quarkiverse.operatorsdk.runtime.QuarkusConfigurationService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Wires the operator's parts for Quarkus. */
final class OperatorProducers {
  @Produces
  @Singleton
  OperatorSettings settings(OperatorProperties config) {
    return new OperatorSettings(
        config.agentImage(),
        config.instance(),
        config.resync(),
        config.mountDelay(),
        config.keyPatience(),
        config.watchNamespaces().orElse(Set.of()),
        AgentTimeouts.DEFAULT);
  }

  @Produces
  @Singleton
  AgentEventSource agents(OperatorSettings settings) {
    return new AgentEventSource(settings.agentTimeouts());
  }

  @Produces
  @Singleton
  NodeWatch nodes() {
    return new NodeWatch(SerfHealingPolicyReconciler.nodeStore());
  }

  @Produces
  @Singleton
  HandlerRegistry handlers(AgentEventSource agents, Clock clock) {
    return new HandlerRegistry(agents, clock);
  }

  @Produces
  @Singleton
  Verdicts verdicts(Clock clock) {
    return new Verdicts(clock);
  }

  @Produces
  @Singleton
  Clock clock() {
    return Clock.systemUTC();
  }

  /**
   * As the extension makes it, but without a shutdown hook: {@link Startup} stops the operator in
   * order.
   */
  @Produces
  @ApplicationScoped
  Operator operator(
      QuarkusConfigurationService configuration,
      Instance<Reconciler<? extends HasMetadata>> reconcilers) {
    var operator = new Operator(configuration);
    reconcilers.forEach(operator::register);
    return operator;
  }

  /** Called by the extension for each reconciliation. */
  @Produces
  @Singleton
  Metrics metrics(OperatorMeters meters, Clock clock) {
    return new AggregatedMetrics(List.of(meters, new FailureLog(clock)));
  }

  /** Null by default: then the operator reconciles at once. */
  @Produces
  @Dependent
  @Nullable LeaderElectionConfiguration leaderElection(LeaderElection leaderElection) {
    return leaderElection.configuration().orElse(null);
  }
}
