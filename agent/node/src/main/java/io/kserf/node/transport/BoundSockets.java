package io.kserf.node.transport;

import io.kserf.node.address.HostPort;
import io.kserf.node.address.SocketAddresses;
import io.kserf.serf.SerfException;
import io.kserf.swim.Address;
import io.kserf.swim.SocketError;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The TCP and UDP sockets of a member, bound to the same address and port. On a wildcard address,
 * {@code 0.0.0.0} or {@code ::}, they receive both IPv4 and IPv6 if the host supports both.
 *
 * @param localAddress the bound address and the actual port. The wildcard is an IPv6 address if the
 *     sockets are dual-stack, and an IPv4 address otherwise
 */
public record BoundSockets(
    ServerSocketChannel tcp, DatagramChannel udp, InetSocketAddress localAddress) {
  // A free TCP port may be in use for UDP. Memberlist makes the same number of attempts.
  private static final int ATTEMPTS_AT_ANY_PORT = 10;

  /**
   * While the process is paused, about five probe connections per second queue up here. Once the
   * queue is full, the port is silent, and other members conclude that the machine is down.
   */
  private static final int ACCEPT_BACKLOG = 1024;

  /** Binds TCP and then UDP. Port 0 selects a port that is free for both. */
  public static BoundSockets bind(HostPort bind) {
    InetAddress ip = bind.resolve("bind", "an IP address of this machine, or 0.0.0.0 for all");
    if (ip instanceof Inet6Address && ip.isLinkLocalAddress()) {
      throw bindFailure("TCP", ip, bind.port(), new IOException("invalid argument"));
    }
    for (int attempt = 1; ; attempt++) {
      try {
        return bind(ip, bind.port());
      } catch (SerfException e) {
        if (bind.port() != 0 || attempt == ATTEMPTS_AT_ANY_PORT) {
          throw e;
        }
      }
    }
  }

  private static BoundSockets bind(InetAddress ip, int port) {
    // The JDK's own wildcard address works for both dual-stack and IPv4-only sockets.
    boolean isWildcard = ip.isAnyLocalAddress();
    var local = isWildcard ? new InetSocketAddress(port) : new InetSocketAddress(ip, port);
    var family =
        ip instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6;
    String protocol = "TCP";
    ServerSocketChannel tcp = null;
    DatagramChannel udp = null;
    try {
      tcp = isWildcard ? ServerSocketChannel.open() : ServerSocketChannel.open(family);
      tcp.bind(local, ACCEPT_BACKLOG).configureBlocking(false);
      local = (InetSocketAddress) tcp.getLocalAddress();
      protocol = "UDP";
      udp = isWildcard ? DatagramChannel.open() : DatagramChannel.open(family);
      udp.bind(local).configureBlocking(false);
      return new BoundSockets(tcp, udp, local);
    } catch (IOException | UnsupportedOperationException e) {
      close(tcp);
      close(udp);
      throw bindFailure(protocol, ip, local.getPort(), e);
    }
  }

  /** Returns Serf's error message, followed by advice. */
  private static SerfException bindFailure(String kind, InetAddress ip, int port, Exception why) {
    Address address = SocketAddresses.toAddress(ip, port);
    String advice =
        switch (SocketError.of(why)) {
          case ADDRESS_IN_USE ->
              " (another process is using it: stop that process, or bind to another port)";
          case ADDRESS_NOT_AVAILABLE -> " (it is not an address of this machine)";
          case INVALID_ARGUMENT ->
              " (members cannot reach link-local addresses: bind to another address)";
          default -> "";
        };
    return new SerfException(
        "Failed to create memberlist: could not set up network transport: failed to obtain an"
            + " address: failed to start %s listener on \"%s\" port %d:"
                .formatted(kind, address.ipText(), port)
            + " listen %s %s: bind: %s%s"
                .formatted(kind.toLowerCase(Locale.ROOT), address, SocketError.text(why), advice),
        why);
  }

  public void close() {
    close(tcp);
    close(udp);
  }

  static void close(@Nullable NetworkChannel channel) {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      // The descriptor is released anyway.
    }
  }
}
