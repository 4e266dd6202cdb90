package io.kserf.operator.healing.policy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;

/**
 * Tells a kubelet that hangs from one that runs. The check needs no credentials, because a running
 * kubelet answers plain HTTP with an error.
 */
final class KubeletCheck {
  private static final int TIMEOUT_MILLIS = 3_000;

  private KubeletCheck() {}

  /**
   * Blocks for at most 6 s. A connection that fails proves nothing, because a firewall may be in
   * the way.
   *
   * @throws UncheckedIOException if no request could be sent
   */
  static boolean hangs(String ip, int port) {
    boolean isSent = false;
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.ofLiteral(ip), port), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket
          .getOutputStream()
          .write("GET /healthz HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      isSent = true;
      int _ = socket.getInputStream().read();
      return false;
    } catch (IOException e) {
      if (!isSent) {
        throw new UncheckedIOException(
            new IOException("%s, port %d: %s".formatted(ip, port, e.getMessage())));
      }
      return e instanceof SocketTimeoutException;
    }
  }
}
