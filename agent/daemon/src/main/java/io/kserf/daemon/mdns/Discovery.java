package io.kserf.daemon.mdns;

import io.kserf.daemon.agent.Agent;
import io.kserf.daemon.agent.AgentException;
import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.Setting;
import io.kserf.node.address.HostName;
import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.handler.codec.dns.DatagramDnsQueryDecoder;
import io.netty.handler.codec.dns.DatagramDnsResponseEncoder;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Implements {@code -discover} on a dedicated thread. Makes this agent discoverable on the local
 * link, and polls for other agents at startup and then every minute.
 */
public final class Discovery implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(60);
  private static final String NO_LISTENERS = "No multicast listeners could be started";

  private final EventLoopGroup group =
      new NioEventLoopGroup(1, new DefaultThreadFactory("kserf-mdns", true));
  private final ExecutorService joiner =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("kserf-mdns-join").factory());

  private Discovery() {}

  /**
   * Starts answering queries and polling for agents.
   *
   * @throws AgentException if the agent can listen on neither IPv4 nor IPv6
   */
  public static Discovery start(AgentConfig config, Agent agent, Log log) {
    var discovery = new Discovery();
    try {
      discovery.run(config, agent, log);
      return discovery;
    } catch (IOException e) {
      discovery.close();
      throw AgentException.discovery(String.valueOf(e.getMessage()));
    } catch (RuntimeException | Error e) {
      discovery.close();
      throw e;
    }
  }

  private void run(AgentConfig config, Agent agent, Log log) throws IOException {
    String cluster = config.get(Setting.DISCOVER);
    MulticastInterface multicast = interfaceOf(config);
    log.log(
        Level.INFO,
        () -> "agent: Starting mDNS listener on interface " + multicast.network().getName());
    ServiceNames names = namesOf(cluster, agent);
    Address address = agent.serf().localMember().address().unmapped();
    var records = new ServiceRecords(names, cluster, address.ip(), address.port());
    EventLoop loop = group.next();
    listen(loop, multicast, records);
    boolean replay = config.get(Setting.REPLAY_ON_JOIN);
    var peers =
        new DiscoveredPeers(
            address.toString(), loop, joiner, addresses -> agent.join(addresses, replay), log);
    var client = new DiscoveryClient(loop, multicast, families(config), names, peers::add, log);
    loop.scheduleAtFixedRate(client::poll, 0, POLL_INTERVAL.toSeconds(), TimeUnit.SECONDS);
  }

  private static MulticastInterface interfaceOf(AgentConfig config) throws IOException {
    String name = config.get(Setting.MDNS_INTERFACE);
    return MulticastInterface.named(name.isEmpty() ? config.get(Setting.INTERFACE) : name)
        .orElseThrow(
            () ->
                new IOException(NO_LISTENERS + " (no multicast interface is up: set -mdns-iface)"));
  }

  private static ServiceNames namesOf(String cluster, Agent agent) throws IOException {
    try {
      return ServiceNames.of(
          cluster, agent.serf().localMember().name(), HostName.local().orElse("localhost"));
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "each label in the cluster, node and host names must have 1 to 63 bytes", e);
    }
  }

  private static void listen(EventLoop loop, MulticastInterface multicast, ServiceRecords records)
      throws IOException {
    var subnets = LocalSubnets.of(multicast.network());
    var failures = new ArrayList<String>();
    for (var family : List.of(StandardProtocolFamily.INET, StandardProtocolFamily.INET6)) {
      try {
        MulticastInterface.serve(
            loop,
            multicast.groupSocket(family),
            PacketFilter.forQuestions(subnets, family == StandardProtocolFamily.INET6),
            new DatagramDnsResponseEncoder(),
            new DatagramDnsQueryDecoder(),
            new Responder(records));
      } catch (IOException e) {
        failures.add(e.getMessage());
      }
    }
    if (failures.size() == 2) {
      String name = multicast.network().getName();
      throw new IOException(
          NO_LISTENERS + " (on " + name + ": " + String.join("; ", failures) + ")");
    }
  }

  private static List<StandardProtocolFamily> families(AgentConfig config) {
    var families = new ArrayList<StandardProtocolFamily>();
    if (!config.get(Setting.MDNS_DISABLE_IPV4)) {
      families.add(StandardProtocolFamily.INET);
    }
    if (!config.get(Setting.MDNS_DISABLE_IPV6)) {
      families.add(StandardProtocolFamily.INET6);
    }
    return families;
  }

  /** Stops answering queries and looking for agents. */
  @Override
  public void close() {
    joiner.shutdownNow();
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
