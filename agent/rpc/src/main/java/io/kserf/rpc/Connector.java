package io.kserf.rpc;

import io.kserf.swim.Address;
import io.kserf.swim.SocketError;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.InvalidPathException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Opens the socket to an agent. Failures are worded as in {@code serf}. */
final class Connector {
  private static final int MAX_PORT = 65_535;

  private static final String UNIX_PREFIX = "unix:";

  private Connector() {}

  static Transport open(RpcOptions options) {
    String address = options.address();
    if (address.startsWith(UNIX_PREFIX)) {
      return openUnix(address);
    }
    var remote = RemoteAddress.of(address);
    if (options.tls().isPresent()) {
      String host = remote.isThisHost() ? "localhost" : remote.host();
      return TlsTransport.dial(
          address, host, options.tls().get(), () -> connect(remote, options.connectTimeout()));
    }
    Socket socket = connect(remote, options.connectTimeout());
    try {
      return new Transport(address, socket.getInputStream(), socket.getOutputStream(), socket);
    } catch (IOException e) {
      closeQuietly(socket);
      throw RpcException.closedByAgent(address, e);
    }
  }

  private static Transport openUnix(String address) {
    String path = address.substring(UNIX_PREFIX.length());
    SocketChannel channel = null;
    try {
      if (path.isEmpty()) {
        throw new InvalidPathException(path, "missing path");
      }
      var socketAddress = UnixDomainSocketAddress.of(path);
      channel = SocketChannel.open(StandardProtocolFamily.UNIX);
      // A blocking connect would hang if the agent does not accept connections. A non-blocking
      // connect to a Unix socket succeeds or fails at once.
      channel.configureBlocking(false);
      channel.connect(socketAddress);
      channel.configureBlocking(true);
      return new Transport(
          address, Channels.newInputStream(channel), Channels.newOutputStream(channel), channel);
    } catch (InvalidPathException e) {
      throw RpcException.failure(
          "dial unix: address %s: %s".formatted(address, e.getReason()),
          "use unix:/path for an agent with -rpc-socket=/path",
          null);
    } catch (IOException e) {
      closeQuietly(channel);
      String cause = SocketError.text(e);
      String advice =
          switch (SocketError.of(e)) {
            case PERMISSION_DENIED -> "check the permissions of the socket file";
            case TRY_AGAIN -> "the socket's backlog is full: the agent hangs or is overloaded";
            default -> "is an agent running with -rpc-socket=%s?".formatted(path);
          };
      throw RpcException.failure("dial unix %s: connect: %s".formatted(path, cause), advice, e);
    }
  }

  /**
   * @param host has no brackets; an empty host, 0.0.0.0 and :: all mean this machine
   */
  private record RemoteAddress(String host, int port) {
    boolean isThisHost() {
      return host.isEmpty() || host.equals("0.0.0.0") || host.equals("::");
    }

    static RemoteAddress of(String address) {
      if (address.isEmpty()) {
        throw malformed("missing address");
      }
      int colon = address.lastIndexOf(':');
      if (colon < 0 || address.endsWith("]")) {
        throw malformed("address %s: missing port in address".formatted(address));
      }
      String host = address.substring(0, colon);
      if (host.startsWith("[") && host.endsWith("]")) {
        host = host.substring(1, host.length() - 1);
      } else if (host.indexOf(':') >= 0) {
        throw malformed("address %s: too many colons in address".formatted(address));
      }
      return new RemoteAddress(host, Connector.parsePort(address.substring(colon + 1)));
    }
  }

  private static Socket connect(RemoteAddress remoteAddress, Duration timeout) {
    InetAddress[] candidates;
    try {
      candidates = InetAddress.getAllByName(remoteAddress.host());
    } catch (UnknownHostException e) {
      throw RpcException.failure(
          "dial tcp: lookup %s: no such host".formatted(remoteAddress.host()),
          "is the name right?",
          e);
    }
    return connect(candidates, remoteAddress, timeout);
  }

  /** Tries each address of a host name, and reports the first failure if none works. */
  private static Socket connect(
      InetAddress[] candidates, RemoteAddress remoteAddress, Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    RpcException failure = null;
    for (InetAddress candidate : candidates) {
      long millis = Math.max(1, (deadline - System.nanoTime()) / 1_000_000);
      var socket = new Socket();
      try {
        socket.connect(
            new InetSocketAddress(dialAddress(candidate), remoteAddress.port()), (int) millis);
        socket.setTcpNoDelay(true);
        // An idle stream must end if the agent's host disappears.
        socket.setKeepAlive(true);
        return socket;
      } catch (IOException e) {
        closeQuietly(socket);
        // If the address has no host, Go's error text has none either. Scripts may depend on that.
        String target =
            remoteAddress.host().isEmpty()
                ? ":" + remoteAddress.port()
                : Address.of(candidate.getAddress(), remoteAddress.port()).toString();
        failure = failure == null ? connectFailure(target, e) : failure;
      }
    }
    throw failure == null ? malformed("no address") : failure;
  }

  /**
   * Replaces the wildcard address with the loopback address, as {@code serf} does. The JDK would
   * dial the address of this host's name, where the agent may not listen.
   */
  private static InetAddress dialAddress(InetAddress candidate) throws UnknownHostException {
    if (!candidate.isAnyLocalAddress()) {
      return candidate;
    }
    return InetAddress.getByName(candidate instanceof Inet4Address ? "127.0.0.1" : "::1");
  }

  private static RpcException connectFailure(String target, IOException e) {
    if (SocketError.of(e) == SocketError.RESET) {
      // The connection was accepted, and closed before the JDK noticed that it was open.
      return RpcException.closedByAgent(target, e);
    }
    String cause = (e instanceof SocketTimeoutException ? "" : "connect: ") + SocketError.text(e);
    return RpcException.failure(
        "dial tcp %s: %s".formatted(target, cause),
        "is an agent running with -rpc-addr=%s, and can this host reach it?".formatted(target),
        e);
  }

  private static int parsePort(String text) {
    int port;
    try {
      port = Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw malformed("lookup tcp/%s: unknown port".formatted(text));
    }
    if (port > 0 && port <= MAX_PORT) {
      return port;
    }
    throw malformed("address %s: invalid port".formatted(text));
  }

  private static RpcException malformed(String why) {
    return RpcException.failure(
        "dial tcp: " + why,
        "an RPC address is host:port, such as 127.0.0.1:7373, or unix:/path",
        null);
  }

  static void closeQuietly(@Nullable AutoCloseable resource) {
    try {
      if (resource != null) {
        resource.close();
      }
    } catch (Exception e) {
      // The socket is unusable either way.
    }
  }
}
