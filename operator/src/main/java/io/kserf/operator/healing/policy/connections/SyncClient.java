package io.kserf.operator.healing.policy.connections;

import io.kserf.connections.sync.WatchedNode;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.protocol.ResetSync;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.tls.TlsClient;
import io.kserf.swim.Address;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;

/**
 * Sends the list of watched nodes to {@code kserf reset-connections} on every node. A node that has
 * accepted the previous list gets only the changes. For one thread at a time.
 */
final class SyncClient {
  private static final int CONCURRENT_REQUESTS = 64;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Duration timeout;
  private Map<String, WatchedNode> sent = Map.of();
  private String sentVersion = "";

  /** The reports of the nodes that have accepted a list, and the errors of the others, by name. */
  record Results(SortedMap<String, ResetSync.Report> reports, SortedMap<String, String> failures) {}

  SyncClient() {
    this(TIMEOUT);
  }

  SyncClient(Duration timeout) {
    this.timeout = timeout;
  }

  /** Whether this list differs from the last one that was sent. */
  boolean isNew(Map<String, WatchedNode> watched) {
    return !watched.equals(sent);
  }

  /**
   * Sends a list and waits for all responses.
   *
   * @param receivers the address of each node's process, by the node's name
   */
  Results send(Map<String, WatchedNode> watched, Map<String, Address> receivers, TlsClient tls) {
    var version = UUID.randomUUID().toString();
    var all =
        new RpcRequest.SyncResets(
            "", version, watched.values().stream().map(WatchedNode::toRpc).toList(), List.of());
    var changes = changesTo(watched, version);
    var results = new Results(new ConcurrentSkipListMap<>(), new ConcurrentSkipListMap<>());
    var options = RpcOptions.of("").withTls(tls).withTimeouts(timeout, timeout);
    try (var threads =
        Executors.newFixedThreadPool(CONCURRENT_REQUESTS, Thread.ofVirtual().factory())) {
      receivers.forEach(
          (node, address) ->
              threads.execute(
                  () -> {
                    // Requests are rare, and the operator should not hold a connection to every
                    // node.
                    try (var client = RpcClient.connect(options.withAddress(address.toString()))) {
                      results.reports().put(node, sync(client, changes, all));
                    } catch (RpcException e) {
                      results.failures().put(node, e.reason());
                    }
                  }));
    }
    sent = watched;
    sentVersion = version;
    return results;
  }

  RpcRequest.SyncResets changesTo(Map<String, WatchedNode> watched, String version) {
    return new RpcRequest.SyncResets(
        sentVersion,
        version,
        watched.values().stream()
            .filter(node -> !node.equals(sent.get(node.name())))
            .map(WatchedNode::toRpc)
            .toList(),
        sent.keySet().stream().filter(name -> !watched.containsKey(name)).toList());
  }

  private static ResetSync.Report sync(
      RpcClient client, RpcRequest.SyncResets changes, RpcRequest.SyncResets all) {
    try {
      return client.syncResets(changes);
    } catch (RpcException e) {
      if (!e.refused()) {
        throw e;
      }
      return client.syncResets(all); // The node has restarted, or has missed a request.
    }
  }
}
