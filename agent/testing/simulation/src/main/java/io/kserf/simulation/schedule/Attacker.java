package io.kserf.simulation.schedule;

import com.sun.management.ThreadMXBean;
import io.kserf.simulation.HostProcess;
import io.kserf.simulation.HostServices;
import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.cluster.OracleViolatedException;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.swim.Address;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.MessageCodec;
import io.kserf.swim.wire.PacketCodec;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An attacker that poses as a member, records the packets that it receives, and sends forged and
 * replayed packets to its victims for a while. In an encrypted cluster it has the key.
 */
final class Attacker implements HostProcess {
  private static final String RULE = "no input costs more than its bound";

  /**
   * The most that a member may allocate and send for one input: a few times the maximum
   * decompressed size, and one reply to each message that fits into a packet. See
   * docs/concepts/security.md.
   */
  private static final long MAX_BYTES_ALLOCATED = 16 << 20;

  private static final long MAX_BYTES_SENT = 271 * 1_500;

  private static final long PAUSE_NANOS = Duration.ofMillis(20).toNanos();
  private static final int MAX_RECORDED = 64;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final HostServices host;
  private final List<VirtualHost<SerfProcess>> victims;
  private final Forgery forgery;
  private final PacketCodec packets;
  private final List<byte[]> recorded = new ArrayList<>();
  private final long endNanos;

  private Attacker(
      HostServices host, List<VirtualHost<SerfProcess>> victims, Forgery forgery, Duration time) {
    this.host = host;
    this.victims = victims;
    this.forgery = forgery;
    this.packets = forgery.packets();
    this.endNanos = host.timers().nowNanos() + time.toNanos();
  }

  /** Sends the victims alive messages for nonexistent members, 100 per packet. */
  static void invent(VirtualCluster cluster, List<VirtualHost<SerfProcess>> victims, int hundreds) {
    if (victims.isEmpty()) {
      return;
    }
    Address address = anyAddress(cluster);
    var timers = cluster.time();
    var forgery = new Forgery(address, cluster, timers::epochMicros, cluster.random());
    for (int i = 0; i < hundreds; i++) {
      victims.get(i % victims.size()).process().onDatagram(address, forgery.inventedMembers());
    }
  }

  private static Address anyAddress(VirtualCluster cluster) {
    RandomGenerator random = cluster.random();
    return Address.ipv4(
        10, 128 + random.nextInt(128), random.nextInt(256), random.nextInt(1, 255), 7946);
  }

  /** Starts an attack on these members. */
  static void attack(
      VirtualCluster cluster, List<VirtualHost<SerfProcess>> victims, Duration time) {
    Address address = anyAddress(cluster);
    cluster
        .network()
        .host(
            "attacker at " + address,
            address,
            host ->
                new Attacker(
                    host,
                    victims,
                    new Forgery(address, cluster, host.timers()::epochMicros, host.random()),
                    time))
        .start();
  }

  @Override
  public void start() {
    victims.stream()
        .filter(VirtualHost::isAtWork)
        .forEach(victim -> send(victim, forgery.introduction()));
    strike();
  }

  private void strike() {
    var victim = victims.get(host.random().nextInt(victims.size()));
    if (victim.isAtWork()) {
      switch (host.random().nextInt(8)) {
        case 0 -> victim.process().onStream(host.address(), forgery.pushPull());
        case 1 -> replay(victim);
        default -> send(victim, forgery.datagram());
      }
    }
    if (host.timers().nowNanos() < endNanos) {
      host.timers().after(PAUSE_NANOS, this::strike);
    }
  }

  private void replay(VirtualHost<SerfProcess> victim) {
    if (!recorded.isEmpty()) {
      send(victim, recorded.get(host.random().nextInt(recorded.size())));
    }
  }

  private void send(VirtualHost<SerfProcess> victim, byte[] datagram) {
    long allocated = THREADS.getCurrentThreadAllocatedBytes();
    long sent = victim.traffic().datagramBytesSent();
    victim.process().onDatagram(host.address(), datagram.clone());
    check(
        victim,
        "allocates",
        THREADS.getCurrentThreadAllocatedBytes() - allocated,
        MAX_BYTES_ALLOCATED);
    check(victim, "sends", victim.traffic().datagramBytesSent() - sent, MAX_BYTES_SENT);
  }

  private static void check(VirtualHost<SerfProcess> victim, String what, long bytes, long most) {
    if (bytes > most) {
      throw new OracleViolatedException(
          RULE, "%s %s %,d bytes for one packet".formatted(victim.name(), what, bytes));
    }
  }

  /** Answers pings, so that it stays a member, and records what it receives. */
  @Override
  public void onDatagram(Address from, byte[] datagram) {
    if (recorded.size() == MAX_RECORDED) {
      recorded.removeFirst();
    }
    recorded.add(datagram.clone());
    if (host.timers().nowNanos() < endNanos) {
      packets.decode(datagram, new PingsOnly(from));
    }
  }

  @Override
  public byte @Nullable [] onStream(Address from, byte[] request) {
    return null;
  }

  private final class PingsOnly implements PacketCodec.Sink {
    private final Address from;

    PingsOnly(Address from) {
      this.from = from;
    }

    @Override
    public void onMessage(Message message) {
      if (message instanceof Message.Ping ping) {
        byte[] ack = MessageCodec.encode(new Message.Ack(ping.seqNo(), null));
        host.network().send(from, packets.encode(ack, false));
      }
    }

    @Override
    public void onMalformed(io.kserf.swim.MalformedMessageException cause) {}
  }
}
