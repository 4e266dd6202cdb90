package io.kserf.daemon.mdns;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.socket.nio.NioDatagramChannel;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ProtocolFamily;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.util.Comparator;
import java.util.Optional;

/** The network interface for multicast DNS, and its sockets. */
record MulticastInterface(NetworkInterface network) {
  static final int PORT = 5353;

  /** Packets from agents are never longer than this. */
  private static final int MAX_BYTES = 1500;

  private static final String IPV4_GROUP = "224.0.0.251";
  private static final String IPV6_GROUP = "ff02::fb";

  /** Returns the named interface, or the kernel's multicast interface if the name is empty. */
  static Optional<MulticastInterface> named(String name) throws IOException {
    Optional<NetworkInterface> network =
        name.isEmpty() ? byRoute() : Optional.ofNullable(NetworkInterface.getByName(name));
    return network.map(MulticastInterface::new);
  }

  private static Optional<NetworkInterface> byRoute() throws SocketException {
    try (DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET)) {
      channel.connect(new InetSocketAddress(IPV4_GROUP, PORT));
      var local = (InetSocketAddress) channel.getLocalAddress();
      return Optional.ofNullable(NetworkInterface.getByInetAddress(local.getAddress()));
    } catch (IOException e) {
      return firstForMulticast();
    }
  }

  /**
   * The interface that the kernel uses on hosts without an IPv4 route, such as those with IPv6
   * only.
   */
  private static Optional<NetworkInterface> firstForMulticast() throws SocketException {
    return NetworkInterface.networkInterfaces()
        .filter(MulticastInterface::isForMulticast)
        .min(Comparator.comparingInt(NetworkInterface::getIndex));
  }

  private static boolean isForMulticast(NetworkInterface network) {
    try {
      return network.isUp() && network.supportsMulticast() && !network.isLoopback();
    } catch (SocketException e) {
      return false;
    }
  }

  InetSocketAddress group(ProtocolFamily family) throws UnknownHostException {
    InetAddress group =
        family == StandardProtocolFamily.INET
            ? InetAddress.ofLiteral(IPV4_GROUP)
            : Inet6Address.getByAddress(
                null, InetAddress.ofLiteral(IPV6_GROUP).getAddress(), network);
    return new InetSocketAddress(group, PORT);
  }

  /** Opens a socket that receives the group's packets. Other programs can share the port. */
  DatagramChannel groupSocket(ProtocolFamily family) throws IOException {
    return open(
        family,
        channel -> {
          channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
          channel.bind(new InetSocketAddress(PORT));
          channel.join(group(family).getAddress(), network);
        });
  }

  /** Opens a socket that sends to the group and receives only unicast answers. */
  DatagramChannel querySocket(ProtocolFamily family) throws IOException {
    return open(
        family,
        channel -> {
          channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, network);
          channel.bind(new InetSocketAddress(0));
        });
  }

  /** Passes the packets that a socket receives to the handlers, in this order. */
  static Channel serve(EventLoop loop, DatagramChannel socket, ChannelHandler... handlers) {
    var channel = new NioDatagramChannel(socket);
    channel.config().setRecvByteBufAllocator(new FixedRecvByteBufAllocator(MAX_BYTES));
    channel.pipeline().addLast(handlers);
    loop.register(channel);
    return channel;
  }

  private interface Setup {
    void accept(DatagramChannel channel) throws IOException;
  }

  private static DatagramChannel open(ProtocolFamily family, Setup setup) throws IOException {
    DatagramChannel channel;
    try {
      channel = DatagramChannel.open(family);
    } catch (UnsupportedOperationException e) {
      throw new IOException(e.getMessage(), e); // "IPv6 not available"
    }
    try {
      setup.accept(channel);
      channel.configureBlocking(false);
      return channel;
    } catch (IOException | RuntimeException e) {
      channel.close();
      // An interface without an address of the family causes an IllegalArgumentException.
      throw e instanceof IOException io ? io : new IOException(e.getMessage(), e);
    }
  }
}
