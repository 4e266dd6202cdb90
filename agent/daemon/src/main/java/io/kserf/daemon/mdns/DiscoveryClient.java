package io.kserf.daemon.mdns;

import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.dns.DatagramDnsQuery;
import io.netty.handler.codec.dns.DatagramDnsQueryEncoder;
import io.netty.handler.codec.dns.DatagramDnsResponse;
import io.netty.handler.codec.dns.DatagramDnsResponseDecoder;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsSection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Looks for agents: sends a query to all hosts on the link from an ephemeral port, and receives
 * answers for {@link #TIMEOUT}. Use it only on its event loop.
 *
 * @param families the IP versions over which queries are sent
 * @param onFound receives the {@code IP:PORT} of each agent that is found
 */
record DiscoveryClient(
    EventLoop loop,
    MulticastInterface multicast,
    List<StandardProtocolFamily> families,
    ServiceNames names,
    Consumer<String> onFound,
    Log log) {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  void poll() {
    var collector = new ServiceRecordCollector(names);
    var subnets = LocalSubnets.of(multicast.network());
    var failures = new ArrayList<IOException>();
    for (StandardProtocolFamily family : families) {
      try {
        sendQuery(family, collector, subnets);
      } catch (IOException e) {
        failures.add(e);
      }
    }
    if (failures.size() == families.size()) {
      String reason =
          families.isEmpty()
              ? "Must enable at least one of IPv4 and IPv6 querying"
              : failures.getLast().getMessage();
      log.log(Level.ERR, () -> "agent.mdns: Failed to poll for new hosts: " + reason);
    }
  }

  private void sendQuery(
      ProtocolFamily family, ServiceRecordCollector collector, LocalSubnets subnets)
      throws IOException {
    InetSocketAddress group = multicast.group(family);
    boolean ipv6 = family == StandardProtocolFamily.INET6;
    Channel channel =
        MulticastInterface.serve(
            loop,
            multicast.querySocket(family),
            PacketFilter.forAnswers(subnets, ipv6),
            new DatagramDnsQueryEncoder(),
            new DatagramDnsResponseDecoder(),
            new Listener(group, collector));
    channel.writeAndFlush(question(group, names.service()));
    loop.schedule(() -> channel.close(), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  private static DatagramDnsQuery question(InetSocketAddress group, String name) {
    var query = new DatagramDnsQuery(null, group, 0);
    query.setRecursionDesired(false);
    query.setRecord(DnsSection.QUESTION, new DefaultDnsQuestion(name, DnsRecordType.PTR));
    return query;
  }

  /** Combines answers, and sends a query for missing records. */
  private final class Listener extends SimpleChannelInboundHandler<DatagramDnsResponse> {
    private final InetSocketAddress group;
    private final ServiceRecordCollector collector;

    Listener(InetSocketAddress group, ServiceRecordCollector collector) {
      this.group = group;
      this.collector = collector;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, DatagramDnsResponse response) {
      collector.add(response).ifPresent(service -> follow(context, service));
    }

    private void follow(
        ChannelHandlerContext context, ServiceRecordCollector.DiscoveredService service) {
      Optional<String> address = service.address();
      if (address.isPresent() && service.markReported()) {
        onFound.accept(address.get());
      } else if (address.isEmpty() && service.markQueried()) {
        context.writeAndFlush(question(group, service.name()));
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      // Ignore invalid answers, which any host can send.
    }
  }
}
