package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.kserf.operator.common.resources.ResourceNames;

/** Builds the Service and the ServiceAccount of the agents. */
final class AgentServiceAndAccount {
  private AgentServiceAndAccount() {}

  /** A headless Service whose name resolves to the addresses of the ready agents. */
  static Service service(DesiredState desired) {
    var cluster = desired.cluster();
    var ports = cluster.getSpec().ports();
    return new ServiceBuilder()
        .withMetadata(ResourceNames.meta(cluster, ResourceNames.service(cluster)))
        .withNewSpec()
        .withClusterIP("None")
        .withSelector(ResourceNames.selector(cluster))
        .withPorts(
            port("gossip", ports.gossip(), "TCP"),
            port("gossip-udp", ports.gossip(), "UDP"),
            port("rpc", ports.rpc(), "TCP"),
            port("http", ports.http(), "TCP"))
        .endSpec()
        .build();
  }

  /** A ServiceAccount without permissions. Its token is not mounted in pods. */
  static ServiceAccount serviceAccount(DesiredState desired) {
    var cluster = desired.cluster();
    return new ServiceAccountBuilder()
        .withMetadata(ResourceNames.meta(cluster, ResourceNames.agents(cluster)))
        .withAutomountServiceAccountToken(false)
        .build();
  }

  private static ServicePort port(String name, int number, String protocol) {
    return new ServicePortBuilder().withName(name).withPort(number).withProtocol(protocol).build();
  }
}
