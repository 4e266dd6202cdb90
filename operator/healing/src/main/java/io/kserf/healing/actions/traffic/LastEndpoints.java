package io.kserf.healing.actions.traffic;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointHints;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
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
 * Without the pod, kube-proxy refuses or drops them, so taking it out can only do harm.
 */
public final class LastEndpoints {
  public static final String SERVICE_LABEL = "kubernetes.io/service-name";

  private static final String LOCAL = "Local";

  private LastEndpoints() {}

  /**
   * The requests of one Service that the same endpoints answer.
   *
   * @param port the name of the Service's port
   * @param zone the zone of the clients; null for clients in any zone
   * @param node the node of the clients; null for clients on any node
   */
  private record Route(
      String addressType, @Nullable String port, @Nullable String zone, @Nullable String node) {}

  /**
   * Returns the UIDs of these pods, whether or not they are ready now.
   *
   * @param services the Services of one namespace
   * @param slices the EndpointSlices of the same namespace
   */
  public static Set<String> of(
      List<Service> services, List<EndpointSlice> slices, Set<String> lostNodes) {
    var slicesByService = slices.stream().collect(Collectors.groupingBy(LastEndpoints::serviceOf));
    return services.stream()
        .filter(service -> !ignoresReadiness(service))
        .flatMap(
            service ->
                of(
                    service,
                    slicesByService.getOrDefault(service.getMetadata().getName(), List.of()),
                    lostNodes))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Stream<String> of(Service service, List<EndpointSlice> slices, Set<String> lost) {
    var hints =
        slices.stream()
            .flatMap(slice -> endpointsOf(slice).stream())
            .flatMap(endpoint -> Stream.ofNullable(endpoint.getHints()))
            .toList();
    boolean isByZone = hints.stream().anyMatch(hint -> !hint.getForZones().isEmpty());
    boolean isByNode =
        LOCAL.equals(service.getSpec().getInternalTrafficPolicy())
            || LOCAL.equals(service.getSpec().getExternalTrafficPolicy())
            || hints.stream().anyMatch(hint -> !hint.getForNodes().isEmpty());
    record LostPod(String uid, List<Route> routes) {}
    var lostPods = new ArrayList<LostPod>();
    var served = new HashSet<Route>();
    for (var slice : slices) {
      for (var endpoint : endpointsOf(slice)) {
        var routes = routes(slice, endpoint, isByZone, isByNode);
        if (endpoint.getNodeName() == null || !lost.contains(endpoint.getNodeName())) {
          served.addAll(isReady(endpoint) ? routes : List.of());
        } else if (podOf(endpoint) instanceof String uid) {
          lostPods.add(new LostPod(uid, routes));
        }
      }
    }
    return lostPods.stream().filter(pod -> !served.containsAll(pod.routes())).map(LostPod::uid);
  }

  private static List<Route> routes(
      EndpointSlice slice, Endpoint endpoint, boolean isByZone, boolean isByNode) {
    var ports = Objects.requireNonNullElse(slice.getPorts(), List.<EndpointPort>of());
    var routes = new ArrayList<Route>();
    // A headless Service may have no ports, and still gives its clients addresses.
    for (var port : ports.isEmpty() ? List.of(new EndpointPort()) : ports) {
      var type = slice.getAddressType();
      routes.add(new Route(type, port.getName(), null, null));
      if (isByZone) {
        zonesOf(endpoint).forEach(zone -> routes.add(new Route(type, port.getName(), zone, null)));
      }
      if (isByNode) {
        routes.add(new Route(type, port.getName(), null, endpoint.getNodeName()));
      }
    }
    return routes;
  }

  /** Kubernetes removes the hints of an endpoint that is not ready, so its own zone is used. */
  private static Stream<String> zonesOf(Endpoint endpoint) {
    return endpoint.getHints() instanceof EndpointHints hints && !hints.getForZones().isEmpty()
        ? hints.getForZones().stream().map(zone -> zone.getName())
        : Stream.ofNullable(endpoint.getZone());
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
