package io.kserf.daemon.rpc;

import io.kserf.swim.Address;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * The connection to one client, over TCP, TLS or a Unix socket. One thread may read while another
 * writes.
 */
final class ClientChannel implements Closeable {
  private static final int SEND_BUFFER_BYTES = 64 << 10;

  private final SocketChannel socket;
  private final Optional<TlsAcceptor> tls;
  private volatile @Nullable SSLSocket tlsSocket;
  private volatile String client;

  private ClientChannel(SocketChannel socket, Optional<TlsAcceptor> tls, String client) {
    this.socket = socket;
    this.tls = tls;
    this.client = client;
  }

  static ClientChannel tcp(SocketChannel channel, Optional<TlsAcceptor> tls) throws IOException {
    Socket socket = channel.socket();
    socket.setTcpNoDelay(true);
    socket.setKeepAlive(true);
    // Messages for a slow client must wait in its write queue, which counts them, rather than in
    // the kernel.
    socket.setSendBufferSize(SEND_BUFFER_BYTES);
    return new ClientChannel(
        channel,
        tls,
        Address.of(socket.getInetAddress().getAddress(), socket.getPort()).toString());
  }

  static ClientChannel unix(SocketChannel channel, Path path) {
    String user;
    try {
      user = channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
    } catch (IOException | UnsupportedOperationException e) {
      user = "unknown";
    }
    return new ClientChannel(channel, Optional.empty(), "%s (user %s)".formatted(path, user));
  }

  /**
   * Performs the TLS handshake, if the listener uses TLS. Blocks until the client answers or the
   * channel is closed.
   */
  void handshake() throws IOException {
    if (tls.isPresent()) {
      SSLSocket secured = tls.get().handshake(socket.socket(), client);
      tlsSocket = secured;
      try {
        client = "%s (%s)".formatted(client, secured.getSession().getPeerPrincipal().getName());
      } catch (SSLPeerUnverifiedException e) {
        // The listener does not require client certificates.
      }
    }
  }

  InputStream in() throws IOException {
    return tlsSocket == null ? Channels.newInputStream(socket) : tlsSocket.getInputStream();
  }

  OutputStream out() throws IOException {
    return tlsSocket == null ? Channels.newOutputStream(socket) : tlsSocket.getOutputStream();
  }

  /** Sends close_notify if the connection uses TLS. */
  void endOutput() throws IOException {
    if (tlsSocket != null) {
      tlsSocket.shutdownOutput();
    }
  }

  /** Returns the client's address or user, for the log. */
  String client() {
    return client;
  }

  /**
   * Closes the underlying socket at once. Closing the TLS socket would wait for a blocked writer.
   */
  @Override
  public void close() {
    closeQuietly(socket);
  }

  static void closeQuietly(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // The socket is unusable either way.
    }
  }
}
