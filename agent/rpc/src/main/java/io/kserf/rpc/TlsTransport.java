package io.kserf.rpc;

import io.kserf.rpc.tls.TlsClient;
import io.kserf.rpc.tls.TlsException;
import java.io.IOException;
import java.net.Socket;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocket;

/** TLS over TCP. This is a separate class so that a client without TLS loads no TLS code. */
final class TlsTransport extends Transport {
  private final TlsClient tls;
  private final SSLSocket tlsSocket;

  private TlsTransport(String agent, TlsClient tls, Socket tcpSocket, SSLSocket tlsSocket)
      throws IOException {
    // Closing the TLS socket would send close_notify, and so wait for a blocked writer.
    super(agent, tlsSocket.getInputStream(), tlsSocket.getOutputStream(), tcpSocket);
    this.tls = tls;
    this.tlsSocket = tlsSocket;
  }

  /**
   * @param dial opens the TCP connection. It is called after the TLS files are read, so that
   *     problems with the files are reported first.
   */
  static Transport dial(String agent, String host, TlsClient tls, Supplier<Socket> dial) {
    Socket tcpSocket = null;
    try {
      tls.context();
      tcpSocket = dial.get();
      return new TlsTransport(agent, tls, tcpSocket, tls.wrap(tcpSocket, host));
    } catch (TlsException e) {
      Connector.closeQuietly(tcpSocket);
      throw toRpcException(e);
    } catch (IOException e) {
      Connector.closeQuietly(tcpSocket);
      throw RpcException.closedByAgent(agent, e);
    }
  }

  @Override
  void handshake() {
    try {
      tlsSocket.startHandshake();
    } catch (IOException e) {
      throw toRpcException(tls.explainHandshake(e, agent));
    }
  }

  @Override
  RpcException explain(IOException failure) {
    return tls.explain(failure, agent)
        .map(TlsTransport::toRpcException)
        .orElse(super.explain(failure));
  }

  private static RpcException toRpcException(TlsException e) {
    return RpcException.failure(e.reason(), e.advice(), e);
  }
}
