package io.kserf.node.address;

import io.kserf.swim.Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/** Converts between the engine's addresses, which are raw bytes, and the JDK's. */
public final class SocketAddresses {
  private SocketAddresses() {}

  /**
   * Returns an IPv4 address in its 4-byte form, even if a dual-stack socket reports it as mapped.
   */
  public static Address toAddress(InetSocketAddress socket) {
    return toAddress(socket.getAddress(), socket.getPort());
  }

  public static Address toAddress(InetAddress ip, int port) {
    return Address.of(ip.getAddress(), port);
  }

  /** Throws an {@link IllegalArgumentException} unless the address is an IPv4 or IPv6 address. */
  public static InetSocketAddress toSocket(Address address) {
    try {
      return new InetSocketAddress(InetAddress.getByAddress(address.ip()), address.port());
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(address + " is no address to send to", e);
    }
  }
}
