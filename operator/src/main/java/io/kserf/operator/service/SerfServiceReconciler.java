package io.kserf.operator.service;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Ignore;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.Mappers;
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
import io.kserf.operator.kubernetes.tenants.TenantReconciler;
import io.kserf.operator.kubernetes.watches.EventSources;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.SerfClusterLookup;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a Service's EndpointSlices in sync with the alive members that match. It reads the members
 * from the SerfMemberSlices, so that it can continue after a restart. If the SerfCluster is gone,
 * the endpoints are left as they are. If the SerfCluster does not allow the namespace, they are
 * removed.
 */
@Ignore
public final class SerfServiceReconciler extends TenantReconciler<SerfService, SerfServiceStatus> {
  private static final Duration RESYNC = Duration.ofSeconds(30);

  /** A problem may be fixed in an object that is not watched. */
  private static final Duration RETRY_WHEN_NOT_READY = Duration.ofSeconds(3);

  private final InformerEventSource<SerfMemberSlice, SerfService> memberSlices;
  private final InformerEventSource<EndpointSlice, SerfService> endpointSlices;
  private final InformerEventSource<SerfHealingPolicy, SerfService> policies;

  public SerfServiceReconciler(Environment environment) {
    super(new Kind<>(SerfService.class, SerfService::new, TenantLimits.SERVICES), environment);
    memberSlices =
        watch(
            SerfMemberSlice.class,
            Fields.of("metadata.labels", "members"),
            source ->
                source
                    .withLabelSelector(ResourceNames.OWNED_SELECTOR)
                    .withSecondaryToPrimaryMapper(
                        slice -> servicesOf(SerfClusterLookup.clusterOf(slice))));
    // Kubernetes copies the other labels of a tenant's Service to its EndpointSlices.
    endpointSlices =
        watch(
            EndpointSlice.class,
            Fields.of("metadata.labels", "metadata.ownerReferences", "endpoints", "ports"),
            source ->
                source
                    .withLabelSelector(
                        EndpointSlices.MANAGED_BY_LABEL + "=" + EndpointSlices.MANAGED_BY)
                    .withSecondaryToPrimaryMapper(Mappers.fromOwnerReferences(SerfService.class)));
    policies =
        watch(
            SerfHealingPolicy.class,
            Fields.of("spec.clusterRef", "status.drainedNodes"),
            source ->
                source
                    .withWatchAllNamespaces()
                    .withGenericFilter(policy -> policy.getSpec() != null)
                    .withOnUpdateFilter((policy, old) -> !drainedBy(policy).equals(drainedBy(old)))
                    .withSecondaryToPrimaryMapper(
                        policy -> servicesOf(policy.getSpec().clusterRef())));
  }

  private <R extends HasMetadata> InformerEventSource<R, SerfService> watch(
      Class<R> type,
      Fields fields,
      Consumer<InformerEventSourceConfiguration.Builder<R>> settings) {
    var source =
        InformerEventSourceConfiguration.from(type, SerfService.class)
            .withName(HasMetadata.getPlural(type))
            .withInformerListLimit(EventSources.PAGE_SIZE)
            .withComparableResourceVersion(false)
            // Without this mapper, the SDK keeps an index from which deleted services never
            // disappear.
            .withPrimaryToSecondaryMapper(_ -> Set.of());
    settings.accept(source);
    return new InformerEventSource<>(
        source.build(),
        new EventSourceContext<>(
            null, null, fields.trimmingClient(type, client), SerfService.class));
  }

  @Override
  protected List<EventSource<?, SerfService>> eventSources() {
    return List.of(memberSlices, endpointSlices, policies);
  }

  private Set<ResourceID> servicesOf(NamespacedClusterRef cluster) {
    return list().stream()
        .filter(service -> service.getSpec().clusterRef().from(service).equals(cluster))
        .map(ResourceID::fromResource)
        .collect(Collectors.toSet());
  }

  private static List<String> drainedBy(SerfHealingPolicy policy) {
    return policy.getStatus() == null ? List.of() : policy.getStatus().drainedNodes();
  }

  @Override
  protected Duration advance(SerfService service) {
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
      clusters.require(service, service.getSpec().clusterRef());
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
        memberSlices
            .list()
            .filter(slice -> SerfClusterLookup.clusterOf(slice).equals(cluster))
            .flatMap(slice -> slice.getMembers().stream())
            .toList();
    var drained =
        policies
            .list()
            .filter(
                policy -> policy.getSpec() != null && policy.getSpec().clusterRef().equals(cluster))
            .flatMap(policy -> drainedBy(policy).stream())
            .collect(Collectors.toSet());
    try {
      return EndpointSelection.of(service.getSpec(), members, drained);
    } catch (IllegalArgumentException e) {
      throw ProblemException.permanent(
          "SelectorMalformed", "spec.memberSelector: " + e.getMessage());
    }
  }

  private Stream<EndpointSlice> slicesOf(SerfService service) {
    return endpointSlices.list().filter(slice -> slice.hasOwnerReferenceFor(service));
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
}
