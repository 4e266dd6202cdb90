package io.kserf.connections.netfilter;

import io.kserf.connections.sync.WatchedNode;
import java.util.List;
import java.util.function.Predicate;

/** The packet filter of this node. All methods block, and are called by one thread. */
public interface DataPath {
  /**
   * Replaces all rules. No rule applies to a node's spared ports.
   *
   * @param avoided nodes whose pods get no new connections through a Service
   * @param rejected nodes for whose pods every packet is answered with a TCP reset
   */
  void setRules(List<WatchedNode> avoided, List<WatchedNode> rejected);

  /** Lists the connections that match a filter. */
  List<Connection> connections(Predicate<Connection> filter);

  /** Lists the matching connections through a Service whose SYN has had no answer. */
  List<Connection> unansweredConnections(Predicate<Connection> filter);

  /**
   * Forgets which pod a Service chose, so that the client's next SYN may go to another pod. Does
   * nothing if the connection is open by now.
   */
  void rebalance(Connection connection);

  /** Makes the client send a packet, which a rule then answers with a reset. */
  void provoke(Connection connection);
}
