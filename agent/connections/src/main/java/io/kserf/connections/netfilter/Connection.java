package io.kserf.connections.netfilter;

import io.kserf.connections.sync.WatchedNode;
import io.kserf.swim.Address;

/**
 * A TCP connection that this node tracks: from the node itself, from one of its pods, or forwarded
 * through a NodePort.
 *
 * @param id the kernel's ID of the conntrack entry
 * @param server the server's real address, after any DNAT
 * @param client the address to which the server sends, after any SNAT
 * @param isTranslated whether the client connected to a Service rather than to the server's address
 * @param isConnecting whether the server has not answered the SYN yet
 * @param originalTuple the entry's key, as the kernel encodes it
 */
public record Connection(
    int id,
    Address server,
    Address client,
    boolean isTranslated,
    boolean isConnecting,
    byte[] originalTuple) {
  /**
   * Whether the server is a pod of this node. Direct connections to the node's own addresses are
   * excluded, because gossip, routing and storage have their own timeouts.
   */
  public boolean leadsTo(WatchedNode node) {
    return node.hasPod(server) || (isTranslated && node.hasHost(server));
  }
}
