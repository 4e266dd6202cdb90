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
 * @param state the connection's state according to conntrack
 * @param originalTuple the entry's key, as the kernel encodes it
 */
public record Connection(
    int id,
    Address server,
    Address client,
    boolean isTranslated,
    State state,
    byte[] originalTuple) {
  /** The states that are treated differently. */
  public enum State {
    /** The server has not answered the SYN yet. */
    CONNECTING,
    OPEN,
    /**
     * The connection was reset. Its entry remains for 10 s, and a new connection from the same port
     * would inherit its server.
     */
    CLOSED
  }

  public boolean isConnecting() {
    return state == State.CONNECTING;
  }

  public boolean isOpen() {
    return state == State.OPEN;
  }

  /**
   * Whether the server is a pod of this node. Direct connections to the node's own addresses are
   * excluded, because gossip, routing and storage have their own timeouts.
   */
  public boolean leadsTo(WatchedNode node) {
    return node.hasPod(server) || (isTranslated && node.hasHost(server));
  }

  /** Whether the connection leads to this node, and its server's port is not spared. */
  public boolean isAffectedByLossOf(WatchedNode node) {
    return leadsTo(node) && !node.sparedPorts().contains(server.port());
  }
}
