package io.kserf.operator.service;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.Mappers;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import io.kserf.api.v1alpha1.service.SerfService;
import io.kserf.api.v1alpha1.service.SerfServiceStatus;
import io.kserf.operator.apiserver.ApiServerErrors;
import io.kserf.operator.conditions.ProblemException;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.StatusPatcher;
import io.kserf.operator.leadership.LeaderOnlyReconciler;
import io.kserf.operator.leadership.Leadership;
import io.kserf.operator.watches.EventSources;
import io.kserf.operator.watches.OwnedObjectWatches;
import io.kserf.operator.watches.SerfClusterLookup;
import io.kserf.operator.watches.TrimmedItemStore;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a Service's EndpointSlices in sync with the alive members that match. It reads the members
 * from the SerfMemberSlices, so that it can continue after a restart. If the SerfCluster is gone,
 * the endpoints are left as they are. If the SerfCluster does not allow the namespace, they are
 * removed.
 */
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 2_000, maxInterval = 15_000)
@ControllerConfiguration(name = "serfservice", fieldManager = ResourceNames.MANAGER)
public final class SerfServiceReconciler extends LeaderOnlyReconciler<SerfService> {
  private static final Duration RESYNC = Duration.ofSeconds(30);

  /** A problem may be fixed in an object that is not watched. */
  private static final Duration RETRY_WHEN_NOT_READY = Duration.ofSeconds(3);

  private final Clock clock;
  private final StatusPatcher<SerfService, SerfServiceStatus> statusPatcher;

  public SerfServiceReconciler(Leadership leadership, Clock clock) {
    super(leadership);
    this.clock = clock;
    statusPatcher = new StatusPatcher<>(SerfService::new, clock);
  }

  @Override
  protected UpdateControl<SerfService> reconcileAsLeader(
      SerfService service, Context<SerfService> context) {

    var serviceName =
        Optional.ofNullable(service.getSpec().serviceName()).orElse(ResourceNames.nameOf(service));
    var statusFactory =
        new ServiceStatusFactory(
            service, serviceName, Instant.now(clock).truncatedTo(ChronoUnit.SECONDS));
    var status = publish(service, serviceName, statusFactory, context);
    return statusPatcher.write(
        service,
        status,
        ServiceStatusFactory.hasProblem(status) ? RETRY_WHEN_NOT_READY : RESYNC,
        context);
  }

  private static SerfServiceStatus publish(
      SerfService service,
      String serviceName,
      ServiceStatusFactory statusFactory,
      Context<SerfService> context) {
    try {
      SerfClusterLookup.require(service, service.getSpec().clusterRef(), context.getClient());
      var selection = select(service, context);
      ServiceObject.createOrUpdate(service, serviceName, context.getClient());
      writeSlices(service, serviceName, selection, context);
      return statusFactory.published(selection);
    } catch (ProblemException e) {
      if (!e.problem().reason().equals(SerfClusterLookup.NOT_ALLOWED)) {
        return statusFactory.failed(e.problem());
      }
      context
          .getSecondaryResourcesAsStream(EndpointSlice.class)
          .forEach(slice -> context.getClient().resource(slice).delete());
      return statusFactory.withdrawn(e.problem());
    } catch (KubernetesClientException e) {
      return statusFactory.failed(ApiServerErrors.problemOrRethrow(e, "SerfService"));
    }
  }

  private static EndpointSelection select(SerfService service, Context<SerfService> context) {
    var cluster = service.getSpec().clusterRef().from(service);
    var members = SerfClusterLookup.members(cluster.namespace(), cluster.name(), context);
    try {
      return EndpointSelection.of(service.getSpec(), members, drainedNodes(cluster, context));
    } catch (IllegalArgumentException e) {
      throw ProblemException.permanent("SelectorMalformed", "spec.selector: " + e.getMessage());
    }
  }

  /** Nodes that a SerfHealingPolicy lists as drained. */
  private static Set<String> drainedNodes(
      NamespacedClusterRef clusterRef, Context<SerfService> context) {
    return EventSources.of(SerfHealingPolicy.class, context)
        .list(policy -> policy.getSpec().clusterRef().equals(clusterRef))
        .flatMap(policy -> drainedNodes(policy).stream())
        .collect(Collectors.toSet());
  }

  /** Writes only the slices that differ. */
  private static void writeSlices(
      SerfService service,
      String serviceName,
      EndpointSelection selection,
      Context<SerfService> context) {
    var existing = new TreeMap<String, EndpointSlice>();
    context
        .getSecondaryResourcesAsStream(EndpointSlice.class)
        .forEach(slice -> existing.put(slice.getMetadata().getName(), slice));
    var desired = new EndpointSlices(service, serviceName, selection).desired(existing.values());
    desired.values().stream()
        .filter(slice -> !isUpToDate(existing.get(ResourceNames.nameOf(slice)), slice))
        .forEach(slice -> OwnedObjectWatches.apply(EndpointSlice.class, slice, context));
    existing.keySet().removeAll(desired.keySet());
    existing.values().forEach(slice -> context.getClient().resource(slice).delete());
  }

  private static boolean isUpToDate(@Nullable EndpointSlice existing, EndpointSlice desired) {
    return existing != null
        && existing.getEndpoints().equals(desired.getEndpoints())
        && existing.getPorts().equals(desired.getPorts())
        && existing
            .getMetadata()
            .getLabels()
            .entrySet()
            .containsAll(desired.getMetadata().getLabels().entrySet());
  }

  @Override
  public List<EventSource<?, SerfService>> prepareEventSources(
      EventSourceContext<SerfService> context) {
    var sources = new ArrayList<EventSource<?, SerfService>>();
    // A change of a cluster's members triggers every SerfService that refers to the cluster.
    sources.addAll(
        OwnedObjectWatches.sources(
            SerfMemberSlice.class,
            TrimmedItemStore::withoutManagedFields,
            slice -> servicesOf(SerfClusterLookup.clusterOf(slice), context),
            context));
    sources.addAll(
        OwnedObjectWatches.sources(
            EndpointSlice.class,
            TrimmedItemStore::withoutManagedFields,
            Mappers.fromOwnerReferences(SerfService.class, false),
            context));
    sources.add(policies(context));
    return sources;
  }

  /** Watches the policies, because their status lists the drained nodes. */
  private static InformerEventSource<SerfHealingPolicy, SerfService> policies(
      EventSourceContext<SerfService> context) {
    return new InformerEventSource<>(
        InformerEventSourceConfiguration.from(SerfHealingPolicy.class, SerfService.class)
            .withName("policies")
            .withWatchAllNamespaces()
            .withSecondaryToPrimaryMapper(
                policy -> servicesOf(policy.getSpec().clusterRef(), context))
            .withOnUpdateFilter(
                (policy, previous) -> !drainedNodes(policy).equals(drainedNodes(previous)))
            .build(),
        context);
  }

  private static List<String> drainedNodes(SerfHealingPolicy policy) {
    return Optional.ofNullable(policy.getStatus())
        .map(SerfHealingPolicyStatus::drainedNodes)
        .orElse(List.of());
  }

  private static Set<ResourceID> servicesOf(
      NamespacedClusterRef cluster, EventSourceContext<SerfService> context) {
    return context
        .getPrimaryCache()
        .list(service -> service.getSpec().clusterRef().from(service).equals(cluster))
        .map(ResourceID::fromResource)
        .collect(Collectors.toSet());
  }
}
