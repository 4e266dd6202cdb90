package io.kserf.connections.sync;

import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import java.util.List;

/**
 * A node of the Kubernetes cluster. The operator derives it from the Node object, so nothing in it
 * comes from gossip.
 *
 * @param name the name of the node and of its member
 * @param probes TCP ports at each of the node's addresses. An answer from any of them is a sign of
 *     life. Empty if the node is {@link #spared}
 * @param pods the addresses of the node's pods; empty while they are not known
 */
public record WatchedNode(String name, List<Address> probes, List<Cidr> pods) {
  public WatchedNode {
    probes = List.copyOf(probes);
    pods = List.copyOf(pods);
  }

  /** Returns a node whose connections are never reset. Its member still counts as alive or lost. */
  public static WatchedNode spared(String name) {
    return new WatchedNode(name, List.of(), List.of());
  }

  public boolean isSpared() {
    return probes.isEmpty();
  }

  /** Returns the node's own addresses, which its pods on the host network use. */
  public List<Cidr> hosts() {
    return probes.stream().map(Address::ipText).distinct().map(Cidr::parse).toList();
  }

  /** Whether this is the address of a pod that is not on the host network. */
  public boolean hasPod(Address address) {
    return pods.stream().anyMatch(range -> range.contains(address));
  }

  /** Whether this is one of the node's own addresses, whatever its port. */
  public boolean hasHost(Address address) {
    return probes.stream().anyMatch(probe -> probe.host().equals(address.host()));
  }
}
