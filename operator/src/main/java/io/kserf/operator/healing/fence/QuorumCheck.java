package io.kserf.operator.healing.fence;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.healing.permission.Quorum;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out whether etcd keeps its quorum without one control plane node. An API server is ready
 * only while its etcd member has a quorum, and Kubernetes lists the address of each API server in
 * the EndpointSlice {@code kubernetes}. A node whose API server is not listed counts as not ready.
 */
final class QuorumCheck {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private QuorumCheck() {}

  /**
   * Blocks for up to two seconds after it has read the EndpointSlice.
   *
   * @param nodes all Nodes
   */
  static Quorum without(String name, Collection<Node> nodes, KubernetesClient client) {
    var members = nodes.stream().filter(ClusterNode::isControlPlane).toList();
    var slice =
        UrgentRequests.send(
            client.resources(EndpointSlice.class).inNamespace("default").withName("kubernetes")
                ::get);
    if (slice == null || slice.getEndpoints() == null || slice.getPorts().isEmpty()) {
      return new Quorum(members.size(), 0, List.of());
    }
    var servers =
        slice.getEndpoints().stream()
            .flatMap(it -> it.getAddresses().stream())
            .collect(Collectors.toSet());
    // An address counts once, and never if the node that is to be fenced has it.
    members.stream()
        .filter(node -> ResourceNames.nameOf(node).equals(name))
        .flatMap(QuorumCheck::addressesOf)
        .forEach(servers::remove);
    var answers =
        members.stream()
            .flatMap(node -> addressesOf(node).filter(servers::contains).limit(1))
            .distinct()
            .map(address -> whyNotReady(address, slice.getPorts().getFirst().getPort(), client))
            .toList();
    var failures = answers.stream().flatMap(answer -> answer.join().stream()).toList();
    return new Quorum(members.size(), answers.size() - failures.size(), failures);
  }

  private static Stream<String> addressesOf(Node node) {
    return node.getStatus().getAddresses().stream().map(NodeAddress::getAddress);
  }

  private static CompletableFuture<Optional<String>> whyNotReady(
      String address, int port, KubernetesClient client) {
    var http = client.getHttpClient();
    var url =
        (address.contains(":") ? "https://[%s]:%d/readyz" : "https://%s:%d/readyz")
            .formatted(address, port);
    return http.sendAsync(
            http.newHttpRequestBuilder()
                .uri(url)
                .timeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .build(),
            String.class)
        .thenApply(
            response ->
                response.isSuccessful()
                    ? Optional.<String>empty()
                    : Optional.of(url + " answers " + response.code()))
        .exceptionally(e -> Optional.of(url + ": " + ApiServerErrors.of(e)))
        .completeOnTimeout(
            Optional.of(url + " does not answer"), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }
}
