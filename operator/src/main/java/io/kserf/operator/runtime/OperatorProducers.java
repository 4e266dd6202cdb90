package io.kserf.operator.runtime;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.javaoperatorsdk.operator.api.monitoring.AggregatedMetrics;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.kserf.operator.OperatorSettings;
import io.kserf.operator.agentclient.AgentEventSource;
import io.kserf.operator.agentclient.AgentTimeouts;
import io.kserf.operator.handler.HandlerRegistry;
import io.quarkiverse.operatorsdk.runtime.QuarkusConfigurationService;
import io.quarkiverse.operatorsdk.runtime.QuarkusControllerConfiguration;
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
  HandlerRegistry handlers(AgentEventSource agents, Clock clock) {
    return new HandlerRegistry(agents, clock);
  }

  @Produces
  @Singleton
  Clock clock() {
    return Clock.systemUTC();
  }

  /**
   * As the extension makes it, except for two things: reconcilers may request to be called for
   * deletions, which the extension ignores, and there is no shutdown hook, as {@link Startup} stops
   * the operator in order.
   */
  @Produces
  @ApplicationScoped
  Operator operator(
      QuarkusConfigurationService configuration,
      Instance<Reconciler<? extends HasMetadata>> reconcilers) {
    var operator = new Operator(configuration);
    reconcilers.forEach(reconciler -> register(reconciler, configuration, operator));
    return operator;
  }

  private static <P extends HasMetadata> void register(
      Reconciler<P> reconciler, QuarkusConfigurationService configuration, Operator operator) {
    var annotation = reconciler.getClass().getAnnotation(ControllerConfiguration.class);
    if (annotation.triggerReconcilerOnAllEvents()) {
      var controller = new OnAllEvents<>(configuration.getConfigurationFor(reconciler));
      controller.setParent(configuration);
      operator.register(reconciler, controller);
    } else {
      operator.register(reconciler);
    }
  }

  /** A controller whose reconciler is called for deleted objects, too. */
  private static final class OnAllEvents<P extends HasMetadata>
      extends QuarkusControllerConfiguration<P> {
    OnAllEvents(QuarkusControllerConfiguration<P> original) {
      super(
          original.getInformerConfig(),
          original.getName(),
          original.isGenerationAware(),
          original.getAssociatedReconcilerClassName(),
          original.getRetry(),
          original.getRateLimiter(),
          original.maxReconciliationInterval().orElseThrow(),
          original.getFinalizerName(),
          original.fieldManager(),
          original.getWorkflow(),
          original.getResourceTypeName(),
          original.getResourceClass());
    }

    @Override
    public boolean triggerReconcilerOnAllEvents() {
      return true;
    }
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
