package io.kserf.node.transport;

import io.kserf.node.address.HostPort;
import io.kserf.node.address.SocketAddresses;
import io.kserf.serf.SerfException;
import io.kserf.swim.SocketError;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnknownHostException;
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
    InetAddress ip = resolve(bind);
    if (ip instanceof Inet6Address && ip.isLinkLocalAddress()) {
      throw bindFailure("TCP", ip, bind.port(), new IOException("invalid argument"));
    }
    int attempts = bind.port() == 0 ? ATTEMPTS_AT_ANY_PORT : 1;
    while (true) {
      var tcp = bindTcp(ip, bind.port());
      var local = (InetSocketAddress) tcp.socket().getLocalSocketAddress();
      try {
        return new BoundSockets(tcp, bindUdp(ip, local.getPort()), local);
      } catch (SerfException e) {
        close(tcp);
        if (--attempts == 0) {
          throw e;
        }
      }
    }
  }

  private static InetAddress resolve(HostPort bind) {
    try {
      return InetAddress.getByName(bind.host());
    } catch (UnknownHostException e) {
      throw new SerfException(
          "bind '%s': no such host (give an IP address of this machine, or 0.0.0.0 for all)"
              .formatted(bind),
          e);
    }
  }

  private static ServerSocketChannel bindTcp(InetAddress ip, int port) {
    ServerSocketChannel channel = null;
    try {
      channel =
          ip.isAnyLocalAddress()
              ? ServerSocketChannel.open()
              : ServerSocketChannel.open(family(ip));
      channel.configureBlocking(false);
      return channel.bind(socketAddress(ip, port), ACCEPT_BACKLOG);
    } catch (IOException | UnsupportedOperationException e) {
      close(channel);
      throw bindFailure("TCP", ip, port, e);
    }
  }

  private static DatagramChannel bindUdp(InetAddress ip, int port) {
    DatagramChannel channel = null;
    try {
      channel = ip.isAnyLocalAddress() ? DatagramChannel.open() : DatagramChannel.open(family(ip));
      channel.configureBlocking(false);
      return channel.bind(socketAddress(ip, port));
    } catch (IOException | UnsupportedOperationException e) {
      close(channel);
      throw bindFailure("UDP", ip, port, e);
    }
  }

  /** The JDK's own "all addresses" works for dual-stack sockets and for IPv4-only sockets. */
  private static InetSocketAddress socketAddress(InetAddress ip, int port) {
    return ip.isAnyLocalAddress() ? new InetSocketAddress(port) : new InetSocketAddress(ip, port);
  }

  private static StandardProtocolFamily family(InetAddress ip) {
    return ip instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6;
  }

  /** Serf's message, which ends with the operating system's error, and advice. */
  private static SerfException bindFailure(String kind, InetAddress ip, int port, Exception why) {
    return new SerfException(
        "Failed to create memberlist: could not set up network transport: failed to obtain an"
            + " address: failed to start %s listener on \"%s\" port %d: listen %s %s: bind: %s%s"
                .formatted(
                    kind,
                    SocketAddresses.toAddress(ip, port).ipText(),
                    port,
                    kind.toLowerCase(Locale.ROOT),
                    SocketAddresses.toAddress(ip, port),
                    SocketError.text(why),
                    advice(SocketError.of(why))),
        why);
  }

  private static String advice(SocketError error) {
    return switch (error) {
      case ADDRESS_IN_USE -> " (another process has it: stop that one, or bind to another port)";
      case ADDRESS_NOT_AVAILABLE -> " (it is not an address of this machine)";
      case INVALID_ARGUMENT -> " (members cannot reach link-local addresses: bind to another one)";
      default -> "";
    };
  }

  public void close() {
    close(tcp);
    close(udp);
  }

  private static void close(@Nullable NetworkChannel channel) {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      // The descriptor is gone either way, and its content is not needed.
    }
  }
}
