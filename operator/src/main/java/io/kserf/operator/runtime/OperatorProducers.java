package io.kserf.operator.runtime;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.monitoring.AggregatedMetrics;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.healing.evidence.MonotonicClock;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.cluster.privileged.PrivilegedPods;
import io.kserf.operator.common.agents.AgentTimeouts;
import io.kserf.operator.common.leadership.LeaderElection;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.healing.fence.RecreatedFences;
import io.kserf.operator.healing.fence.SerfFenceReconciler;
import io.kserf.operator.healing.policy.PolicyLoop;
import io.kserf.operator.kubernetes.OperatorProperties;
import io.kserf.operator.kubernetes.OperatorSettings;
import io.kserf.operator.kubernetes.apiserver.ApiConnections;
import io.kserf.operator.kubernetes.apiserver.RequestTimeout;
import io.kserf.operator.kubernetes.watches.NodeWatch;
import io.quarkiverse.operatorsdk.runtime.QuarkusConfigurationService;
import io.quarkiverse.operatorsdk.runtime.QuarkusControllerConfiguration;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Wires the operator's parts for Quarkus. */
final class OperatorProducers {
  @Produces
  @Singleton
  OperatorSettings settings(
      OperatorProperties config,
      @ConfigProperty(name = "quarkus.application.version") String version) {
    return new OperatorSettings(
        config.agentImage(),
        version,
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
    return new NodeWatch(PolicyLoop.nodeStore());
  }

  @Produces
  @Singleton
  PrivilegedPods privilegedPods(Leadership leadership, Clock clock) {
    return new PrivilegedPods(leadership, clock);
  }

  @Produces
  @Singleton
  PolicyLoop healing(
      OperatorSettings settings,
      AgentEventSource agents,
      PrivilegedPods privilegedPods,
      NodeWatch nodes,
      Leadership leadership,
      Clock clock) {
    return new PolicyLoop(settings, agents, privilegedPods, nodes, leadership, clock);
  }

  @Produces
  @Singleton
  Clock clock() {
    return Clock.systemUTC();
  }

  /**
   * Creates the operator like the Quarkus extension does, but without a shutdown hook, because
   * {@link Startup} stops it in the right order.
   */
  @Produces
  @ApplicationScoped
  Operator operator(
      QuarkusConfigurationService configuration,
      Instance<Reconciler<? extends HasMetadata>> reconcilers) {
    var operator = new Operator(configuration);
    for (var reconciler : reconcilers) {
      if (reconciler instanceof SerfFenceReconciler fences) {
        operator.register(fences, withAllEvents(configuration, fences));
      } else {
        operator.register(reconciler);
      }
    }
    return operator;
  }

  /**
   * The extension ignores {@code triggerReconcilerOnAllEvents}, without which a deleted fence never
   * ends (findings/quarkus-operator-sdk-all-events.sh). It also rejects the result of the SDK's
   * configuration overrider, so this method copies the configuration.
   */
  private static QuarkusControllerConfiguration<SerfFence> withAllEvents(
      QuarkusConfigurationService service, SerfFenceReconciler reconciler) {
    var original = service.getConfigurationFor(reconciler);
    var copy =
        new QuarkusControllerConfiguration<>(
            original.getInformerConfig(),
            original.getName(),
            original.isGenerationAware(),
            original.getAssociatedReconcilerClassName(),
            original.getRetry(),
            original.getRateLimiter(),
            original.maxReconciliationInterval().orElse(null),
            original.getFinalizerName(),
            original.fieldManager(),
            original.getWorkflow(),
            original.getResourceTypeName(),
            SerfFence.class) {
          @Override
          public boolean triggerReconcilerOnAllEvents() {
            return true;
          }
        };
    copy.setParent(service);
    return copy;
  }

  /** Called by the extension for each reconciliation. */
  @Produces
  @Singleton
  Metrics metrics(OperatorMeters meters, RecreatedFences fences, Clock clock) {
    return new AggregatedMetrics(List.of(meters, new FailureLog(clock), fences.callback()));
  }

  @Produces
  @Singleton
  ApiConnections apiConnections(Vertx vertx, AgentEventSource agents) {
    var connections = new ApiConnections(vertx, ApiConnections.SILENCE);
    agents.onControlPlaneLoss(
        node -> connections.dropAll("control plane node %s is unreachable".formatted(node)));
    return connections;
  }

  /** Replaces the client of the Quarkus extension. */
  @Produces
  @Singleton
  KubernetesClient client(
      Config config, KubernetesSerialization serialization, ApiConnections connections) {
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withKubernetesSerialization(serialization)
        .withHttpClientFactory(connections)
        .build();
  }

  void close(@Disposes KubernetesClient client) {
    client.close();
  }

  @Produces
  @Singleton
  Leadership leadership(
      OperatorProperties config,
      KubernetesClient client,
      ApiConnections connections,
      AgentEventSource agents,
      Clock clock) {
    if (!config.leaderElection()) {
      return Leadership.SOLE;
    }
    var timing = new LeaderElection.Timing(config.leaseDuration());
    return new LeaderElection(
        new LeaderElection.Candidate(config.instance(), config.nodeName().orElse("")),
        timing,
        new LeaseStore(
            RequestTimeout.withTimeout(client, timing.exclusive()),
            config.namespace(),
            connections),
        agents::isMachineGone,
        new MonotonicClock(clock, System::nanoTime));
  }
}
