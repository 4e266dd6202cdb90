package io.kserf.daemon.rpc;

import io.kserf.daemon.rpc.RpcServer.RpcTimeouts;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the connected clients, and limits what a hanging client can cost. A client must
 * authenticate within ten seconds, unauthenticated clients can only displace each other, and a
 * client that stops reading is disconnected after a minute.
 */
final class ConnectionRegistry {
  static final int MAX_CONNECTIONS = 512;
  static final int MAX_UNAUTHENTICATED = 64;

  private final RpcTimeouts timeouts;
  private final Log log;
  private boolean closed;
  private final Set<ServerConnection> connections = ConcurrentHashMap.newKeySet();

  ConnectionRegistry(RpcTimeouts timeouts, Log log) {
    this.timeouts = timeouts;
    this.log = log;
  }

  /**
   * Adds a connection, closing the oldest unauthenticated connection if necessary. Returns false if
   * there is no room.
   */
  synchronized boolean add(ServerConnection connection) {
    if (closed) {
      return false;
    }
    long unauthenticated = connections.stream().filter(c -> !c.isAuthenticated()).count();
    if (unauthenticated >= MAX_UNAUTHENTICATED || connections.size() >= MAX_CONNECTIONS) {
      disconnectOldestUnauthenticated();
    }
    if (connections.size() >= MAX_CONNECTIONS) {
      log.log(
          Level.WARN,
          () ->
              "agent.ipc: Refused a client: the limit of %d connections is reached"
                  .formatted(MAX_CONNECTIONS));
      return false;
    }
    connections.add(connection);
    return true;
  }

  private void disconnectOldestUnauthenticated() {
    connections.stream()
        .filter(c -> !c.isAuthenticated())
        .max(Comparator.comparing(ServerConnection::age))
        .ifPresent(this::disconnect);
  }

  private void disconnect(ServerConnection connection) {
    remove(connection);
    connection.close();
  }

  int size() {
    return connections.size();
  }

  void remove(ServerConnection connection) {
    connections.remove(connection);
  }

  /** Closes the connections that have exceeded a timeout. */
  void checkTimeouts() {
    for (ServerConnection connection : connections) {
      if (!connection.isAuthenticated() && connection.age().compareTo(timeouts.handshake()) > 0) {
        disconnect(connection);
      } else if (connection.isStuckFor(timeouts.write())) {
        log.log(Level.WARN, () -> "agent.ipc: Closed %s: it does not read".formatted(connection));
        disconnect(connection);
      }
    }
  }

  /** Closes all connections, and refuses new ones. */
  synchronized void close() {
    closed = true;
    connections.forEach(ServerConnection::close);
  }
}
