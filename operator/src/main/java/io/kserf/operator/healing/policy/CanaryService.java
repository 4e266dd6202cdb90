package io.kserf.operator.healing.policy;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.connections.CanaryMain;
import io.kserf.operator.common.resources.ResourceNames;
import java.util.Optional;

/**
 * The Service that leads from each node to its own canary. It has the name of the canaries'
 * DaemonSet, which owns it, so garbage collection deletes both together. Its methods block.
 */
record CanaryService(KubernetesClient client, String namespace, String name) {
  /** Returns the Service's address with its port; empty if the Service does not exist. */
  Optional<String> read() {
    return Optional.ofNullable(client.services().inNamespace(namespace).withName(name).get())
        .map(CanaryService::addressOf);
  }

  /**
   * Creates the Service or replaces its port, unless the DaemonSet is gone. The port keeps its name
   * and its target, so no EndpointSlice changes.
   */
  Optional<String> apply(int port) {
    var owner = client.apps().daemonSets().inNamespace(namespace).withName(name).get();
    if (owner == null) {
      return Optional.empty();
    }
    var labels = owner.getSpec().getSelector().getMatchLabels();
    var service =
        new ServiceBuilder()
            .withNewMetadata()
            .withName(name)
            .withNamespace(namespace)
            .addToLabels(Canaries.NAME_LABEL, Canaries.NAME)
            .addToLabels(ResourceNames.MANAGED_BY_LABEL, ResourceNames.MANAGER)
            .withOwnerReferences(ResourceNames.ownerReferenceTo(owner))
            .endMetadata()
            .withNewSpec()
            .withSelector(labels)
            .withInternalTrafficPolicy("Local")
            // A canary that was marked not ready must not look like a fault of kube-proxy.
            .withPublishNotReadyAddresses(true)
            .addNewPort()
            .withName("tcp-echo")
            .withProtocol("TCP")
            .withPort(port)
            .withTargetPort(new IntOrString(CanaryMain.ECHO_PORT))
            .endPort()
            .endSpec()
            .build();
    // Server-side apply would keep a port that another manager owns, as after a restore.
    var resource = client.resource(service);
    var written =
        read().isEmpty()
            ? resource.create()
            : resource.patch(
                PatchContext.of(PatchType.JSON_MERGE),
                client.getKubernetesSerialization().asJson(service));
    return Optional.of(addressOf(written));
  }

  private static String addressOf(Service service) {
    var spec = service.getSpec();
    return Canaries.withPort(spec.getClusterIP(), spec.getPorts().getFirst().getPort());
  }
}
