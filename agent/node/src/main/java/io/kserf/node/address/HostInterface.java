package io.kserf.node.address;

import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A network interface of this host.
 *
 * @param isUp whether the interface is enabled, even if it has no carrier
 * @param hasDefaultRoute whether the IPv4 default route uses this interface
 * @param addresses the addresses and their prefix lengths, in the kernel's order
 */
public record HostInterface(
    String name, boolean isUp, boolean hasDefaultRoute, List<Cidr> addresses) {
  private static final Pattern LINK = Pattern.compile("\\d+: ([^:@]+)[^<]*<([^>]*)>.*");

  /** For a point-to-point link both ends are listed, the local address first. */
  private static final Pattern ADDRESS = Pattern.compile("\\s+inet6? ([^ /]+)[^/]*(/\\d+).*");

  /**
   * Matches a single IPv4 gateway, the only form of default route that Serf's go-sockaddr library
   * recognizes.
   */
  private static final Pattern DEFAULT_ROUTE = Pattern.compile("default via \\S+ dev (\\S+).*");

  /**
   * Returns all interfaces in the kernel's order, which blocks for a few milliseconds. This runs
   * the {@code ip} command, because the JDK does not preserve the order of IPv6 addresses. The JDK
   * is the fallback.
   */
  public static List<HostInterface> all() {
    try (Stream<String> addresses = ip("addr");
        Stream<String> routes = ip("route")) {
      List<HostInterface> listed = parse(addresses, routes);
      if (!listed.isEmpty()) {
        return listed;
      }
    } catch (IOException | RuntimeException e) {
      // The command is missing on macOS and in many containers, or may be a different program.
    }
    return listWithJdk();
  }

  private static Stream<String> ip(String what) throws IOException {
    try {
      return run("ip", what);
    } catch (IOException e) {
      return run("/sbin/ip", what); // /sbin is not on every user's PATH.
    }
  }

  private static Stream<String> run(String... command) throws IOException {
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    return process.inputReader().lines().onClose(process::destroy);
  }

  /** Parses the output of {@code ip addr}, and the first default route from {@code ip route}. */
  static List<HostInterface> parse(Stream<String> addresses, Stream<String> routes) {
    String defaultInterface =
        routes
            .map(DEFAULT_ROUTE::matcher)
            .filter(Matcher::matches)
            .map(route -> route.group(1))
            .findFirst()
            .orElse("");
    var interfaces = new ArrayList<HostInterface>();
    addresses.forEach(
        line -> {
          Matcher link = LINK.matcher(line);
          Matcher address = ADDRESS.matcher(line);
          if (link.matches()) {
            String name = link.group(1);
            boolean isUp = List.of(link.group(2).split(",")).contains("UP");
            interfaces.add(
                new HostInterface(name, isUp, name.equals(defaultInterface), new ArrayList<>()));
          } else if (address.matches()) {
            interfaces.getLast().addresses().add(Cidr.parse(address.group(1) + address.group(2)));
          }
        });
    return interfaces;
  }

  static List<HostInterface> listWithJdk() {
    try {
      NetworkInterface defaultInterface = defaultInterface();
      return NetworkInterface.networkInterfaces()
          .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
          .map(link -> of(link, link.equals(defaultInterface)))
          .toList();
    } catch (SocketException e) {
      return List.of();
    }
  }

  /**
   * Connecting a UDP socket sends nothing, but selects the source address from the routing table.
   */
  private static @Nullable NetworkInterface defaultInterface() {
    try (var probe = new DatagramSocket()) {
      // This address is in TEST-NET-3, so only the default route matches it.
      probe.connect(new InetSocketAddress("203.0.113.1", HostPort.DEFAULT_PORT));
      return NetworkInterface.getByInetAddress(probe.getLocalAddress());
    } catch (IOException | RuntimeException e) {
      return null;
    }
  }

  private static HostInterface of(NetworkInterface link, boolean hasDefaultRoute) {
    List<Cidr> addresses =
        link.getInterfaceAddresses().reversed().stream()
            .sorted(Comparator.comparing(address -> address.getAddress() instanceof Inet6Address))
            .map(address -> range(address.getAddress(), address.getNetworkPrefixLength()))
            .toList();
    return new HostInterface(link.getName(), isUp(link), hasDefaultRoute, addresses);
  }

  private static Cidr range(InetAddress ip, int prefixLength) {
    return Cidr.parse(Address.of(ip.getAddress(), 0).ipText() + "/" + prefixLength);
  }

  private static boolean isUp(NetworkInterface link) {
    try {
      return link.isUp();
    } catch (SocketException e) {
      return false;
    }
  }
}
