package io.kserf.connections.sync;

import io.kserf.privileged.MutualTlsServer;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.ResetSync;
import io.kserf.rpc.protocol.RpcRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Serves the RPC command {@code sync-resets}. Thread-safe. */
public final class SyncServer implements AutoCloseable {
  private final MutualTlsServer server;
  private final Receiver receiver;

  // Both guarded by this.
  private final Map<String, WatchedNode> watched = new HashMap<>();
  private String version = "";

  /** Gets the whole list of nodes, by name, after each request. */
  public interface Receiver {
    ResetSync.Report sync(Map<String, WatchedNode> nodes);
  }

  /** See {@link MutualTlsServer#MutualTlsServer}. */
  public SyncServer(InetSocketAddress address, Path secret, Receiver receiver, Consumer<String> log)
      throws IOException {
    this.receiver = receiver;
    server = new MutualTlsServer(address, secret, this::sync, log);
  }

  public int port() {
    return server.port();
  }

  private synchronized ResetSync.Report sync(RpcRequest command) {
    if (!(command instanceof RpcRequest.SyncResets request)) {
      throw RpcException.refusal(RpcRequest.Unsupported.ERROR);
    }
    var nodes = request.nodes().stream().map(WatchedNode::of).toList();
    if (request.base().isEmpty()) {
      watched.clear();
    } else if (!request.base().equals(version)) {
      throw RpcException.refusal("the changes are for another version of the list");
    }
    request.removed().forEach(watched::remove);
    nodes.forEach(node -> watched.put(node.name(), node));
    version = request.version();
    return receiver.sync(Map.copyOf(watched));
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
