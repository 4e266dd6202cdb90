package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.kserf.operator.kubernetes.ResourceNames;

/** The agents' Service and ServiceAccount. */
final class AgentServiceAndAccount {
  private AgentServiceAndAccount() {}

  /** Headless: its name resolves to the addresses of the ready agents. */
  static Service service(DesiredState desired) {
    var cluster = desired.cluster();
    var ports = cluster.getSpec().ports();
    return new ServiceBuilder()
        .withMetadata(ResourceNames.meta(cluster, ResourceNames.service(cluster)))
        .withNewSpec()
        .withClusterIP("None")
        .withSelector(ResourceNames.selector(cluster))
        .addNewPort()
        .withName("gossip")
        .withPort(ports.gossip())
        .withProtocol("TCP")
        .endPort()
        .addNewPort()
        .withName("gossip-udp")
        .withPort(ports.gossip())
        .withProtocol("UDP")
        .endPort()
        .addNewPort()
        .withName("rpc")
        .withPort(ports.rpc())
        .withProtocol("TCP")
        .endPort()
        .addNewPort()
        .withName("http")
        .withPort(ports.http())
        .withProtocol("TCP")
        .endPort()
        .endSpec()
        .build();
  }

  /** Has no rights, and pods get no token for it. */
  static ServiceAccount serviceAccount(DesiredState desired) {
    var cluster = desired.cluster();
    return new ServiceAccountBuilder()
        .withMetadata(ResourceNames.meta(cluster, ResourceNames.agents(cluster)))
        .withAutomountServiceAccountToken(false)
        .build();
  }
}
