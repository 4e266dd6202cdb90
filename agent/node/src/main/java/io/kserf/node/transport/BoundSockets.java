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
 * The two sockets of a member, bound to one address and one port number. If they are bound to all
 * addresses, written {@code 0.0.0.0} or {@code ::}, they receive IPv4 and IPv6, if the host has
 * both.
 *
 * @param localAddress the bound address, with the real port. "All addresses" is an IPv4 address if
 *     the sockets receive only IPv4, and an IPv6 address if they receive both
 */
public record BoundSockets(
    ServerSocketChannel tcp, DatagramChannel udp, InetSocketAddress localAddress) {
  // Needed as a port that is free for TCP may be in use for UDP. The same number as in memberlist.
  private static final int ATTEMPTS_AT_ANY_PORT = 10;

  /**
   * While the process stands still, the connections of probes wait here, some five a second. With a
   * full queue the port is silent, and other members take the machine for lost.
   */
  private static final int ACCEPT_BACKLOG = 1024;

  /** Binds TCP, then UDP. Port 0 takes a number that is free for both. */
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

  /** Serf's message, which ends with the operating system's error, and advice. */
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
      // The descriptor is gone either way, and its content is not needed.
    }
  }
}
