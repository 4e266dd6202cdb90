package io.kserf.connections.sync;

import io.kserf.rpc.protocol.MalformedRpcException;
import io.kserf.rpc.protocol.ResetSync;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcRequestReader;
import io.kserf.rpc.tls.ServerTls;
import io.kserf.rpc.tls.TlsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Serves the RPC command {@code sync-resets} over mutual TLS. There is no token, because every node
 * would learn it. The client's certificate is the only proof, so the trusted authority must issue
 * client certificates only to the operator. Thread-safe.
 */
public final class SyncServer implements AutoCloseable {
  // These limits bound the memory and the time that unauthenticated clients can take.
  private static final int MAX_CONNECTIONS = 8;
  private static final Duration CONNECTION_LIFETIME = Duration.ofSeconds(10);

  private final TlsServer tls;
  private final ServerSocket listener;
  private final Receiver receiver;
  private final Semaphore permits = new Semaphore(MAX_CONNECTIONS);

  // Both guarded by this.
  private final Map<String, WatchedNode> watched = new HashMap<>();
  private String version = "";

  /** Gets the whole list of nodes, by name, after each request. */
  public interface Receiver {
    ResetSync.Report sync(Map<String, WatchedNode> nodes);
  }

  /**
   * @param secret a directory with {@code tls.crt}, {@code tls.key} and {@code ca.crt}, which are
   *     read again when they change
   * @throws IOException if the address cannot be bound
   */
  public SyncServer(InetSocketAddress address, Path secret, Receiver receiver, Consumer<String> log)
      throws IOException {
    this.receiver = receiver;
    var clientCa = Optional.of(secret.resolve("ca.crt"));
    tls =
        TlsServer.load(
            new ServerTls(secret.resolve("tls.crt"), secret.resolve("tls.key"), clientCa), log);
    listener = new ServerSocket(address.getPort(), 0, address.getAddress());
    Thread.startVirtualThread(this::accept);
  }

  public int port() {
    return listener.getLocalPort();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        var client = listener.accept();
        if (permits.tryAcquire()) {
          Thread.startVirtualThread(() -> serveWithinLifetime(client));
        } else {
          client.close();
        }
      } catch (IOException e) {
        // Either the server is closing, or this one connection failed.
      }
    }
  }

  private void serveWithinLifetime(Socket client) {
    try (client) {
      Thread.startVirtualThread(() -> serve(client)).join(CONNECTION_LIFETIME);
    } catch (IOException | InterruptedException e) {
      // The connection is closed either way.
    } finally {
      permits.release();
    }
  }

  private void serve(Socket client) {
    try {
      client.setTcpNoDelay(true);
      var secured = tls.handshake(client);
      var requests = RpcRequestReader.forLargeRequests(secured.getInputStream());
      for (var call = requests.next(); call.isPresent(); call = requests.next()) {
        secured.getOutputStream().write(respond(call.get()));
      }
    } catch (IOException | MalformedRpcException e) {
      // The client was refused or has disconnected. The operator reports its failed requests.
    }
  }

  private byte[] respond(RpcCall call) {
    return switch (call.request()) {
      case RpcRequest.Handshake _ -> RpcEncoder.response(call.seq(), "");
      case RpcRequest.SyncResets request -> sync(call.seq(), request);
      default -> RpcEncoder.response(call.seq(), RpcRequest.Unsupported.ERROR);
    };
  }

  private synchronized byte[] sync(long seq, RpcRequest.SyncResets request) {
    var nodes = request.nodes().stream().map(WatchedNode::of).toList();
    if (request.base().isEmpty()) {
      watched.clear();
    } else if (!request.base().equals(version)) {
      return RpcEncoder.response(seq, "the changes are for another version of the list");
    }
    request.removed().forEach(watched::remove);
    nodes.forEach(node -> watched.put(node.name(), node));
    version = request.version();
    return RpcEncoder.response(seq, "", receiver.sync(Map.copyOf(watched)));
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
