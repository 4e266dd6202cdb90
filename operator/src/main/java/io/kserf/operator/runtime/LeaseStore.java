package io.kserf.operator.runtime;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.operator.common.leadership.LeaderElection;
import io.kserf.operator.kubernetes.apiserver.ApiConnections;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads and writes the leader election Lease. Its requests also detect dead connections. */
final class LeaseStore implements LeaderElection.Store {
  private final KubernetesClient client;
  private final String namespace;
  private final ApiConnections connections;

  LeaseStore(KubernetesClient client, String namespace, ApiConnections connections) {
    this.client = client;
    this.namespace = namespace;
    this.connections = connections;
  }

  @Override
  public Optional<Lease> read() {
    var lease = client.leases().inNamespace(namespace).withName(LeaderElection.LEASE_NAME);
    return Optional.ofNullable(send(lease::get));
  }

  @Override
  public Lease write(Lease lease) {
    var resource = client.leases().inNamespace(namespace).resource(lease);
    return send(
        lease.getMetadata().getResourceVersion() == null ? resource::create : resource::update);
  }

  private <T> T send(Supplier<T> request) {
    try {
      return request.get();
    } catch (KubernetesClientException e) {
      if (ApiServerErrors.isTimeout(e)) {
        connections.onTimeout();
      }
      throw e;
    }
  }

  @Override
  public String describe(KubernetesClientException failure) {
    return ApiServerErrors.of(failure);
  }
}
