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
import io.kserf.operator.messages.SerfEventReconciler;
import io.kserf.operator.messages.SerfQueryReconciler;
import io.kserf.operator.runtime.FailureLog;
import io.kserf.operator.runtime.SchedulerWorkaround;
import io.kserf.operator.service.SerfServiceReconciler;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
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

  private RunningOperator(Operator operator) {
    this.operator = operator;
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
    return start(clients, Set.of(namespace), keyPatience);
  }

  static RunningOperator ofAllNamespaces(Supplier<KubernetesClient> clients) {
    return start(clients, Constants.WATCH_ALL_NAMESPACE_SET, KEY_PATIENCE);
  }

  static RunningOperator ofNamespaces(Supplier<KubernetesClient> clients, String... namespaces) {
    return start(clients, Set.of(namespaces), KEY_PATIENCE);
  }

  private static RunningOperator start(
      Supplier<KubernetesClient> clients, Set<String> namespaces, Duration keyPatience) {
    var operator = operator(clients.get(), namespaces, keyPatience);
    try {
      operator.start();
      return new RunningOperator(operator);
    } catch (RuntimeException e) {
      stop(operator);
      throw e;
    }
  }

  private static Operator operator(
      KubernetesClient client, Set<String> namespaces, Duration keyPatience) {
    var operator =
        new Operator(
            configuration ->
                configuration
                    .withKubernetesClient(client)
                    .withCloseClientOnStop(true)
                    // As application.properties says.
                    .withStopOnInformerErrorDuringStartup(false)
                    .withMetrics(new FailureLog(Clock.systemUTC()))
                    .checkingCRDAndValidateLocalModel(false));
    var agents = new AgentEventSource(AGENT_TIMEOUTS);
    var nodes = new NodeWatch(SerfHealingPolicyReconciler.nodeStore());
    var handlers = new HandlerRegistry(agents, Clock.systemUTC());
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
            new SerfClusterReconciler(settings, agents, nodes, Clock.systemUTC()),
            new SerfHandlerReconciler(settings, handlers, Clock.systemUTC()),
            new SerfEventReconciler(agents, handlers, Clock.systemUTC()),
            new SerfQueryReconciler(agents, handlers, Clock.systemUTC()),
            new SerfServiceReconciler(Clock.systemUTC()))) {
      operator.register(reconciler, controller -> controller.settingNamespaces(namespaces));
    }
    var verdicts = new Verdicts(Clock.systemUTC());
    operator.register(new SerfHealingPolicyReconciler(settings, agents, nodes, verdicts));
    operator.register(new SerfHealingReconciler(settings, verdicts));
    SchedulerWorkaround.limitThreads(operator);
    return operator;
  }

  @Override
  public void close() {
    stop(operator);
  }

  private static void stop(Operator operator) {
    try {
      operator.stop();
    } catch (IllegalStateException e) {
      // A request was in flight when the client was closed. In production the process has ended by
      // then.
      if (!"Client is closed".equals(e.getMessage())) {
        throw e;
      }
    } finally {
      SchedulerWorkaround.shutdown(operator);
    }
  }
}
