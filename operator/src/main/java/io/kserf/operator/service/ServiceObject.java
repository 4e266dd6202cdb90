package io.kserf.operator.service;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.service.SerfService;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.ResourceNames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Creates the Service of a SerfService if it does not exist. A Service with another owner is never
 * changed.
 */
final class ServiceObject {
  /**
   * Requests both IP families if the cluster has them, because members with IPv6 addresses are
   * reachable only through an IPv6 Service address.
   */
  private static final String BOTH_FAMILIES = "PreferDualStack";

  private ServiceObject() {}

  /**
   * Creates the Service if there is none, and updates its ports if it was created here.
   *
   * @throws ProblemException if an existing Service cannot use the endpoints
   */
  static void createOrUpdate(SerfService owner, String name, KubernetesClient client) {
    var namespace = owner.getMetadata().getNamespace();
    Service existing = client.services().inNamespace(namespace).withName(name).get();
    if (existing != null && !existing.hasOwnerReferenceFor(owner)) {
      requireUsable(existing, owner);
      return;
    }
    var desired = desiredService(owner, name);
    if (existing == null
        || !portsOf(existing).equals(portsOf(desired))
        || !BOTH_FAMILIES.equals(existing.getSpec().getIpFamilyPolicy())) {
      client
          .resource(desired)
          .fieldManager(ResourceNames.MANAGER)
          .forceConflicts()
          .serverSideApply();
    }
  }

  /** Throws if a Service of another owner would have no endpoints. */
  private static void requireUsable(Service service, SerfService owner) {
    var name = ResourceNames.nameOf(service);
    if (!service.getSpec().getSelector().isEmpty()) {
      throw ProblemException.permanent(
          "ServiceHasSelector",
          "Service %s has a selector, so Kubernetes manages its endpoints: remove the selector, or set spec.serviceName to another Service"
              .formatted(name));
    }
    var servicePorts =
        service.getSpec().getPorts().stream()
            .map(port -> describe(port.getName(), port.getProtocol()))
            .toList();
    var specPorts =
        owner.getSpec().ports().stream()
            .map(port -> describe(port.name(), port.protocol().name()))
            .toList();
    if (!servicePorts.isEmpty() && Collections.disjoint(servicePorts, specPorts)) {
      throw ProblemException.permanent(
          "PortsDiffer",
          "Service %s has %s, but spec.ports has %s: use the same port names and protocols in both"
              .formatted(name, String.join(", ", servicePorts), String.join(", ", specPorts)));
    }
  }

  private static String describe(@Nullable String name, String protocol) {
    return (name == null || name.isEmpty() ? "a port without a name" : "port " + name)
        + " ("
        + protocol
        + ")";
  }

  private static Map<String, List<Object>> portsOf(Service service) {
    return service.getSpec().getPorts().stream()
        .collect(
            Collectors.toMap(
                ServicePort::getName, port -> List.of(port.getPort(), port.getProtocol())));
  }

  private static Service desiredService(SerfService owner, String name) {
    return new ServiceBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace(owner.getMetadata().getNamespace())
        .withLabels(
            Map.of(
                ResourceNames.MANAGED_BY_LABEL,
                ResourceNames.MANAGER,
                "app.kubernetes.io/part-of",
                "kserf"))
        .withOwnerReferences(ResourceNames.ownerReferenceTo(owner))
        .endMetadata()
        .withNewSpec()
        .withIpFamilyPolicy(BOTH_FAMILIES)
        .withPorts(
            owner.getSpec().ports().stream()
                .map(
                    port ->
                        new ServicePortBuilder()
                            .withName(port.name())
                            .withPort(port.port())
                            .withTargetPort(new IntOrString(port.port()))
                            .withProtocol(port.protocol().name())
                            .build())
                .toList())
        .endSpec()
        .build();
  }
}
