package io.kserf.operator.kubernetes;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.IntOrString;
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
}
