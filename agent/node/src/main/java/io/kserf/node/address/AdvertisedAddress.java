package io.kserf.node.address;

import io.kserf.serf.SerfException;
import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the address that a member advertises: the configured address, or else the bound address.
 * A member that is bound to the wildcard address advertises a private address of this host,
 * selected as in Serf. A configured or bound IPv4 address is sent in its 4-byte form, and a
 * selected address in its 16-byte form.
 */
public final class AdvertisedAddress {
  /** The ranges of RFC 6890 that go-sockaddr treats as forwarded between networks. */
  private static final List<Cidr> PRIVATE =
      ranges(
          "10.0.0.0/8",
          "100.64.0.0/10",
          "172.16.0.0/12",
          "192.88.99.0/24",
          "192.168.0.0/16",
          "198.18.0.0/15",
          "64:ff9b::/96",
          "100::/64",
          "2001::/16",
          "2002::/16",
          "fc00::/7");

  private static final List<Cidr> NOT_FORWARDED = ranges("2001:db8::/32", "2001:10::/28");

  private AdvertisedAddress() {}

  private static List<Cidr> ranges(String... texts) {
    return Stream.of(texts).map(Cidr::parse).toList();
  }

  public static Address choose(@Nullable HostPort configured, InetSocketAddress bound) {
    if (configured != null) {
      return SocketAddresses.toAddress(
          configured.resolve("advertise", "the IP address at which other members reach this host"),
          configured.port());
    }
    if (!bound.getAddress().isAnyLocalAddress()) {
      return SocketAddresses.toAddress(bound);
    }
    // A JVM that is configured without IPv6 cannot receive anything at an IPv6 address.
    boolean allowIpv6 = bound.getAddress() instanceof Inet6Address;
    return privateAddress(HostInterface.all(), allowIpv6)
        .map(address -> Address.of(to16Bytes(address.ip()), bound.getPort()))
        .orElseThrow(
            () ->
                new SerfException(
                    "Failed to create memberlist: no private IP address found, and explicit IP not"
                        + " provided (set advertise to the address that others reach this host"
                        + " at)"));
  }

  /**
   * Selects an address whose whole network is private. In order of priority, it prefers the
   * interface of the default route, IPv4, the larger network, and the address that the kernel lists
   * first.
   */
  static Optional<Address> privateAddress(List<HostInterface> interfaces, boolean allowIpv6) {
    record Candidate(boolean hasDefaultRoute, Cidr range) {
      boolean isIpv6() {
        return range.address().ip().length > 4;
      }
    }

    return interfaces.stream()
        .filter(HostInterface::isUp)
        .flatMap(
            link ->
                link.addresses().stream()
                    .filter(AdvertisedAddress::isPrivate)
                    .map(range -> new Candidate(link.hasDefaultRoute(), range)))
        .filter(candidate -> allowIpv6 || !candidate.isIpv6())
        .min(
            Comparator.comparing(Candidate::hasDefaultRoute, Comparator.reverseOrder())
                .thenComparing(Candidate::isIpv6)
                .thenComparing(candidate -> candidate.range().prefixLength()))
        .map(candidate -> candidate.range().address());
  }

  private static boolean isPrivate(Cidr network) {
    return PRIVATE.stream().anyMatch(range -> range.contains(network))
        && NOT_FORWARDED.stream().noneMatch(range -> range.contains(network));
  }

  /**
   * Serf advertises a selected IPv4 address in its 16-byte form, and peers compare addresses byte
   * by byte. An agent that replaced Serf and used the 4-byte form would cause a name conflict.
   */
  static byte[] to16Bytes(byte[] ip) {
    return ip.length == 16
        ? ip
        : ByteBuffer.allocate(16).putShort(10, (short) 0xffff).put(12, ip).array();
  }
}
