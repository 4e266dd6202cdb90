package io.kserf.interop;

import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitLog;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.interop.Hosts.Side;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Agents of both kinds on separate hosts find each other by multicast DNS. */
@Tag("full")
class DiscoveryIT {
  // Without this, HashiCorp's agent logs that it cannot send its queries over IPv6.
  private static final String ON_ETH0 = "-mdns-iface=eth0";

  @RegisterExtension final Hosts hosts = new Hosts();
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  /**
   * An agent tries a discovered address only once: long timeouts let it answer on a busy machine.
   */
  @BeforeEach
  void useLongTimeouts() {
    cluster.inProfile("wan");
  }

  private AgentPeer agent(String name, HostAddress hostAddress, Binary kind, String... flags) {
    var all = new ArrayList<>(List.of("-discover=dc1"));
    all.addAll(List.of(flags));
    return cluster.agent(name, hostAddress, kind, all.toArray(String[]::new));
  }

  @Test
  void theirsFindsOurs() {
    AgentPeer ours = agent("ours", hosts.host(Side.LEFT), Binary.KSERF, ON_ETH0);
    AgentPeer theirs = agent("theirs", hosts.host(Side.RIGHT), Binary.SERF, ON_ETH0);
    awaitAllAlive(ours, theirs);
    awaitLog(theirs, "agent.mdns: Joined ");
  }

  @Test
  void bothFindEachOtherByIpv6Alone() {
    String only = "-mdns-disable-ipv4";
    AgentPeer ours = agent("ours", hosts.ipv6Host(Side.LEFT), Binary.KSERF, ON_ETH0, only);
    AgentPeer theirs = agent("theirs", hosts.ipv6Host(Side.RIGHT), Binary.SERF, ON_ETH0, only);
    AgentPeer third = agent("third", hosts.ipv6Host(Side.RIGHT), Binary.KSERF, ON_ETH0, only);
    awaitAllAlive(ours, theirs, third);
    awaitLog(third, "agent.mdns: Joined ");
  }

  @Test
  void severalOnOneHostAreFound() {
    HostAddress first = hosts.host(Side.LEFT);
    AgentPeer ours = agent("ours", first, Binary.KSERF, ON_ETH0);
    AgentPeer theirs = agent("theirs", beside(first, 1), Binary.SERF, ON_ETH0);
    AgentPeer third = agent("third", beside(first, 2), Binary.KSERF, ON_ETH0);
    awaitAllAlive(ours, theirs, third);
    AgentPeer fourth = agent("fourth", hosts.host(Side.RIGHT), Binary.SERF, ON_ETH0);
    AgentPeer fifth = agent("fifth", hosts.host(Side.RIGHT), Binary.KSERF, ON_ETH0);
    awaitAllAlive(ours, theirs, third, fourth, fifth);
  }

  private static HostAddress beside(HostAddress hostAddress, int ports) {
    String ip = hostAddress.address().substring(0, hostAddress.address().indexOf(':'));
    return new HostAddress(
        "0.0.0.0:" + (7946 + ports),
        ip + ":" + (7946 + ports),
        "127.0.0.1:" + (7373 + ports),
        hostAddress.commandPrefix());
  }

  @Test
  void agentsOfAnotherClusterAreIgnored() {
    AgentPeer ours = agent("ours", hosts.host(Side.LEFT), Binary.KSERF, ON_ETH0);
    AgentPeer other =
        cluster.agent("other", hosts.host(Side.RIGHT), Binary.KSERF, ON_ETH0, "-discover=dc2");
    AgentPeer same = agent("same", hosts.host(Side.RIGHT), Binary.KSERF, ON_ETH0);
    awaitAllAlive(ours, same);
    assertThat(ours.sees(other)).isEmpty();
    assertThat(other.members()).hasSize(1);
  }
}
