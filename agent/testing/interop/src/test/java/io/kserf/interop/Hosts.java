package io.kserf.interop;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A test's hosts, each with its own interface and addresses, on two switches that are connected by
 * a link. The hosts are network namespaces, so agents can bind to all addresses, and links can be
 * cut.
 */
final class Hosts implements BeforeEachCallback {
  /** The switch that a host is plugged into. */
  enum Side {
    LEFT,
    RIGHT
  }

  private final List<Namespace> namespaces = new ArrayList<>();

  /** The first namespace, which holds both switches. */
  private Namespace middle() {
    if (namespaces.isEmpty()) {
      Namespace middle = Namespace.create();
      namespaces.add(middle);
      middle.run(
          """
          for side in LEFT RIGHT; do
            ip link add $side type bridge mcast_snooping 0
            ip link set $side up
          done
          ip addr add 10.77.0.254/24 dev LEFT
          ip link add cable type veth peer name elbac
          ip link set cable master LEFT up
          ip link set elbac master RIGHT up
          """);
    }
    return namespaces.getFirst();
  }

  /** A prefix that runs a command where all hosts are reachable, even while the link is cut. */
  List<String> outside() {
    return middle().commandPrefix();
  }

  /** A host whose agent gossips on every address, as {@code serf agent} does by default. */
  HostAddress host(Side side) {
    Namespace host = plugIn(side);
    middle().run("ip route add 10.77.0.%d/32 dev %s".formatted(number(), side));
    return new HostAddress(
        "0.0.0.0:7946", "10.77.0." + number() + ":7946", "127.0.0.1:7373", host.commandPrefix());
  }

  /** A host whose agent gossips on an IPv6 address. */
  HostAddress ipv6Host(Side side) {
    Namespace host = plugIn(side);
    String address = "[fd77::" + number() + "]:7946";
    return new HostAddress(address, address, "[::1]:7373", host.commandPrefix());
  }

  /**
   * A host with custom interfaces, whose agent has no configured name or address. The host's name
   * does not resolve.
   *
   * @param setup a script that gives {@code eth0}, which is up, its addresses and routes; here and
   *     in the address, {@code %1$d} is the host's number
   * @param address where the other members reach the agent
   */
  HostAddress host(String name, String setup, String address) {
    Namespace host = plugIn(Side.LEFT, setup);
    var commandPrefix = new ArrayList<>(host.commandPrefix());
    commandPrefix.addAll(List.of("unshare", "-u", "sh", "-c", "hostname $0; exec \"$@\"", name));
    return new HostAddress(
        "", address.formatted(number()) + ":7946", "127.0.0.1:7373", commandPrefix);
  }

  private Namespace plugIn(Side side) {
    return plugIn(
        side,
        """
        ip addr add 10.77.0.%1$d/24 dev eth0
        ip addr add fd77::%1$d/64 dev eth0 nodad
        ip route add default via 10.77.0.254
        """);
  }

  private Namespace plugIn(Side side, String setup) {
    Namespace middle = middle();
    Namespace host = middle.another();
    namespaces.add(host);
    String port = "port" + number();
    middle.run(
        "ip link add %s type veth peer name eth0 netns %d".formatted(port, host.pid())
            + "; ip link set %s master %s up".formatted(port, side));
    // An interface that was just set up has neither a route nor a source address for IPv6
    // multicast.
    host.run(
        """
        echo 0 > /proc/sys/net/ipv6/conf/eth0/accept_dad
        ip link set lo up
        ip link set eth0 up
        %s
        has_ipv6_multicast() {
          ip -6 route show table all | grep -q "^multicast .*dev eth0" &&
            ip -6 addr show dev eth0 scope link -tentative | grep -q inet6
        }
        until [ ! -s /proc/net/if_inet6 ] || has_ipv6_multicast; do
          sleep 0.05
        done
        """
            .formatted(setup.formatted(number())));
    return host;
  }

  /** The number of the most recently added host, starting at 1. */
  private int number() {
    return namespaces.size() - 1;
  }

  /** Silently drops all packets between the two switches. */
  void cut() {
    middle().run("ip link set cable down");
  }

  /** Takes a host off the network, as when its power is cut. */
  void turnOff(HostAddress host) {
    String number = host.address().replaceFirst(".*\\.(\\d+):.*", "$1");
    middle().run("ip link set port%s down".formatted(number));
  }

  /** Drops what the other hosts send to this one from now on. What it sends still arrives. */
  void cutWayTo(HostAddress host) {
    String number = host.address().replaceFirst(".*\\.(\\d+):.*", "$1");
    namespaces
        .get(Integer.parseInt(number))
        .run(
            """
            ip rule add pref 1 iif eth0 from 10.77.0.0/25 blackhole
            ip rule add pref 2 lookup local
            ip rule del pref 0
            """);
  }

  /** Silently drops packets larger than this MTU between the two switches. */
  void narrow(int mtu) {
    middle().run("ip link set cable mtu %1$d; ip link set elbac mtu %1$d".formatted(mtu));
  }

  void mend() {
    middle().run("ip link set cable up");
  }

  /**
   * Removes the hosts only after the test's other extensions have finished, because an agent
   * without its network would log errors.
   */
  @Override
  public void beforeEach(ExtensionContext context) {
    context
        .getStore(ExtensionContext.Namespace.create(Hosts.class))
        .put(this, (AutoCloseable) this::close);
  }

  private void close() {
    namespaces.forEach(Namespace::close);
    namespaces.clear();
  }
}
