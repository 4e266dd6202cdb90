package io.kserf.privileged;

import io.kserf.rpc.protocol.MalformedRpcException;
import io.kserf.rpc.protocol.ReloadRpc;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcRequestReader;
import io.kserf.rpc.protocol.RpcResponse;
import io.kserf.rpc.tls.ServerTls;
import io.kserf.rpc.tls.TlsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLSocket;

/**
 * Serves the operator's RPC commands over mutual TLS. There is no token, because every node would
 * learn it. The client's certificate is the only proof, so the trusted authority must issue client
 * certificates only to the operator. Thread-safe.
 */
public final class MutualTlsServer implements AutoCloseable {
  // These limits bound the memory and the time that unauthenticated clients can take.
  private static final int MAX_CONNECTIONS = 128;
  private static final int MAX_CONNECTIONS_PER_ADDRESS = 8;
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

  /** An operator whose node has died never closes its connection. */
  private static final Duration IDLE_TIMEOUT = ReloadRpc.LONGEST_WAIT.multipliedBy(2);

  private final TlsServer tls;
  private final ServerSocket listener;
  private final Commands commands;
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();

  /** Executes each request on a thread of its own. The client gets the message of an exception. */
  public interface Commands {
    RpcResponse.Body execute(RpcRequest request) throws InterruptedException;
  }

  /**
   * @param secret a directory with {@code tls.crt}, {@code tls.key} and {@code ca.crt}, which are
   *     read again when they change
   * @throws IOException if the address cannot be bound
   */
  public MutualTlsServer(
      InetSocketAddress address, Path secret, Commands commands, Consumer<String> log)
      throws IOException {
    this.commands = commands;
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
        long fromSameAddress =
            clients.stream()
                .map(Socket::getInetAddress)
                .filter(client.getInetAddress()::equals)
                .count();
        if (clients.size() < MAX_CONNECTIONS && fromSameAddress < MAX_CONNECTIONS_PER_ADDRESS) {
          clients.add(client);
          Thread.startVirtualThread(() -> serve(client));
        } else {
          client.close();
        }
      } catch (IOException e) {
        // Either the server is closing, or this one connection failed.
      }
    }
  }

  private void serve(Socket client) {
    try (client) {
      var secured = authenticate(client);
      client.setSoTimeout((int) IDLE_TIMEOUT.toMillis());
      var requests = RpcRequestReader.forLargeRequests(secured.getInputStream());
      var responses = secured.getOutputStream();
      while (requests.next().orElse(null) instanceof RpcCall call) {
        Thread.startVirtualThread(() -> respond(call, responses));
      }
    } catch (IOException
        | MalformedRpcException
        | ExecutionException
        | TimeoutException
        | InterruptedException e) {
      // The client was refused or has disconnected. The operator reports its failed requests.
    } finally {
      clients.remove(client);
    }
  }

  private SSLSocket authenticate(Socket client)
      throws IOException, ExecutionException, TimeoutException, InterruptedException {
    client.setTcpNoDelay(true);
    var handshake = new FutureTask<>(() -> tls.handshake(client));
    Thread.startVirtualThread(handshake);
    return handshake.get(HANDSHAKE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void respond(RpcCall call, OutputStream responses) {
    try {
      var response = execute(call);
      synchronized (responses) {
        responses.write(response);
      }
    } catch (IOException | InterruptedException e) {
      // The operator repeats the request on a new connection.
    }
  }

  private byte[] execute(RpcCall call) throws InterruptedException {
    if (call.request() instanceof RpcRequest.Handshake) {
      return RpcEncoder.response(call.seq(), "");
    }
    try {
      return RpcEncoder.response(call.seq(), "", commands.execute(call.request()));
    } catch (RuntimeException | LinkageError e) {
      return RpcEncoder.response(
          call.seq(), Objects.requireNonNullElse(e.getMessage(), e.toString()));
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (var client : clients) {
      client.close();
    }
  }
}
