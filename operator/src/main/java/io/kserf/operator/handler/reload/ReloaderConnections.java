package io.kserf.operator.handler.reload;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.rpc.tls.TlsClient;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/**
 * The connections to the reloaders of the nodes that have selected pods. All SerfHandlers of a
 * SerfCluster share them. Thread-safe.
 */
public final class ReloaderConnections {
  private final InstantSource clock;
  private final Map<Endpoint, ReloaderConnection> connections = new HashMap<>();

  /**
   * @param address the IP address and port of a reloader
   */
  record Endpoint(String clusterUid, String address) {}

  public ReloaderConnections(InstantSource clock) {
    this.clock = clock;
  }

  /** Sets a SerfHandler's targets on one node. */
  synchronized ReloaderConnection subscribe(
      Endpoint endpoint,
      TlsClient tls,
      ResourceID handler,
      ReloaderConnection.Subscription subscription) {
    var connection =
        connections.computeIfAbsent(
            endpoint, _ -> new ReloaderConnection(endpoint.address(), tls, clock));
    connection.subscribe(handler, subscription, tls);
    return connection;
  }

  synchronized void unsubscribe(Endpoint endpoint, ResourceID handler) {
    var connection = connections.get(endpoint);
    if (connection != null && !connection.unsubscribe(handler)) {
      connections.remove(endpoint);
      connection.close();
    }
  }
}
