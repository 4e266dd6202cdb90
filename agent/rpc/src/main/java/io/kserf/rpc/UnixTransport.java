package io.kserf.rpc;

import io.kserf.swim.SocketError;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.InvalidPathException;

/** A Unix domain socket. The file's permissions decide which users may connect. */
record UnixTransport(SocketChannel channel) implements Transport {
  static final String PREFIX = "unix:";

  /**
   * @param address {@code unix:/path}
   */
  static UnixTransport dial(String address) {
    UnixDomainSocketAddress path = parsePath(address);
    SocketChannel channel = null;
    try {
      channel = SocketChannel.open(StandardProtocolFamily.UNIX);
      // A blocking connect would never return if the agent accepts no connections. This one fails
      // at once if too many are waiting, and otherwise has succeeded when it returns.
      channel.configureBlocking(false);
      channel.connect(path);
      channel.configureBlocking(true);
      return new UnixTransport(channel);
    } catch (IOException e) {
      Connector.closeQuietly(channel);
      throw connectFailure(path, e);
    }
  }

  private static UnixDomainSocketAddress parsePath(String address) {
    String path = address.substring(PREFIX.length());
    if (path.isEmpty()) {
      throw malformed("address %s: missing path".formatted(address));
    }
    try {
      return UnixDomainSocketAddress.of(path);
    } catch (InvalidPathException e) {
      throw malformed("address %s: %s".formatted(address, e.getReason()));
    }
  }

  private static RpcException malformed(String why) {
    return RpcException.connection(
        "dial unix: " + why, "such an address is unix:/path, as in -rpc-socket=/path", null);
  }

  private static RpcException connectFailure(UnixDomainSocketAddress path, IOException e) {
    String cause = SocketError.text(e);
    String advice =
        switch (SocketError.of(e)) {
          case PERMISSION_DENIED -> "the socket's permissions say who may use it";
          case TRY_AGAIN ->
              "too many wait to be accepted already: the agent hangs or is overloaded";
          default -> "is an agent running with -rpc-socket=%s?".formatted(path);
        };
    return RpcException.connection("dial unix %s: connect: %s".formatted(path, cause), advice, e);
  }

  @Override
  public InputStream input() {
    return Channels.newInputStream(channel);
  }

  @Override
  public OutputStream output() {
    return Channels.newOutputStream(channel);
  }

  @Override
  public void close() {
    Connector.closeQuietly(channel);
  }
}
