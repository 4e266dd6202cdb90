package io.kserf.simulation;

import io.kserf.swim.Address;
import io.kserf.swim.table.Identities;
import io.kserf.swim.table.Identity;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Carries packets and streams between hosts in virtual time. The {@link NetworkConditions} apply to
 * all links. Partitions and faults of single links apply in addition.
 */
public final class VirtualNetwork {
  /** The maximum UDP payload over IPv4. */
  private static final int MAX_DATAGRAM_BYTES = 65_507;

  /** The time after which Linux first retransmits a lost segment. */
  private static final long RESEND_NANOS = Duration.ofMillis(200).toNanos();

  private static final long HANDSHAKE_RESEND_NANOS = Duration.ofSeconds(1).toNanos();

  private static final int DELAY_FACTOR = 10;
  private static final int FIRST_EPHEMERAL_PORT = 32_768;

  private final VirtualTime time = new VirtualTime();
  private final Trace trace = new Trace(time);
  private final SplittableRandom random;
  private final Map<Address, VirtualHost<?>> hosts = new LinkedHashMap<>();
  private final Map<String, Identity> identities = new HashMap<>();
  private final Map<Address, Integer> islands = new HashMap<>();
  private final Set<Link> severed = new HashSet<>();
  private final Set<Address> deaf = new HashSet<>();
  private final Set<Address> mute = new HashSet<>();
  private final Map<Address, Double> losses = new HashMap<>();
  private final Map<Address, Long> delayNanos = new HashMap<>();
  private int islandCount;
  private NetworkConditions conditions = NetworkConditions.lan();
  private TrafficWatch trafficWatch = new TrafficWatch() {};

  private record Link(Address from, Address to) {}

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

  /** Adds a host without starting a process on it. */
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
    int island = ++islandCount;
    side.forEach(host -> islands.put(host.address(), island));
    trace.line("network", side.size() + " hosts are cut off");
  }

  /** Cuts one direction between two hosts. */
  public void sever(VirtualHost<?> from, VirtualHost<?> to) {
    severed.add(new Link(from.address(), to.address()));
    trace.line("network", from.name() + " no longer reaches " + to.name());
  }

  /** Drops, or stops dropping, everything sent to this host. The host can still send. */
  public void setDeaf(VirtualHost<?> host, boolean on) {
    include(deaf, host.address(), on);
    trace.line("network", host.name() + (on ? " receives nothing" : " receives again"));
  }

  /** Drops, or stops dropping, everything that this host sends. The host can still receive. */
  public void setMute(VirtualHost<?> host, boolean on) {
    include(mute, host.address(), on);
    trace.line("network", host.name() + (on ? " reaches no host" : " reaches others again"));
  }

  /** Sets the loss on this host's link, in both directions. */
  public void setLoss(VirtualHost<?> host, double share) {
    losses.compute(host.address(), (_, _) -> share > 0 ? share : null);
    trace.line("network", "%s loses %.0f %%".formatted(host.name(), 100 * share));
  }

  /**
   * Delays all UDP and TCP traffic on this host's link. The delay applies in each direction, so it
   * counts twice in a round trip. Zero removes the delay.
   */
  public void setDelay(VirtualHost<?> host, Duration oneWay) {
    delayNanos.compute(host.address(), (_, _) -> oneWay.isPositive() ? oneWay.toNanos() : null);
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
    islands.clear();
    severed.clear();
    deaf.clear();
    mute.clear();
    losses.clear();
    delayNanos.clear();

    trace.line("network", "all faults are removed");
  }

  /** Whether this host has no faults on any of its links. */
  public boolean hasNoFaults(VirtualHost<?> host) {
    Address address = host.address();
    return islands.isEmpty()
        && !deaf.contains(address)
        && !mute.contains(address)
        && !losses.containsKey(address)
        && !delayNanos.containsKey(address)
        && severed.stream().noneMatch(link -> link.from.equals(address) || link.to.equals(address));
  }

  /** Whether one host reaches the other, apart from random loss. */
  public boolean reaches(VirtualHost<?> from, VirtualHost<?> to) {
    return reaches(from.address(), to.address());
  }

  /** Registers the observer of everything that hosts send from now on. */
  public void watch(TrafficWatch watch) {
    trafficWatch = watch;
  }

  public NetworkConditions conditions() {
    return conditions;
  }

  VirtualHost<?>.@Nullable Run runAt(Address address) {
    VirtualHost<?> host = hosts.get(address);
    return host == null ? null : host.run();
  }

  /**
   * Whether the machine is powered on, and therefore refuses connections while no process runs.
   * Unknown addresses count as powered on.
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
      throw new AssertionError(from.name() + " sends a packet of " + datagram.length + " bytes");
    }
    int sent = from.traffic().sentDatagram(datagram.length);
    trafficWatch.onDatagram(from.address(), to, datagram, sent);
    if (chance(conditions.loss()) || isLostBetween(from.address(), to)) {
      return;
    }
    long held = delayNanosBetween(from.address(), to);
    time.after(held + delay(), () -> arrive(from, to, datagram));
    if (chance(conditions.duplication())) {
      // The receiving process may change the bytes.
      byte[] copy = datagram.clone();
      time.after(held + delay(), () -> arrive(from, to, copy));
    }
  }

  private void arrive(VirtualHost<?>.Run from, Address to, byte[] datagram) {
    var receiver = runAt(to);
    if (receiver != null && reaches(from.address(), to)) {
      trace.datagram(from.name(), receiver.name(), Arrays.hashCode(datagram));
      receiver.onDatagram(from.address(), datagram);
    }
  }

  void sentOnStream(VirtualHost<?>.Run from, Address to, int bytes) {
    trafficWatch.onStreamMessage(from.address(), to, from.traffic().sentOnStream(bytes));
  }

  /** Carries one segment of a stream. A lost segment is retransmitted with exponential backoff. */
  void segment(Address from, Address to, Runnable arrival) {
    segment(from, to, RESEND_NANOS, arrival);
  }

  /** Carries the segment that opens a connection, which has a longer retransmission timeout. */
  void handshake(Address from, Address to, Runnable arrival) {
    segment(from, to, HANDSHAKE_RESEND_NANOS, arrival);
  }

  private void segment(Address from, Address to, long firstResend, Runnable arrival) {
    long delay = latency() + delayNanosBetween(from, to);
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
          if (reaches(from, to)) {
            arrival.run();
          }
        });
  }

  private boolean isLostBetween(Address from, Address to) {
    if (losses.isEmpty()) {
      return false;
    }
    double arrives = (1 - losses.getOrDefault(from, 0.0)) * (1 - losses.getOrDefault(to, 0.0));
    return chance(1 - arrives);
  }

  private long delayNanosBetween(Address from, Address to) {
    return delayNanos.isEmpty()
        ? 0
        : delayNanos.getOrDefault(from, 0L) + delayNanos.getOrDefault(to, 0L);
  }

  private boolean reaches(Address from, Address to) {
    // A large simulation spends most of its time without faults, so it skips the lookups.
    if (islands.isEmpty() && severed.isEmpty() && mute.isEmpty() && deaf.isEmpty()) {
      return true;
    }
    return islands.getOrDefault(from, 0).equals(islands.getOrDefault(to, 0))
        && !severed.contains(new Link(from, to))
        && !mute.contains(from)
        && !deaf.contains(to);
  }

  private static void include(Set<Address> set, Address host, boolean included) {
    if (included) {
      set.add(host);
    } else {
      set.remove(host);
    }
  }

  private long delay() {
    return chance(conditions.delayed())
        ? DELAY_FACTOR * conditions.maxLatency().toNanos()
        : latency();
  }

  private long latency() {
    long min = conditions.minLatency().toNanos();
    return min + random.nextLong(conditions.maxLatency().toNanos() - min + 1);
  }

  private boolean chance(double share) {
    return share > 0 && random.nextDouble() < share;
  }

  /** The source of a test's random choices, which derives from the seed. */
  public RandomGenerator random() {
    return random;
  }
}
