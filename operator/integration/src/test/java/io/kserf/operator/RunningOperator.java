package io.kserf.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.kserf.operator.agentclient.AgentEventSource;
import io.kserf.operator.agentclient.AgentTimeouts;
import io.kserf.operator.cluster.NodeWatch;
import io.kserf.operator.cluster.SerfClusterReconciler;
import io.kserf.operator.handler.HandlerRegistry;
import io.kserf.operator.handler.SerfHandlerReconciler;
import io.kserf.operator.healing.SerfHealingPolicyReconciler;
import io.kserf.operator.healing.SerfHealingReconciler;
import io.kserf.operator.healing.Verdicts;
import io.kserf.operator.leadership.Leadership;
import io.kserf.operator.messages.SerfEventReconciler;
import io.kserf.operator.messages.SerfQueryReconciler;
import io.kserf.operator.runtime.Controllers;
import io.kserf.operator.runtime.FailureLog;
import io.kserf.operator.service.SerfServiceReconciler;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** The operator in the test's own process, without Quarkus. */
final class RunningOperator implements AutoCloseable {
  /** Short, as no kubelet has to update mounted files. */
  private static final Duration MOUNT_DELAY = Duration.ofSeconds(1);

  private static final Duration KEY_PATIENCE = Duration.ofMinutes(10);

  /**
   * The usual ones, but longer for what needs the processor. On a busy machine handshakes would
   * time out, and their repetitions would keep it busy.
   */
  private static final AgentTimeouts AGENT_TIMEOUTS =
      new AgentTimeouts(
          Duration.ofSeconds(8),
          Duration.ofSeconds(8),
          AgentTimeouts.DEFAULT.verifyAlive(),
          AgentTimeouts.DEFAULT.slowCall(),
          AgentTimeouts.DEFAULT.refresh(),
          AgentTimeouts.DEFAULT.debounce(),
          AgentTimeouts.DEFAULT.backoffMin(),
          AgentTimeouts.DEFAULT.backoffMax());

  private final Operator operator;
  private final Controllers controllers;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  private RunningOperator(Operator operator) {
    this.operator = operator;
    controllers = new Controllers(operator);
  }

  /**
   * @param clients makes its client, which is closed with the operator
   * @param namespace the only one that it watches
   */
  static RunningOperator start(Supplier<KubernetesClient> clients, String namespace) {
    return start(clients, namespace, KEY_PATIENCE);
  }

  /** As above, with another {@link OperatorSettings#keyPatience}. */
  static RunningOperator start(
      Supplier<KubernetesClient> clients, String namespace, Duration keyPatience) {
    return start(clients, Set.of(namespace), keyPatience, Leadership.SOLE);
  }

  /** Starts an operator in the given role. Call {@link #lead} when it becomes the leader. */
  static RunningOperator start(
      Supplier<KubernetesClient> clients, String namespace, Leadership leadership) {
    return start(clients, Set.of(namespace), KEY_PATIENCE, leadership);
  }

  static RunningOperator ofAllNamespaces(Supplier<KubernetesClient> clients) {
    return start(clients, Constants.WATCH_ALL_NAMESPACE_SET, KEY_PATIENCE, Leadership.SOLE);
  }

  static RunningOperator ofNamespaces(Supplier<KubernetesClient> clients, String... namespaces) {
    return start(clients, Set.of(namespaces), KEY_PATIENCE, Leadership.SOLE);
  }

  private static RunningOperator start(
      Supplier<KubernetesClient> clients,
      Set<String> namespaces,
      Duration keyPatience,
      Leadership leadership) {
    var running = new RunningOperator(operator(clients.get(), namespaces, keyPatience, leadership));
    try {
      running.controllers.start();
      if (leadership.leads()) {
        running.lead();
      }
      return running;
    } catch (RuntimeException e) {
      running.close();
      throw e;
    }
  }

  private static Operator operator(
      KubernetesClient client,
      Set<String> namespaces,
      Duration keyPatience,
      Leadership leadership) {
    var operator =
        new Operator(
            configuration ->
                configuration
                    .withKubernetesClient(client)

                    // As application.properties says.
                    .withStopOnInformerErrorDuringStartup(false)
                    .withMetrics(new FailureLog(Clock.systemUTC()))
                    .checkingCRDAndValidateLocalModel(false));
    var agents = new AgentEventSource(AGENT_TIMEOUTS);
    var nodes = new NodeWatch(SerfHealingPolicyReconciler.nodeStore());
    var handlers = new HandlerRegistry(agents, leadership, Clock.systemUTC());
    var settings =
        new OperatorSettings(
            "image",
            "test",
            Duration.ofSeconds(15),
            MOUNT_DELAY,
            keyPatience,
            namespaces.equals(Constants.WATCH_ALL_NAMESPACE_SET) ? Set.of() : namespaces,
            AGENT_TIMEOUTS);
    for (var reconciler :
        List.of(
            new SerfClusterReconciler(settings, agents, nodes, leadership, Clock.systemUTC()),
            new SerfHandlerReconciler(settings, handlers, leadership, Clock.systemUTC()),
            new SerfEventReconciler(agents, handlers, leadership, Clock.systemUTC()),
            new SerfQueryReconciler(agents, handlers, leadership, Clock.systemUTC()),
            new SerfServiceReconciler(leadership, Clock.systemUTC()))) {
      operator.register(reconciler, controller -> controller.settingNamespaces(namespaces));
    }
    var verdicts = new Verdicts(Clock.systemUTC());
    operator.register(
        new SerfHealingPolicyReconciler(settings, agents, nodes, verdicts, leadership));
    operator.register(new SerfHealingReconciler(settings, verdicts, leadership));

    return operator;
  }

  void lead() {
    controllers.lead();
  }

  @Override
  public void close() {
    if (isClosed.getAndSet(true)) {
      return;
    }
    try (var _ = operator.getKubernetesClient()) {
      controllers.stop();
    }
  }
}
