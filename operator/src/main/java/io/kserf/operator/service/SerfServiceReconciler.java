package io.kserf.operator.service;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import io.kserf.api.v1alpha1.service.SerfService;
import io.kserf.api.v1alpha1.service.SerfServiceSpec;
import io.kserf.api.v1alpha1.service.SerfServiceStatus;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.tenants.TenantController;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.SerfClusterLookup;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import io.kserf.operator.kubernetes.watches.WatchCache;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a Service's EndpointSlices in sync with the alive members that match. It reads the members
 * from the SerfMemberSlices, so that it can continue after a restart. If the SerfCluster is gone,
 * the endpoints are left as they are. If the SerfCluster does not allow the namespace, they are
 * removed.
 */
public final class SerfServiceReconciler extends TenantController<SerfService, SerfServiceStatus> {
  private static final Duration RESYNC = Duration.ofSeconds(30);

  /** A problem may be fixed in an object that is not watched. */
  private static final Duration RETRY_WHEN_NOT_READY = Duration.ofSeconds(3);

  private final WatchCache<SerfMemberSlice, SerfMemberSlice> memberSlices;
  private final WatchCache<EndpointSlice, EndpointSlice> endpointSlices;
  private final WatchCache<SerfHealingPolicy, DrainedNodes> policies;

  /** The nodes that a SerfHealingPolicy lists as drained. */
  private record DrainedNodes(NamespacedClusterRef cluster, List<String> names) {
    static Optional<DrainedNodes> of(SerfHealingPolicy policy) {
      return Optional.ofNullable(policy.getStatus())
          .filter(_ -> policy.getSpec() != null)
          .map(status -> new DrainedNodes(policy.getSpec().clusterRef(), status.drainedNodes()));
    }
  }

  public SerfServiceReconciler(Environment environment) {
    super(SerfService.class, TenantLimits.SERVICES, Fields.of("spec", "status"), environment);
    var namespaces = environment.settings().namespaces();
    memberSlices =
        new WatchCache<>(
            StreamingClient.of(
                    client, SerfMemberSlice.class, Fields.of("metadata.labels", "members"))
                .withLabels(ResourceNames.OWNED_SELECTOR)
                .inNamespaces(namespaces),
            Optional::of,
            slice -> triggerServicesOf(SerfClusterLookup.clusterOf(slice)));
    // Kubernetes copies the other labels of a tenant's Service to its EndpointSlices.
    endpointSlices =
        new WatchCache<>(
            StreamingClient.of(
                    client,
                    EndpointSlice.class,
                    Fields.of("metadata.labels", "metadata.ownerReferences", "endpoints", "ports"))
                .withLabels(EndpointSlices.MANAGED_BY_LABEL + "=" + EndpointSlices.MANAGED_BY)
                .inNamespaces(namespaces),
            Optional::of,
            slice -> triggerAll(slice::hasOwnerReferenceFor));
    policies =
        new WatchCache<>(
            List.of(
                StreamingClient.of(
                    client,
                    SerfHealingPolicy.class,
                    Fields.of("spec.clusterRef", "status.drainedNodes"))),
            DrainedNodes::of,
            drained -> triggerServicesOf(drained.cluster()));
  }

  private void triggerServicesOf(NamespacedClusterRef cluster) {
    triggerAll(service -> service.getSpec().clusterRef().from(service).equals(cluster));
  }

  @Override
  protected Duration reconcile(SerfService service) {
    var status = publish(service);
    writeStatus(service, status);
    return ServiceStatusFactory.hasProblem(status) ? RETRY_WHEN_NOT_READY : RESYNC;
  }

  @Override
  protected SerfServiceStatus statusOverLimit(SerfService service, Problem problem) {
    return statusFactory(service).failed(problem);
  }

  private ServiceStatusFactory statusFactory(SerfService service) {
    return new ServiceStatusFactory(
        service, serviceNameOf(service), clock.instant().truncatedTo(ChronoUnit.SECONDS));
  }

  private static String serviceNameOf(SerfService service) {
    return Optional.ofNullable(service.getSpec())
        .map(SerfServiceSpec::serviceName)
        .orElse(ResourceNames.nameOf(service));
  }

  private SerfServiceStatus publish(SerfService service) {
    var statusFactory = statusFactory(service);
    try {
      SerfClusterLookup.require(service, service.getSpec().clusterRef(), client);
      var selection = select(service);
      ServiceObject.createOrUpdate(service, serviceNameOf(service), client);
      writeSlices(service, selection);
      return statusFactory.published(selection);
    } catch (ProblemException e) {
      if (!e.problem().reason().equals(SerfClusterLookup.NOT_ALLOWED)) {
        return statusFactory.failed(e.problem());
      }
      slicesOf(service).forEach(slice -> client.resource(slice).delete());
      return statusFactory.withdrawn(e.problem());
    } catch (KubernetesClientException e) {
      return statusFactory.failed(ApiServerErrors.problemOrRethrow(e, "SerfService"));
    }
  }

  private EndpointSelection select(SerfService service) {
    var cluster = service.getSpec().clusterRef().from(service);
    var members =
        memberSlices.snapshot().values().stream()
            .filter(slice -> SerfClusterLookup.clusterOf(slice).equals(cluster))
            .flatMap(slice -> slice.getMembers().stream())
            .toList();
    var drained =
        policies.snapshot().values().stream()
            .filter(nodes -> nodes.cluster().equals(cluster))
            .flatMap(nodes -> nodes.names().stream())
            .collect(Collectors.toSet());
    try {
      return EndpointSelection.of(service.getSpec(), members, drained);
    } catch (IllegalArgumentException e) {
      throw ProblemException.permanent(
          "SelectorMalformed", "spec.memberSelector: " + e.getMessage());
    }
  }

  private Stream<EndpointSlice> slicesOf(SerfService service) {
    return endpointSlices.snapshot().values().stream()
        .filter(slice -> slice.hasOwnerReferenceFor(service));
  }

  /** Writes only the slices that differ. */
  private void writeSlices(SerfService service, EndpointSelection selection) {
    var existing = new TreeMap<String, EndpointSlice>();
    slicesOf(service).forEach(slice -> existing.put(ResourceNames.nameOf(slice), slice));
    var desired =
        new EndpointSlices(service, serviceNameOf(service), selection).desired(existing.values());
    desired.values().stream()
        .filter(slice -> !isUpToDate(existing.get(ResourceNames.nameOf(slice)), slice))
        .forEach(
            slice ->
                client
                    .resource(slice)
                    .fieldManager(ResourceNames.MANAGER)
                    .forceConflicts()
                    .serverSideApply());
    existing.keySet().removeAll(desired.keySet());
    existing.values().forEach(slice -> client.resource(slice).delete());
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

  private Stream<WatchCache<?, ?>> caches() {
    return Stream.of(memberSlices, endpointSlices, policies);
  }

  @Override
  public void start() {
    caches().forEach(WatchCache::start);
    super.start();
  }

  @Override
  public boolean stop() {
    caches().forEach(WatchCache::close);
    return super.stop();
  }

  @Override
  public Stream<String> brokenWatches() {
    return Stream.concat(super.brokenWatches(), caches().flatMap(WatchCache::brokenWatches));
  }
}
