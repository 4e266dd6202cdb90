package io.kserf.operator.runtime;

import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ExecutorServiceManager;
import io.javaoperatorsdk.operator.health.InformerWrappingEventSourceHealthIndicator;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.cluster.privileged.PrivilegedPods;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.handler.SerfHandlerReconciler;
import io.kserf.operator.kubernetes.OperatorSettings;
import io.kserf.operator.kubernetes.tenants.TenantControllers;
import io.kserf.operator.kubernetes.tenants.TenantReconciler;
import io.kserf.operator.kubernetes.watches.NodeWatch;
import io.kserf.operator.kubernetes.watches.SerfClusterLookup;
import io.kserf.operator.messages.SerfEventReconciler;
import io.kserf.operator.messages.SerfQueryReconciler;
import io.kserf.operator.service.SerfServiceReconciler;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Consumer;

/**
 * Starts and stops the controllers. The SDK's own {@link Operator#start} cannot do this: with its
 * leader election, a standby reconciles nothing, and a leader cannot pause.
 *
 * <p>During a pause the controllers keep running, and each reconciler checks {@link
 * Leadership#leads} itself. If the SDK's event processor is stopped during a reconcile, it never
 * reconciles that object again.
 */
@Singleton
public final class Controllers {
  /**
   * These reconcilers also run on a standby, where they only connect to the agents and observe the
   * nodes, so that a new leader can heal immediately.
   */
  private static final Set<Class<?>> WARM = Set.of(SerfCluster.class, SerfHealingPolicy.class);

  private final Operator operator;
  private final List<Controller<?>> all;
  private final TenantControllers ofTenants;
  private final ExecutorServiceManager executors;

  /** The reconcilers of SerfClusters and of healing must be registered already. */
  public Controllers(
      Operator operator,
      OperatorSettings settings,
      AgentEventSource agents,
      NodeWatch nodes,
      PrivilegedPods privilegedPods,
      Leadership leadership,
      Clock clock) {
    this.operator = operator;
    all =
        operator.getRegisteredControllers().stream()
            .<Controller<?>>map(Controller.class::cast)
            .toList();
    executors = operator.getConfigurationService().getExecutorServiceManager();
    var metrics = operator.getConfigurationService().getMetrics();
    var client = operator.getKubernetesClient();
    var environment =
        new TenantReconciler.Environment(
            client,
            new SerfClusterLookup(this::cachedCluster, client),
            settings,
            leadership,
            clock);
    var handlers = new SerfHandlerReconciler(agents, nodes, privilegedPods, environment);
    ofTenants =
        new TenantControllers(
            List.of(
                handlers,
                new SerfEventReconciler(agents, handlers.registry(), environment),
                new SerfQueryReconciler(agents, handlers.registry(), environment),
                new SerfServiceReconciler(environment)),
            environment,
            metrics);
  }

  /**
   * Starts as a standby, and blocks until the watches have read all objects, except those of
   * tenants.
   */
  public void start() {
    // Without a core thread, the SDK's scheduler wakes up every 10 ms.
    if (executors.scheduledExecutorService() instanceof ScheduledThreadPoolExecutor scheduler) {
      scheduler.setCorePoolSize(1);
    }
    forEachInParallel(controller -> controller.start(false));
    all.stream().filter(Controllers::isWarm).forEach(Controller::startEventProcessing);
    ofTenants.start();
  }

  /** Reconciles everything that changed while this operator was not the leader. */
  public void lead() {
    for (var controller : all) {
      if (isWarm(controller)) {
        controller
            .getEventSourceManager()
            .getControllerEventSource()
            .keys()
            .forEach(id -> controller.getEventProcessor().handleEvent(new Event(id)));
      } else {
        controller.startEventProcessing();
      }
    }
    ofTenants.lead();
  }

  /**
   * Stops the watches, and waits briefly for running reconciliations.
   *
   * @return whether all reconciliations have finished
   */
  public boolean stop() {
    boolean haveTenantsFinished = ofTenants.stop();
    try {
      forEachInParallel(Controller::stop);
    } finally {
      operator.stop();
      executors.scheduledExecutorService().shutdownNow();
    }
    return haveTenantsFinished && executors.reconcileExecutorService().isTerminated();
  }

  /** The watches that are not connected, or have not read all objects. */
  SortedSet<String> brokenWatches() {
    var broken = new TreeSet<String>();
    var started = new ArrayList<>(all);
    started.addAll(ofTenants.started());
    for (var controller : started) {
      var prefix = controller.getConfiguration().getName() + "/";
      var health = controller.getControllerHealthInfo();
      health.unhealthyEventSources().keySet().forEach(name -> broken.add(prefix + name));
      health
          .informerEventSourceHealthIndicators()
          .forEach(
              (name, source) -> {
                if (!isWatching(source)) {
                  broken.add(prefix + name);
                }
              });
    }

    return broken;
  }

  /** The SDK's own status stays healthy while a watch cannot reconnect. */
  private static boolean isWatching(InformerWrappingEventSourceHealthIndicator<?> source) {
    return source.informerHealthIndicators().values().stream()
        .allMatch(informer -> informer.hasSynced() && informer.isWatching());
  }

  private Optional<SerfCluster> cachedCluster(NamespacedClusterRef ref) {
    var clusters =
        all.stream()
            .filter(
                controller -> controller.getConfiguration().getResourceClass() == SerfCluster.class)
            .findAny()
            .orElseThrow();
    return clusters
        .getEventSourceManager()
        .getControllerEventSource()
        .get(new ResourceID(ref.name(), ref.namespace()))
        .map(SerfCluster.class::cast);
  }

  private static boolean isWarm(Controller<?> controller) {
    return WARM.contains(controller.getConfiguration().getResourceClass());
  }

  private void forEachInParallel(Consumer<Controller<?>> action) {
    executors.boundedExecuteAndWaitForAllToComplete(
        all.stream(),
        controller -> {
          action.accept(controller);
          return null;
        },
        controller -> "controller-" + controller.getConfiguration().getName());
  }
}
