package io.kserf.operator.agents;

import java.util.List;

/**
 * What agents probe of each node.
 *
 * @param port TCP
 * @param addressTags tags of its member with further addresses of the node
 */
public record PortProbeTarget(int port, List<String> addressTags) {
  public PortProbeTarget {
    addressTags = List.copyOf(addressTags);
  }
}
