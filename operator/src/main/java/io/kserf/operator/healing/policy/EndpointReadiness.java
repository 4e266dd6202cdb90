package io.kserf.operator.healing.policy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.healing.actions.traffic.LastEndpoints;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Copies the readiness of pods to their EndpointSlices. Usually the controller-manager does that
 * within milliseconds. If the leading one ran on the lost node, the next one needs up to 20 s.
 *
 * <p>The pods must be written first: then the operator writes exactly what a controller-manager
 * would write, and it does not matter whether one leads. Otherwise the controller-manager undoes
 * the change.
 */
final class EndpointReadiness {

  private static final int CONCURRENT_REQUESTS = 16;
  private static final String OF_KUBERNETES =
      "endpointslice.kubernetes.io/managed-by=endpointslice-controller.k8s.io";

  private final KubernetesClient client;
  private final Consumer<String> onFailure;

  EndpointReadiness(KubernetesClient client, Consumer<String> onFailure) {
    this.onFailure = onFailure;
    this.client = client;
  }

  /**
   * Writes the endpoints of these pods, and blocks meanwhile. Failures are only logged, because the
   * controller-manager writes the same change later.
   */
  void set(List<Pod> pods, boolean ready) {
    var uids =
        pods.stream()
            .filter(pod -> !pod.isMarkedForDeletion())
            .map(pod -> pod.getMetadata().getUid())
            .collect(Collectors.toSet());
    pods.stream()
        .map(pod -> pod.getMetadata().getNamespace())
        .distinct()
        .gather(
            Gatherers.mapConcurrent(
                CONCURRENT_REQUESTS,
                namespace ->
                    orLog(
                        () ->
                            list(slices(namespace, client).withLabels(OF_KUBERNETES))
                                .orElse(List.of()))))
        .flatMap(Optional::stream)
        .flatMap(List::stream)
        .filter(slice -> !patch(slice, uids, ready).isEmpty())
        .gather(
            Gatherers.mapConcurrent(
                CONCURRENT_REQUESTS, slice -> orLog(() -> write(slice, uids, ready))))
        .forEach(_ -> {});
  }

  static StreamingClient<EndpointSlice> slices(String namespace, KubernetesClient client) {
    var fields =
        Fields.of(
            "metadata.labels." + LastEndpoints.SERVICE_LABEL,
            "addressType",
            "ports.name",
            "ports.protocol",
            "endpoints.addresses",
            "endpoints.conditions",
            "endpoints.nodeName",
            "endpoints.targetRef.uid");
    return StreamingClient.of(client, EndpointSlice.class, fields).inNamespace(namespace);
  }

  static StreamingClient<Service> services(String namespace, KubernetesClient client) {
    var fields =
        Fields.of(
            "spec.publishNotReadyAddresses",
            "spec.sessionAffinity",
            "spec.clusterIP",
            "spec.internalTrafficPolicy",
            "spec.externalTrafficPolicy");
    return StreamingClient.of(client, Service.class, fields).inNamespace(namespace);
  }

  /** Lists a namespace's objects; empty if they exceed {@link TenantLimits#ENDPOINTS}. */
  static <R extends HasMetadata> Optional<List<R>> list(StreamingClient<R> objects) {
    return UrgentRequests.send(
        () -> objects.fromCache().listUpTo(TenantLimits.ENDPOINTS, EndpointReadiness::sizeOf));
  }

  private static int sizeOf(HasMetadata object) {
    return object instanceof EndpointSlice slice
        ? 1
            + LastEndpoints.endpointsOf(slice).size()
            + (slice.getPorts() == null ? 0 : slice.getPorts().size())
        : 1;
  }

  /** Returns whether the slice was written. */
  private boolean write(EndpointSlice slice, Set<String> pods, boolean ready) {
    var metadata = slice.getMetadata();
    var service =
        UrgentRequests.send(
            () -> services(metadata.getNamespace(), client).get(LastEndpoints.serviceOf(slice)));
    if (service.isEmpty() || LastEndpoints.ignoresReadiness(service.get())) {
      return false;
    }
    var patch = patch(slice, pods, ready).toString();
    UrgentRequests.send(
        () ->
            slices(metadata.getNamespace(), client)
                .patch(metadata.getName(), PatchType.JSON, patch));
    return true;
  }

  /** A JSON patch that fails if the endpoints have moved; empty if nothing has to change. */
  private static ArrayNode patch(EndpointSlice slice, Set<String> pods, boolean ready) {
    var patch = JsonNodeFactory.instance.arrayNode();
    var endpoints = LastEndpoints.endpointsOf(slice);
    for (int i = 0; i < endpoints.size(); i++) {
      var endpoint = endpoints.get(i);
      var uid = LastEndpoints.podOf(endpoint);
      if (uid != null && pods.contains(uid) && LastEndpoints.isReady(endpoint) != ready) {
        var path = "/endpoints/" + i;
        patch.addObject().put("op", "test").put("path", path + "/targetRef/uid").put("value", uid);
        for (var condition : List.of("/conditions/ready", "/conditions/serving")) {
          patch.addObject().put("op", "add").put("path", path + condition).put("value", ready);
        }
      }
    }
    return patch;
  }

  private <T> Optional<T> orLog(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (KubernetesClientException e) {
      onFailure.accept("endpoints are left to the controller-manager: " + ApiServerErrors.of(e));
      return Optional.empty();
    }
  }
}
