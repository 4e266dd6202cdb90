package io.kserf.cli;

import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcRequestReader;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * An agent on loopback for one client: answers the handshake, and passes all other requests to the
 * test's script.
 */
public final class ScriptedAgent implements AutoCloseable {
  private final ServerSocket server;
  private final BlockingQueue<RpcRequest> requests = new LinkedBlockingQueue<>();

  public interface Script {
    void handle(RpcCall call, OutputStream out) throws IOException;
  }

  public interface Wrapping {
    Socket wrap(Socket accepted) throws IOException;
  }

  public ScriptedAgent(Script script) throws IOException {
    this(script, accepted -> accepted);
  }

  /**
   * @param wrapping wraps the client's connection, for instance in TLS
   */
  public ScriptedAgent(Script script, Wrapping wrapping) throws IOException {
    server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    Thread.ofVirtual().start(() -> serve(script, wrapping));
  }

  public String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  public Map<String, String> environment() {
    return Map.of("SERF_RPC_ADDR", address());
  }

  public BlockingQueue<RpcRequest> requests() {
    return requests;
  }

  private void serve(Script script, Wrapping wrapping) {
    try (Socket accepted = server.accept()) {
      Socket client = wrapping.wrap(accepted);
      var reader = new RpcRequestReader(client.getInputStream());
      OutputStream out = client.getOutputStream();
      for (var call = reader.next(); call.isPresent(); call = reader.next()) {
        requests.add(call.get().request());
        if (call.get().request() instanceof RpcRequest.Handshake) {
          out.write(RpcEncoder.response(call.get().seq(), ""));
        } else {
          script.handle(call.get(), out);
        }
      }
    } catch (IOException e) {
      // The script or the command closed the connection; the test checks the consequences.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
