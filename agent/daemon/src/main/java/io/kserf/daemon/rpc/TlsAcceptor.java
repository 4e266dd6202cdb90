package io.kserf.daemon.rpc;

import io.kserf.daemon.agent.AgentException;
import io.kserf.rpc.tls.ServerTls;
import io.kserf.rpc.tls.TlsException;
import io.kserf.rpc.tls.TlsServer;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.runtime.RateLimitedLog;
import io.kserf.swim.wire.PortProtocol;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLSocket;

/** Performs the TLS handshake with clients, and logs why a client is refused. Thread-safe. */
final class TlsAcceptor {
  private final TlsServer tls;
  // Guarded by itself.
  private final RateLimitedLog refusalLog;

  private TlsAcceptor(TlsServer tls, RateLimitedLog refusalLog) {
    this.tls = tls;
    this.refusalLog = refusalLog;
  }

  /**
   * @throws AgentException if a file cannot be used
   */
  static TlsAcceptor open(ServerTls files, Log log) {
    try {
      var tls =
          TlsServer.load(
              files, warning -> log.log(Level.ERR, () -> "agent.ipc: RPC over TLS: " + warning));
      return new TlsAcceptor(tls, new RateLimitedLog(log, Level.WARN, System::nanoTime));
    } catch (TlsException e) {
      throw AgentException.tls("RPC", String.valueOf(e.getMessage()));
    }
  }

  void reload() {
    tls.reload();
  }

  /**
   * Blocks until the client has completed the handshake or disconnects.
   *
   * @throws IOException if the client is rejected, which is logged, or has disconnected
   */
  SSLSocket handshake(Socket socket, String client) throws IOException {
    byte[] first = socket.getInputStream().readNBytes(1);
    try {
      return tls.handshake(socket, first);
    } catch (IOException e) {
      // A client that disconnects without sending anything is only checking that the port is open.
      if (!(e.getCause() instanceof EOFException)) {
        String hint = PortProtocol.TLS.hintFor(first.length == 0 ? -1 : first[0] & 0xff);
        TlsServer.explain(e).ifPresent(why -> logRefusal(client, why + hint));
      }
      throw e;
    }
  }

  private void logRefusal(String client, String why) {
    synchronized (refusalLog) {
      refusalLog.log(() -> "agent.ipc: Refused client %s: %s".formatted(client, why));
    }
  }
}
