package io.kserf.serf;

import io.kserf.serf.instance.SerfInstance;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.ManualTime;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.SwimException;
import io.kserf.swim.membership.JoinTarget;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.ConnectFailedException;
import io.kserf.swim.runtime.Network;
import io.kserf.swim.table.Identities;
import io.kserf.swim.wire.PortState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Instances of Serf that are connected in memory. Each packet takes a millisecond. */
public final class SerfTestCluster {
  private static final Duration LATENCY = Duration.ofMillis(1);

  public final ManualTime timers = new ManualTime();
  private final Map<Address, Peer> reachable = new LinkedHashMap<>();
  private int started;

  /** The network drops larger packets, like a path with a small MTU. */
  int maxPacketBytes = Integer.MAX_VALUE;

  /** A receiver of packets. */
  public interface Peer {
    void onDatagram(Address from, byte[] datagram);

    byte @Nullable [] onStream(Address from, byte[] request);
  }

  /** One instance, and everything that it reported. */
  public final class Node implements Network, Peer {
    public final Address address;
    public final Observations seen = new Observations();
    public final Keyring keyring;
    public final SerfInstance serf;
    private final List<Address> lost = new ArrayList<>();
    private final List<Address> silent = new ArrayList<>();
    private final Map<Address, Duration> slow = new HashMap<>();

    Node(SwimConfig membership, SerfEngineConfig settings, Keyring keyring, Snapshot snapshot) {
      this.address = membership.advertise();
      this.keyring = keyring;
      this.serf =
          new SerfInstance(
              settings,
              membership,
              keyring,
              snapshot,
              this,
              timers,
              seen,
              seen,
              seen,
              Identities.unshared(),
              new SplittableRandom(++started),
              new SplittableRandom(-started));
    }

    @Override
    public void send(Address to, byte[] datagram) {
      after(
          () -> {
            Peer receiver = reachable.get(to);
            if (receiver != null
                && reachable.containsValue(this)
                && !lost.contains(to)
                && datagram.length <= maxPacketBytes) {
              receiver.onDatagram(address, datagram);
            }
          });
    }

    @Override
    public void exchange(
        Address to, byte[] request, Duration timeout, CompletionHandler<byte[]> reply) {
      if (silent.contains(to)) {
        timers.after(
            timeout.toNanos(),
            () -> reply.failed(new ConnectFailedException("i/o timeout", null, PortState.SILENT)));
        return;
      }
      timers.after(
          slow.getOrDefault(to, LATENCY).toNanos(),
          () -> {
            Peer receiver = reachable.containsValue(this) ? reachable.get(to) : null;
            byte[] answer = receiver == null ? null : receiver.onStream(address, request);
            if (receiver == null) {
              reply.failed(
                  new ConnectFailedException(
                      to + " refused the connection", null, PortState.CLOSED));
            } else if (answer == null) {
              reply.failed(new SwimException("EOF"));
            } else {
              after(() -> reply.succeeded(answer));
            }
          });
    }

    private void after(Runnable task) {
      timers.after(LATENCY.toNanos(), task);
    }

    @Override
    public void onDatagram(Address from, byte[] datagram) {
      serf.onDatagram(from, datagram);
    }

    @Override
    public byte @Nullable [] onStream(Address from, byte[] request) {
      return serf.onStream(from, request);
    }

    /** Simulates a killed process, which neither sends nor receives. */
    public void crash() {
      reachable.remove(address);
      serf.shutdown();
    }

    /** Disconnects the instance from the network. */
    public void cutOff() {
      reachable.remove(address);
    }

    public void reconnect() {
      reachable.put(address, this);
    }

    /** Drops every packet from this node to {@code address}. */
    public void lose(Address address) {
      lost.add(address);
    }

    /** Connections to these addresses time out, as if no host had them. */
    public void ignoredBy(Address... addresses) {
      silent.addAll(List.of(addresses));
    }

    /** Delays connections to this address, as if their first packets were lost. */
    public void slowTo(Address address, Duration delay) {
      slow.put(address, delay);
    }

    /** Stops dropping packets to {@code address}. */
    public void find(Address address) {
      lost.remove(address);
    }

    public SerfOutcome<Integer> join(Node... others) {
      var outcome = new SerfOutcome<Integer>();
      serf.join(targets(others), false, outcome);
      return outcome;
    }

    public List<JoinTarget> targets(Node... others) {
      var targets = new ArrayList<JoinTarget>();
      for (Node other : others) {
        targets.add(new JoinTarget("", other.address));
      }
      return targets;
    }

    /** Returns the status of each member, sorted by name. */
    public Map<String, String> view() {
      var view = new TreeMap<String, String>();
      serf.members().forEach(member -> view.put(member.name(), member.status().text()));
      return view;
    }

    public SerfMember member(String name) {
      return serf.members().stream()
          .filter(member -> member.name().equals(name))
          .findFirst()
          .orElseThrow();
    }
  }

  public Node start(String name) {
    return start(name, UnaryOperator.identity());
  }

  public Node start(String name, UnaryOperator<TestSettings> change) {
    return startAt(Address.ipv4(10, 0, 0, started + 1, 7946), name, change);
  }

  public Node startAt(Address address, String name, UnaryOperator<TestSettings> change) {
    TestSettings settings = change.apply(new TestSettings());
    var node =
        new Node(
            settings.membership(name, address),
            settings.build(),
            settings.keyring(),
            settings.snapshot());
    reachable.put(address, node);
    node.serf.start();
    return node;
  }

  /** Makes a peer reachable at this address. */
  public void connect(Address address, Peer peer) {
    reachable.put(address, peer);
  }

  /** Starts members that have all joined each other. */
  public List<Node> startJoined(String... names) {
    return startJoined(UnaryOperator.identity(), names);
  }

  public List<Node> startJoined(UnaryOperator<TestSettings> change, String... names) {
    var nodes = new ArrayList<Node>();
    for (String name : names) {
      Node node = start(name, change);
      if (!nodes.isEmpty()) {
        node.join(nodes.getFirst());
      }
      nodes.add(node);
    }
    advance(Duration.ofSeconds(5));
    return nodes;
  }

  /** The wall-clock time. */
  public long epochMicros() {
    return timers.epochMicros();
  }

  public void advance(Duration duration) {
    timers.advance(duration);
  }

  public static byte[] key(int filler) {
    byte[] key = new byte[16];
    Arrays.fill(key, (byte) filler);
    return key;
  }

  public static String keyText(int filler) {
    return Base64.getEncoder().encodeToString(key(filler));
  }
}
