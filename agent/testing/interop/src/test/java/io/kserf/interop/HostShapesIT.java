package io.kserf.interop;

import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitLog;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.Patience;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Agents of both kinds on hosts with the same interfaces, without a configured name or address:
 * they choose the same address to advertise, listen on the same addresses, and form one cluster.
 */
@Tag("full")
class HostShapesIT {
  private static final String IPV4 =
      "ip addr add 10.77.0.%1$d/24 dev eth0; ip route add default via 10.77.0.254;";
  private static final String IPV6 =
      "ip addr add fd77::%1$d/64 dev eth0 nodad; ip -6 route add default via fd77::fe;";
  private static final String DOCKER =
      "ip link add docker0 type bridge; ip link set docker0 up;"
          + "ip addr add 172.17.0.1/16 dev docker0;";

  enum Shape {
    IPV4_ONLY(IPV4, "10.77.0.%d"),
    IPV6_ONLY(IPV6, "[fd77::%d]"),
    IPV4_AND_IPV6(IPV4 + IPV6, "10.77.0.%d", "[fd77::%d]"),
    IPV6_SWITCHED_OFF(
        "for all in /proc/sys/net/ipv6/conf/*/disable_ipv6; do echo 1 > $all; done;" + IPV4,
        "10.77.0.%d"),
    SEVERAL_ADDRESSES(
        IPV4 + "ip addr add 10.78.0.%1$d/24 dev eth0; ip addr add 10.79.0.%1$d/16 dev eth0",
        "10.79.0.%d",
        "10.78.0.%d",
        "10.77.0.%d"),
    DOCKER_BESIDE_THE_NETWORK(DOCKER + IPV4, "10.77.0.%d"),
    PUBLIC_IPV4_WITH_DOCKER(
        DOCKER
            + "ip addr add 88.77.0.%1$d/24 dev eth0; ip route add default via 88.77.0.254;"
            + IPV6,
        "[fd77::%d]",
        "88.77.0.%d");

    private final String setup;
    private final List<String> addresses;

    /**
     * @param addresses all addresses on which the agent listens; it advertises the first
     */
    Shape(String setup, String... addresses) {
      this.setup = setup;
      this.addresses = List.of(addresses);
    }
  }

  @RegisterExtension final Hosts hosts = new Hosts();
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  /**
   * An agent tries a discovered address only once: long timeouts let it answer on a busy machine.
   */
  @BeforeEach
  void useLongTimeouts() {
    cluster.inProfile("wan");
  }

  private AgentPeer agent(String name, Shape shape, Binary kind) {
    HostAddress hostAddress = hosts.host(name, shape.setup, shape.addresses.getFirst());
    return cluster.agent(name, hostAddress, kind, "-discover=dc1");
  }

  @ParameterizedTest
  @EnumSource
  void bothAgentsFindTheSameAddressAndEachOther(Shape shape) {
    AgentPeer theirs = agent("theirs", shape, Binary.SERF);
    AgentPeer ours = agent("ours", shape, Binary.KSERF);
    awaitAllAlive(theirs, ours);
    awaitLog(ours, "Starting mDNS listener on interface eth0");
    awaitLog(ours, "mDNS cluster: dc1");
    for (AgentPeer observer : List.of(theirs, ours)) {
      assertThat(observer.sees(theirs).orElseThrow().address()).isEqualTo(theirs.address());
      assertThat(observer.sees(ours).orElseThrow().address()).isEqualTo(ours.address());
    }
    for (String address : shape.addresses) {
      assertThat(theirs.run("join", address.formatted(2) + ":7946")).contains("Successfully");
      assertThat(ours.run("join", address.formatted(1) + ":7946")).contains("Successfully");
    }
  }

  /** It would have to wait for the answer, which may never come. */
  @Test
  void anAgentAsksNoNameServerWhenItStarts() {
    HostAddress hostAddress = hosts.host("ours", IPV4, Shape.IPV4_ONLY.addresses.getFirst());

    cluster.agent("ours", hostAddress, Binary.KSERF);

    var sent =
        CommandRun.run(
            Patience.DEADLINE,
            Stream.concat(
                    hostAddress.commandPrefix().stream(),
                    Stream.of("awk", "/^Udp: [0-9]/ { print $5 }", "/proc/net/snmp"))
                .toList());
    assertThat(sent.out()).as("datagrams that left the host").isEqualTo("0\n");
  }
}
