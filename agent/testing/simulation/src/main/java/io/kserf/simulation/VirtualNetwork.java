package io.kserf.simulation;

import io.kserf.swim.Address;
import io.kserf.swim.table.Identities;
import io.kserf.swim.table.Identity;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Carries datagrams and streams between hosts in virtual time. Conditions apply to all links;
 * partitions and severed links are added to them.
 */
public final class VirtualNetwork {
  /** The largest datagram of UDP over IPv4. */
  private static final int MAX_DATAGRAM_BYTES = 65_507;

  /** The time until the first retransmission of a lost segment, in Linux. */
  private static final long RESEND_NANOS = Duration.ofMillis(200).toNanos();

  private static final long HANDSHAKE_RESEND_NANOS = Duration.ofSeconds(1).toNanos();

  private static final int DELAY_FACTOR = 10;
  private static final int FIRST_EPHEMERAL_PORT = 32_768;

  private final VirtualTime time = new VirtualTime();
  private final Trace trace = new Trace(time);
  private final SplittableRandom random;
  private final Map<Address, VirtualHost<?>> hosts = new LinkedHashMap<>();
  private final Map<String, Identity> identities = new HashMap<>();
  private final LinkFaults linkFaults = new LinkFaults();
  private NetworkConditions conditions = NetworkConditions.lan();
  private TrafficWatch trafficWatch = new TrafficWatch() {};

  public VirtualNetwork(long seed) {
    this.random = new SplittableRandom(seed);
  }

  public VirtualTime time() {
    return time;
  }

  public Trace trace() {
    return trace;
  }

  /** Identities that all processes of this network share. */
  Identities identities() {
    return identity -> {
      Identity latest = identities.get(identity.name());
      if (latest != null && latest.equals(identity)) {
        return latest;
      }
      identities.put(identity.name(), identity);
      return identity;
    };
  }

  /** Sets the conditions for everything that is sent from now on. */
  public void setConditions(NetworkConditions newConditions) {
    this.conditions = newConditions;
  }

  /** A new host, on which nothing runs yet. */
  public <P extends HostProcess> VirtualHost<P> host(
      String name, Address address, HostServices.Boot<P> boot) {
    var host = new VirtualHost<>(this, name, address, boot, random.split());
    if (hosts.putIfAbsent(address, host) != null) {
      throw new IllegalArgumentException(address + " is taken");
    }
    return host;
  }

  /** Cuts these hosts off from all others, but not from each other. */
  public void partition(Collection<? extends VirtualHost<?>> side) {
    linkFaults.partition(side);
    trace.line("network", side.size() + " hosts are cut off");
  }

  /** Cuts one direction between two hosts. */
  public void sever(VirtualHost<?> from, VirtualHost<?> to) {
    linkFaults.sever(from.address(), to.address());
    trace.line("network", from.name() + " no longer reaches " + to.name());
  }

  /** Sets whether this host receives nothing, while it can still send. */
  public void setDeaf(VirtualHost<?> host, boolean on) {
    linkFaults.setDeaf(host.address(), on);
    trace.line("network", host.name() + (on ? " receives nothing" : " receives again"));
  }

  /** Sets whether nothing that this host sends arrives, while it still receives. */
  public void setMute(VirtualHost<?> host, boolean on) {
    linkFaults.setMute(host.address(), on);
    trace.line("network", host.name() + (on ? " reaches no host" : " reaches others again"));
  }

  /** Sets the loss on this host's link, in both directions. */
  public void setLoss(VirtualHost<?> host, double share) {
    linkFaults.setLoss(host.address(), share);
    trace.line("network", "%s loses %.0f %%".formatted(host.name(), 100 * share));
  }

  /**
   * Delays everything on this host's link, packets and connections alike. The delay applies to each
   * direction, so a round trip takes twice as much longer. Zero ends the delay.
   */
  public void setDelay(VirtualHost<?> host, Duration oneWay) {
    linkFaults.setDelay(host.address(), oneWay.toNanos());
    trace.line("network", "%s has a delay of %d ms".formatted(host.name(), oneWay.toMillis()));
  }

  /** Takes this host's link down for a while. Everything that arrives meanwhile is lost. */
  public void interrupt(VirtualHost<?> host, Duration outage) {
    setDeaf(host, true);
    setMute(host, true);
    time.after(
        outage.toNanos(),
        () -> {
          setDeaf(host, false);
          setMute(host, false);
        });
  }

  /** Removes all partitions, and all faults of single links and hosts. */
  public void heal() {
    linkFaults.heal();
    trace.line("network", "is whole");
  }

  /** Whether this host has no faults on any of its links. */
  public boolean hasNoFaults(VirtualHost<?> host) {
    return linkFaults.hasNoFaults(host.address());
  }

  /** Whether one host reaches the other, apart from random loss. */
  public boolean reaches(VirtualHost<?> from, VirtualHost<?> to) {
    return linkFaults.reaches(from.address(), to.address());
  }

  /** From now on the watch gets everything that hosts send. */
  public void watch(TrafficWatch watch) {
    trafficWatch = watch;
  }

  /** The current conditions. */
  public NetworkConditions conditions() {
    return conditions;
  }

  VirtualHost<?>.@Nullable Run runAt(Address address) {
    VirtualHost<?> host = hosts.get(address);
    return host == null ? null : host.run();
  }

  /**
   * Whether the machine at this address refuses connections if no process runs; true for unknown
   * addresses.
   */
  boolean hasPower(Address address) {
    VirtualHost<?> host = hosts.get(address);
    return host == null || host.hasPower();
  }

  int ephemeralPort() {
    return random.nextInt(FIRST_EPHEMERAL_PORT, 1 << 16);
  }

  void send(VirtualHost<?>.Run from, Address to, byte[] datagram) {
    if (datagram.length > MAX_DATAGRAM_BYTES) {
      throw new AssertionError(from.name() + " sends a datagram of " + datagram.length + " bytes");
    }
    int sent = from.traffic().sentDatagram(datagram.length);
    trafficWatch.onDatagram(from.address(), to, datagram, sent);
    long queued = from.uplink().queue(datagram.length, time.nowNanos());
    if (queued < 0 || chance(conditions.loss()) || isLostBetween(from.address(), to)) {
      return;
    }
    long held = queued + linkFaults.delayNanosBetween(from.address(), to);
    time.after(held + delay(), () -> arrive(from, to, datagram));
    if (chance(conditions.duplication())) {
      // The receiving process may change the bytes.
      byte[] copy = datagram.clone();
      time.after(held + delay(), () -> arrive(from, to, copy));
    }
  }

  private void arrive(VirtualHost<?>.Run from, Address to, byte[] datagram) {
    var receiver = runAt(to);
    if (receiver != null && linkFaults.reaches(from.address(), to)) {
      trace.datagram(from.name(), receiver.name(), Arrays.hashCode(datagram));
      receiver.onDatagram(from.address(), datagram);
    }
  }

  void sentOnStream(VirtualHost<?>.Run from, Address to, int bytes) {
    trafficWatch.onStreamMessage(from.address(), to, from.traffic().sentOnStream(bytes));
  }

  /** Carries one segment of a stream. A lost one is sent again, after a time that doubles. */
  void segment(Address from, Address to, Runnable arrival) {
    segment(from, to, RESEND_NANOS, arrival);
  }

  /** The same for a segment that opens a connection. */
  void handshake(Address from, Address to, Runnable arrival) {
    segment(from, to, HANDSHAKE_RESEND_NANOS, arrival);
  }

  private void segment(Address from, Address to, long firstResend, Runnable arrival) {
    long delay = conditions.latency().drawNanos(random) + linkFaults.delayNanosBetween(from, to);
    long resend = firstResend;
    while (chance(conditions.loss()) || isLostBetween(from, to)) {
      delay += resend;
      resend *= 2;
      if (delay > Duration.ofMinutes(5).toNanos()) {
        return;
      }
    }
    time.after(
        delay,
        () -> {
          if (linkFaults.reaches(from, to)) {
            arrival.run();
          }
        });
  }

  private boolean isLostBetween(Address from, Address to) {
    return chance(linkFaults.lossBetween(from, to));
  }

  private long delay() {
    Latency latency = conditions.latency();
    return chance(conditions.delayed())
        ? DELAY_FACTOR * latency.longestNanos()
        : latency.drawNanos(random);
  }

  private boolean chance(double share) {
    return share > 0 && random.nextDouble() < share;
  }

  /** For random choices of a test or scenario; it depends on the seed, too. */
  public RandomGenerator random() {
    return random;
  }
}
