package io.kserf.operator.kubernetes;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves references to the ports of containers. */
public final class ContainerPorts {
  private ContainerPorts() {}

  /** Returns the port's number, or an empty value if no container has a TCP port of this name. */
  public static Optional<Integer> resolve(IntOrString wanted, Stream<Container> containers) {
    return Optional.ofNullable(wanted.getIntVal())
        .or(
            () ->
                containers
                    .flatMap(container -> container.getPorts().stream())
                    .filter(
                        port ->
                            wanted.getStrVal().equals(port.getName())
                                && "TCP".equals(port.getProtocol()))
                    .map(ContainerPort::getContainerPort)
                    .findFirst());
  }

  /** Returns the containers that keep running. Sidecars are init containers. */
  public static Stream<Container> longRunning(Pod pod) {
    return Stream.concat(
        pod.getSpec().getContainers().stream(),
        pod.getSpec().getInitContainers().stream()
            .filter(container -> "Always".equals(container.getRestartPolicy())));
  }
}
