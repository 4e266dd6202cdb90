package io.kserf.operator.agents;

import java.util.List;

/**
 * What agents probe on each node.
 *
 * @param port a TCP port
 * @param addressTags the member tags that hold additional addresses of the node
 */
public record PortProbeTarget(int port, List<String> addressTags) {
  public PortProbeTarget {
    addressTags = List.copyOf(addressTags);
  }
}
