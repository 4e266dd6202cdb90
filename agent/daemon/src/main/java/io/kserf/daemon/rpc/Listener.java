package io.kserf.daemon.rpc;

import io.kserf.daemon.agent.AgentException;
import io.kserf.daemon.config.Endpoint;
import io.kserf.daemon.config.Setting;
import io.kserf.swim.SocketError;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A TCP port or Unix socket on which the agent accepts RPC clients.
 *
 * @param file is present for a Unix socket
 */
record Listener(ServerSocketChannel socket, Optional<TlsAcceptor> tls, Optional<SocketFile> file)
    implements AutoCloseable {
  private static final int BACKLOG = 128;

  /**
   * @throws AgentException if the address cannot be bound
   */
  static Listener tcp(Endpoint endpoint, Optional<TlsAcceptor> tls) {
    try {
      return new Listener(bind(endpoint.resolve()), tls, Optional.empty());
    } catch (IOException e) {
      throw AgentException.listener("RPC", Setting.RPC_ADDR, endpoint, e);
    }
  }

  private static ServerSocketChannel bind(InetSocketAddress address) throws IOException {
    // The JDK's default socket would be listed as IPv6, bound to ::ffff:127.0.0.1.
    ServerSocketChannel socket =
        address.getAddress() instanceof Inet4Address ip && !ip.isAnyLocalAddress()
            ? ServerSocketChannel.open(StandardProtocolFamily.INET)
            : ServerSocketChannel.open();
    try {
      return socket.bind(address, BACKLOG);
    } catch (IOException | UnsupportedAddressTypeException e) {
      socket.close();
      throw e instanceof IOException failure ? failure : new BindException(SocketError.text(e));
    }
  }

  /**
   * @throws AgentException if the socket cannot be created, or a running agent uses it
   */
  static Listener unix(Path path) {
    try {
      var file = new SocketFile(path);
      return new Listener(file.create(), Optional.empty(), Optional.of(file));
    } catch (IOException e) {
      throw AgentException.socket("RPC", path, String.valueOf(e.getMessage()));
    }
  }

  /** Clients of a Unix socket need no token, because the file's permissions control access. */
  boolean requiresToken() {
    return file.isEmpty();
  }

  /** Waits for the next client. */
  ClientChannel accept() throws IOException {
    while (true) {
      var client = socket.accept();
      try {
        return file.isPresent()
            ? ClientChannel.unix(client, file.get().path())
            : ClientChannel.tcp(client, tls);
      } catch (IOException e) {
        client.close(); // The client disconnected at once.
      }
    }
  }

  boolean isOpen() {
    return socket.isOpen();
  }

  @Override
  public void close() {
    file.ifPresent(SocketFile::delete);
    ClientChannel.closeQuietly(socket);
  }
}
