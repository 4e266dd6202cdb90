package io.kserf.rpc;

import io.kserf.swim.SocketError;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Opens the connection to an agent; failures have the texts that {@code serf} users know. */
final class Connector {
  private static final int MAX_PORT = 65_535;

  private Connector() {}

  static Transport open(RpcOptions options) {
    String address = options.address();
    if (address.startsWith(UnixTransport.PREFIX)) {
      return UnixTransport.dial(address);
    }
    var remoteAddress = RemoteAddress.of(address);
    return options.tls().isPresent()
        ? TlsTransport.dial(
            address,
            remoteAddress.isThisHost() ? "localhost" : remoteAddress.host(),
            options.tls().get(),
            () -> connect(remoteAddress, options.connectTimeout()))
        : new TcpTransport(connect(remoteAddress, options.connectTimeout()));
  }

  /**
   * @param host without brackets; empty, 0.0.0.0 or :: for this machine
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
      throw RpcException.connection(
          "dial tcp: lookup %s: no such host".formatted(remoteAddress.host()),
          "is the name right?",
          e);
    }
    return connect(candidates, remoteAddress, timeout);
  }

  /** Tries each address of a name; the first failure is the one to report. */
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
        // A stream that waits for days should end when the agent's host has gone.
        socket.setKeepAlive(true);
        return socket;
      } catch (IOException e) {
        closeQuietly(socket);
        // Without a host, Go's error text contains none either, and scripts may depend on it.
        String target =
            remoteAddress.host().isEmpty()
                ? ":" + remoteAddress.port()
                : hostPort(candidate, remoteAddress.port());
        failure = failure == null ? connectFailure(target, e) : failure;
      }
    }
    throw failure == null ? malformed("no address") : failure;
  }

  /**
   * Replaces the address of all interfaces with the loopback address, as {@code serf} does. The JDK
   * would dial the address of this host's name, where perhaps no agent listens.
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
      return RpcConnection.connectionClosed(e);
    }
    String cause = (e instanceof SocketTimeoutException ? "" : "connect: ") + SocketError.text(e);
    return RpcException.connection(
        "dial tcp %s: %s".formatted(target, cause),
        "is an agent running with -rpc-addr=%s, and may this host reach it?".formatted(target),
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
    return RpcException.connection(
        "dial tcp: " + why,
        "an RPC address is host:port, such as 127.0.0.1:7373, or unix:/path",
        null);
  }

  private static String hostPort(InetAddress ip, int port) {
    String host = ip.getHostAddress();
    return host.indexOf(':') >= 0
        ? "[%s]:%d".formatted(compressIpv6(host), port)
        : "%s:%d".formatted(host, port);
  }

  /** The JDK writes {@code 0:0:0:0:0:0:0:1} instead of {@code ::1}. */
  private static String compressIpv6(String ipv6) {
    return ipv6.replaceFirst("(^|:)(0(:|$)){2,}", "::");
  }

  static void closeQuietly(@Nullable AutoCloseable resource) {
    try {
      if (resource != null) {
        resource.close();
      }
    } catch (Exception e) {
      // Nothing to be done about a socket that does not even close.
    }
  }
}
