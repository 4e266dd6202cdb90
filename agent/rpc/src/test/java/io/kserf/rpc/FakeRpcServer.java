package io.kserf.rpc;

import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Patience;
import io.kserf.rpc.protocol.MalformedRpcException;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcRequestReader;
import io.kserf.rpc.tls.TlsServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server on loopback whose behaviour the test defines. */
final class FakeRpcServer implements AutoCloseable {
  private final ServerSocket server;
  private final CopyOnWriteArrayList<Socket> clients = new CopyOnWriteArrayList<>();

  interface Behaviour {
    void serve(Socket client) throws IOException;
  }

  interface Handler {
    void handle(RpcCall call, OutputStream out) throws IOException;
  }

  private FakeRpcServer(InetSocketAddress address) throws IOException {
    this.server = new ServerSocket(address.getPort(), 16, address.getAddress());
  }

  static FakeRpcServer behaving(Behaviour behaviour) {
    return behavingAt(new InetSocketAddress("127.0.0.1", 0), behaviour);
  }

  /**
   * @param address may be the address of a previous server
   */
  private static FakeRpcServer behavingAt(InetSocketAddress address, Behaviour behaviour) {
    // The former server may not have released its port yet.
    var agent =
        await()
            .ignoreException(BindException.class)
            .until(() -> new FakeRpcServer(address), a -> true);
    Thread.ofVirtual().start(() -> agent.accept(behaviour));
    return agent;
  }

  /** Answers the handshake, and leaves the rest to the handler. */
  static FakeRpcServer answering(Handler handler) {
    return behaving(client -> answer(client, handler));
  }

  /**
   * @param address {@code IP:PORT}
   */
  static FakeRpcServer answeringAt(String address, Handler handler) {
    String[] place = address.split(":");
    return behavingAt(
        new InetSocketAddress(place[0], Integer.parseInt(place[1])),
        client -> answer(client, handler));
  }

  private static void answer(Socket client, Handler handler) throws IOException {
    answer(client.getInputStream(), client.getOutputStream(), handler);
  }

  static FakeRpcServer answeringOverTls(TlsServer tls, Handler handler) {
    return behaving(
        client -> {
          var socket = tls.handshake(client);
          answer(socket.getInputStream(), socket.getOutputStream(), handler);
        });
  }

  static void answer(InputStream in, OutputStream out, Handler handler) throws IOException {
    var requests = new RpcRequestReader(in);
    for (var call = requests.next(); call.isPresent(); call = requests.next()) {
      if (call.get().request() instanceof RpcRequest.Handshake) {
        out.write(RpcEncoder.response(call.get().seq(), ""));
      } else {
        handler.handle(call.get(), out);
      }
    }
  }

  private void accept(Behaviour behaviour) {
    try {
      while (true) {
        Socket client = server.accept();
        clients.add(client);
        Thread.ofVirtual().start(() -> serve(client, behaviour));
      }
    } catch (IOException e) {
      // Closed by the test.
    }
  }

  private static void serve(Socket client, Behaviour behaviour) {
    try {
      behaviour.serve(client);
    } catch (IOException e) {
      // The client or the test closed it.
    } catch (MalformedRpcException e) {
      Connector.closeQuietly(client); // as agents do
    }
  }

  int port() {
    return server.getLocalPort();
  }

  String address() {
    return server.getInetAddress().getHostAddress() + ":" + port();
  }

  /** Returns options for a client of this server, with timeouts that only guard against hanging. */
  RpcOptions options() {
    return RpcOptions.of(address()).withTimeouts(Patience.DEADLINE, Patience.DEADLINE);
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket client : clients) {
      client.close();
    }
  }
}
