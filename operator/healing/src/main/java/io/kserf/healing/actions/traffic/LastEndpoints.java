package io.kserf.healing.actions.traffic;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the pods on lost nodes that no pod on another node can stand in for. Pure.
 *
 * <p>While such a pod stays in its Service, requests wait and succeed if the node is back in time.
 * Without the pod, kube-proxy refuses or drops them, so taking it out can only do harm. The rules
 * follow kube-proxy:
 *
 * <ul>
 *   <li>Hints for zones and nodes make no difference. If no ready endpoint has a hint for a client,
 *       any endpoint is used.
 *   <li>With {@code internalTrafficPolicy: Local}, the clients on a node have only that node's
 *       pods.
 *   <li>With {@code externalTrafficPolicy: Local}, clients in the cluster use all pods. Only
 *       requests that arrive at a node from outside need that node's pods, and a silent node
 *       receives none.
 *   <li>A terminating pod gets requests if no pod is ready, but it does not count, because it is
 *       about to exit.
 * </ul>
 */
public final class LastEndpoints {
  public static final String SERVICE_LABEL = "kubernetes.io/service-name";

  private static final String LOCAL = "Local";

  private LastEndpoints() {}

  /**
   * The requests of one Service that the same endpoints answer.
   *
   * @param port the name of the Service's port
   */
  private record Route(String addressType, @Nullable String port) {}

  /**
   * Returns the UIDs of these pods, whether or not they are ready now.
   *
   * @param services the Services of one namespace
   * @param slices the EndpointSlices of the same namespace
   * @param isBack whether requests from outside reach the node whose pods are judged
   */
  public static Set<String> of(
      List<Service> services, List<EndpointSlice> slices, Set<String> lostNodes, boolean isBack) {
    var slicesByService = slices.stream().collect(Collectors.groupingBy(LastEndpoints::serviceOf));
    return services.stream()
        .filter(service -> !ignoresReadiness(service))
        .flatMap(
            service ->
                of(
                    service,
                    slicesByService.getOrDefault(service.getMetadata().getName(), List.of()),
                    lostNodes,
                    isBack))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Stream<String> of(
      Service service, List<EndpointSlice> slices, Set<String> lost, boolean isBack) {
    record LostPod(String uid, List<Route> routes) {}
    var lostPods = new ArrayList<LostPod>();
    var served = new HashSet<Route>();
    for (var slice : slices) {
      var routes = routesOf(slice);
      for (var endpoint : endpointsOf(slice)) {
        if (endpoint.getNodeName() == null || !lost.contains(endpoint.getNodeName())) {
          served.addAll(isReady(endpoint) ? routes : List.of());
        } else if (podOf(endpoint) instanceof String uid) {
          lostPods.add(new LostPod(uid, routes));
        }
      }
    }
    return lostPods.stream()
        .filter(pod -> needsLocalPods(service, isBack) || !served.containsAll(pod.routes()))
        .map(LostPod::uid);
  }

  /** kube-proxy ignores a headless Service, and so its traffic policy. */
  private static boolean needsLocalPods(Service service, boolean isBack) {
    var spec = service.getSpec();
    return (LOCAL.equals(spec.getInternalTrafficPolicy()) && !"None".equals(spec.getClusterIP()))
        || (LOCAL.equals(spec.getExternalTrafficPolicy()) && isBack);
  }

  /** A headless Service may have no ports, and still gives its clients addresses. */
  private static List<Route> routesOf(EndpointSlice slice) {
    if (slice.getPorts() == null || slice.getPorts().isEmpty()) {
      return List.of(new Route(slice.getAddressType(), null));
    }
    return slice.getPorts().stream()
        .map(port -> new Route(slice.getAddressType(), port.getName()))
        .toList();
  }

  /** Whether the endpoints of the Service stay ready, whatever happens to their pods. */
  public static boolean ignoresReadiness(Service service) {
    return Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses());
  }

  public static String serviceOf(EndpointSlice slice) {
    var metadata = slice.getMetadata();
    return metadata.getLabels().getOrDefault(SERVICE_LABEL, metadata.getName());
  }

  public static List<Endpoint> endpointsOf(EndpointSlice slice) {
    return Objects.requireNonNullElse(slice.getEndpoints(), List.of());
  }

  /** Returns the UID of the endpoint's pod; null if it has none. */
  public static @Nullable String podOf(Endpoint endpoint) {
    return endpoint.getTargetRef() == null ? null : endpoint.getTargetRef().getUid();
  }

  public static boolean isReady(Endpoint endpoint) {
    return endpoint.getConditions() == null
        || !Boolean.FALSE.equals(endpoint.getConditions().getReady());
  }
}
