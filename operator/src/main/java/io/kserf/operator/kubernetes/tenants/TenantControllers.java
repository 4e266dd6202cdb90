package io.kserf.operator.kubernetes.tenants;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.javaoperatorsdk.operator.api.config.Cloner;
import io.javaoperatorsdk.operator.api.config.ConfigurationService;
import io.javaoperatorsdk.operator.api.config.ResolvedControllerConfiguration;
import io.javaoperatorsdk.operator.api.config.informer.InformerConfiguration;
import io.javaoperatorsdk.operator.api.monitoring.AggregatedMetrics;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.health.InformerHealthIndicator;
import io.javaoperatorsdk.operator.health.InformerWrappingEventSourceHealthIndicator;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.rate.LinearRateLimiter;
import io.javaoperatorsdk.operator.processing.event.source.filter.OnAddFilter;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.RequestTimeout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The SDK's controllers for the {@link TenantReconciler}s. They share no threads with healing, and
 * list their objects in the background, so that a namespace with many objects delays no healing.
 * Annotations cannot configure them, because Quarkus gives all its controllers one thread pool.
 */
public final class TenantControllers {
  private static final Logger LOG = LoggerFactory.getLogger(TenantControllers.class);

  /** The client holds a whole page in memory, and one object can have 1.5 MB of metadata. */
  private static final long PAGE_SIZE = 10;

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration SYNC_CHECK_INTERVAL = Duration.ofMillis(100);

  private final ConfigurationService sdk;
  private final List<Controller<?>> controllers = new ArrayList<>();
  private final Map<Controller<?>, CompletableFuture<Void>> starts = new ConcurrentHashMap<>();
  private final ExecutorService starters = Executors.newVirtualThreadPerTaskExecutor();

  public TenantControllers(
      List<TenantReconciler<?, ?>> reconcilers,
      TenantReconciler.Environment environment,
      Metrics metrics) {
    sdk =
        ConfigurationService.newOverriddenConfigurationService(
            settings ->
                settings
                    .withKubernetesClient(environment.client())
                    .withExecutorService(Executors.newVirtualThreadPerTaskExecutor())
                    .withResourceCloner(new NoCopies())
                    .withMetrics(new AggregatedMetrics(List.of(metrics, new RecreatedObjects())))
                    .withStopOnInformerErrorDuringStartup(false)
                    .checkingCRDAndValidateLocalModel(false));
    var watched = environment.settings().namespaces();
    for (var reconciler : reconcilers) {
      controllers.add(
          controllerOf(
              reconciler, watched.isEmpty() ? Constants.WATCH_ALL_NAMESPACE_SET : watched));
    }
  }

  private <P extends CustomResource<?, S>, S extends HasConditions> Controller<P> controllerOf(
      TenantReconciler<P, S> reconciler, Set<String> namespaces) {
    var configuration =
        new ResolvedControllerConfiguration<>(
            HasMetadata.getSingular(reconciler.kind.type()),
            /* generationAware= */ true,
            reconciler.getClass().getName(),
            new GenericRetry().setMaxAttempts(-1).setInitialInterval(2_000).setMaxInterval(15_000),
            LinearRateLimiter.deactivatedRateLimiter(),
            /* maxReconciliationInterval= */ null,
            /* finalizer= */ null,
            Map.of(),
            ResourceNames.MANAGER,
            sdk,
            informerOf(reconciler, namespaces),
            /* triggerReconcilerOnAllEvents= */ true,
            /* workflowSpec= */ null);
    // To fill one page, the API server may have to skip very many finished messages.
    var patientClient =
        RequestTimeout.withTimeout(reconciler.trimmingClient, RequestTimeout.LONGEST);
    return new Controller<>(reconciler, configuration, patientClient);
  }

  private static <P extends CustomResource<?, S>, S extends HasConditions>
      InformerConfiguration<P> informerOf(
          TenantReconciler<P, S> reconciler, Set<String> namespaces) {
    OnAddFilter<P> isStoredInFull =
        object -> reconciler.find(ResourceID.fromResource(object)).isPresent();
    return new InformerConfiguration<>(
        reconciler.kind.type(),
        /* name= */ null,
        namespaces,
        /* followControllerNamespaceChanges= */ false,
        /* labelSelector= */ null,
        isStoredInFull,
        /* onUpdateFilter= */ null,
        /* onDeleteFilter= */ null,
        /* genericFilter= */ null,
        /* itemStore= */ null,
        PAGE_SIZE,
        reconciler.kind.selector(),
        /* comparableResourceVersions= */ false,
        /* ghostResourceCacheCheckInterval= */ Duration.ZERO) {
      /** Informers cannot share a store (findings/josdk-shared-item-store.sh). */
      @Override
      public ItemStore<P> getItemStore() {
        return reconciler.newStore();
      }
    };
  }

  /** Starts the watches, and does not wait for them. */
  public void start() {
    for (var controller : controllers) {
      starts.put(controller, CompletableFuture.runAsync(() -> start(controller), starters));
    }
  }

  /**
   * The SDK's start returns after two minutes, or when it is interrupted, even if a list is
   * incomplete.
   */
  private static void start(Controller<?> controller) {
    try {
      controller.start(false);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      while (!hasSynced(controller)) {
        Thread.sleep(SYNC_CHECK_INTERVAL);
      }
      reconcilerOf(controller)
          .onListed(
              controller
                  .getEventSourceManager()
                  .getControllerEventSource()
                  .informerHealthIndicators());
    } catch (InterruptedException _) {
      throw new CancellationException("the operator is stopping");
    } catch (RuntimeException e) {
      LOG.error("the controller {} cannot start", controller.getConfiguration().getName(), e);
      throw e;
    }
  }

  private static boolean hasSynced(Controller<?> controller) {
    for (InformerWrappingEventSourceHealthIndicator<?> source :
        controller.getControllerHealthInfo().informerEventSourceHealthIndicators().values()) {
      if (!source.informerHealthIndicators().values().stream()
          .allMatch(InformerHealthIndicator::hasSynced)) {
        return false;
      }
    }
    return true;
  }

  /** Reconciles the objects of each kind, as soon as they are listed. */
  public void lead() {
    for (var start : starts.entrySet()) {
      var controller = start.getKey();
      var _ =
          start
              .getValue()
              .thenRun(reconcilerOf(controller)::triggerAll)
              .thenRun(controller::startEventProcessing);
    }
  }

  private static TenantReconciler<?, ?> reconcilerOf(Controller<?> controller) {
    return (TenantReconciler<?, ?>) controller.getReconciler();
  }

  /** The controllers that are no longer listing their objects for the first time. */
  public List<Controller<?>> started() {
    return starts.entrySet().stream()
        .filter(start -> start.getValue().isDone())
        .<Controller<?>>map(Map.Entry::getKey)
        .toList();
  }

  /** Stops the watches, and returns whether all reconciliations have finished in time. */
  public boolean stop() {
    starters.shutdownNow();
    starters.close();
    controllers.forEach(Controller::stop);
    var executors = sdk.getExecutorServiceManager();
    executors.stop(STOP_TIMEOUT);
    controllers.forEach(controller -> reconcilerOf(controller).onStop());
    return executors.reconcileExecutorService().isTerminated();
  }

  /** The reconcilers do not modify their objects. */
  private static final class NoCopies implements Cloner {
    @Override
    public <R extends HasMetadata> R clone(R object) {
      return object;
    }
  }

  /**
   * The SDK never reconciles an object that is created while the deletion of its namesake is being
   * reconciled (findings/josdk-recreated-object.sh). This is the only callback after that.
   */
  private final class RecreatedObjects implements Metrics {
    @Override
    public void cleanupDone(ResourceID id, Map<String, Object> metadata) {
      for (var controller : controllers) {
        if (controller
            .getConfiguration()
            .getName()
            .equals(metadata.get(Constants.CONTROLLER_NAME))) {
          reconcilerOf(controller).trigger(id);
        }
      }
    }
  }
}
