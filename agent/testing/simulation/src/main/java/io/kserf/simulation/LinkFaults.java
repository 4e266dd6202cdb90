package io.kserf.simulation;

import io.kserf.swim.Address;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Which hosts reach each other: partitions, severed and slow links, hosts that only receive or only
 * send.
 */
final class LinkFaults {
  private final Map<Address, Integer> islands = new HashMap<>();
  private final Set<Link> severed = new HashSet<>();
  private final Set<Address> deaf = new HashSet<>();
  private final Set<Address> mute = new HashSet<>();
  private final Map<Address, Double> losses = new HashMap<>();
  private final Map<Address, Long> delayNanos = new HashMap<>();
  private int islandCount;

  private record Link(Address from, Address to) {}

  void partition(Collection<? extends VirtualHost<?>> side) {
    int island = ++islandCount;
    side.forEach(host -> islands.put(host.address(), island));
  }

  void sever(Address from, Address to) {
    severed.add(new Link(from, to));
  }

  void setDeaf(Address host, boolean on) {
    set(deaf, host, on);
  }

  void setMute(Address host, boolean on) {
    set(mute, host, on);
  }

  private static void set(Set<Address> hosts, Address host, boolean on) {
    if (on) {
      hosts.add(host);
    } else {
      hosts.remove(host);
    }
  }

  void setLoss(Address host, double share) {
    if (share > 0) {
      losses.put(host, share);
    } else {
      losses.remove(host);
    }
  }

  void setDelay(Address host, long nanos) {
    if (nanos > 0) {
      delayNanos.put(host, nanos);
    } else {
      delayNanos.remove(host);
    }
  }

  void heal() {
    delayNanos.clear();
    islands.clear();
    severed.clear();
    deaf.clear();
    mute.clear();
    losses.clear();
  }

  boolean reaches(Address from, Address to) {
    return allLinksOpen()
        || islands.getOrDefault(from, 0).equals(islands.getOrDefault(to, 0))
            && !severed.contains(new Link(from, to))
            && !mute.contains(from)
            && !deaf.contains(to);
  }

  /** The hot path of a large cluster. */
  private boolean allLinksOpen() {
    return islands.isEmpty() && severed.isEmpty() && mute.isEmpty() && deaf.isEmpty();
  }

  /** The loss on this link, in addition to that of the whole network. */
  double lossBetween(Address from, Address to) {
    if (losses.isEmpty()) {
      return 0;
    }
    double arrives = (1 - losses.getOrDefault(from, 0.0)) * (1 - losses.getOrDefault(to, 0.0));
    return 1 - arrives;
  }

  /** The delay on this link, in addition to the latency of the whole network. */
  long delayNanosBetween(Address from, Address to) {
    return delayNanos.isEmpty()
        ? 0
        : delayNanos.getOrDefault(from, 0L) + delayNanos.getOrDefault(to, 0L);
  }

  /** Whether this host has no faults on any of its links. */
  boolean hasNoFaults(Address host) {
    return islands.isEmpty()
        && !deaf.contains(host)
        && !mute.contains(host)
        && !losses.containsKey(host)
        && !delayNanos.containsKey(host)
        && severed.stream().noneMatch(link -> link.from.equals(host) || link.to.equals(host));
  }
}
