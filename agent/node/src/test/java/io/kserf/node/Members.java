package io.kserf.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Patience;
import io.kserf.node.address.HostPort;
import io.kserf.node.transport.BoundSockets;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import java.net.BindException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The members of one test, in their own loopback network. They are closed after the test. */
public final class Members implements AfterEachCallback {
  public static final Duration SOON = Patience.DEADLINE;

  /**
   * A port for members that need a fixed one. It is below the ephemeral range, and differs between
   * concurrent builds.
   */
  public static final int PORT = 10_000 + (int) (ProcessHandle.current().pid() % 20_000);

  private final String network;
  private final List<Serf> members = new ArrayList<>();
  private final Map<Serf, List<ClusterEvent>> events = new ConcurrentHashMap<>();
  private final RecordedLog log = new RecordedLog();

  /**
   * @param network the first three numbers of its members' addresses
   */
  public Members(String network) {
    this.network = network;
  }

  /**
   * A config that binds the next address. It gossips as fast as the local profile, but a member
   * that is starved of CPU neither fails nor lets a join time out.
   */
  public SerfConfig config(String name) {
    return SerfConfig.local()
        .name(name)
        .bind("%s.%d:0".formatted(network, members.size() + 1))
        .leavePropagateDelay(Duration.ofMillis(200))
        .broadcastTimeout(SOON)
        .tcpTimeout(SOON)
        .failureTimeout(SOON)
        .log(log);
  }

  /** Restores the local profile's failure timeout, for a member that must notice a crash. */
  public static SerfConfig detectingCrashes(SerfConfig config) {
    return config.failureTimeout(Duration.ofSeconds(4));
  }

  public Serf start(String name) {
    return start(name, config -> config);
  }

  public Serf start(String name, UnaryOperator<SerfConfig> changes) {
    return start(changes.apply(config(name)));
  }

  public Serf start(SerfConfig config) {
    Serf serf = create(config);
    members.add(serf);
    List<ClusterEvent> received = new CopyOnWriteArrayList<>();
    events.put(serf, received);
    serf.events().subscribe(received::add);
    return serf;
  }

  /**
   * Tries again while the port of a member that was closed is still in use: a process that another
   * test is starting holds a copy of the closed socket for a moment.
   */
  private static Serf create(SerfConfig config) {
    long deadline = System.nanoTime() + SOON.toNanos();
    while (true) {
      try {
        return Serf.create(config);
      } catch (SerfException e) {
        if (!(e.getCause() instanceof BindException) || System.nanoTime() - deadline > 0) {
          throw e;
        }
      }
    }
  }

  /** Waits until a member could bind this address again, see {@link #create}. */
  public static void awaitFree(HostPort address) {
    await(address + " is free")
        .atMost(SOON)
        .pollDelay(Duration.ZERO)
        .ignoreExceptionsMatching(e -> e.getCause() instanceof BindException)
        .until(
            () -> {
              BoundSockets.bind(address).close();
              return true;
            });
  }

  /** Starts members and joins them into one cluster. */
  public List<Serf> cluster(String... names) {
    return cluster(config -> config, names);
  }

  public List<Serf> cluster(UnaryOperator<SerfConfig> changes, String... names) {
    List<Serf> cluster = new ArrayList<>();
    for (String name : names) {
      Serf serf = start(name, changes);
      if (!cluster.isEmpty()) {
        join(serf, cluster.getFirst());
      }
      cluster.add(serf);
    }
    for (Serf one : cluster) {
      for (Serf other : cluster) {
        awaitStatus(one, other.localMember().name(), MemberStatus.ALIVE);
      }
    }
    return cluster;
  }

  /** Returns the members in the order in which they were started. */
  public List<Serf> all() {
    return List.copyOf(members);
  }

  public static void join(Serf serf, Serf seed) {
    assertThat(serf.join(addressOf(seed))).isOne();
  }

  public static String addressOf(Serf serf) {
    return serf.localMember().address().toString();
  }

  public static SerfMember member(Serf serf, String name) {
    return serf.member(name).orElseThrow();
  }

  public static void awaitStatus(Serf observer, String name, MemberStatus status) {
    await(name + " is " + status)
        .atMost(SOON)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(member(observer, name).status()).isEqualTo(status));
  }

  /** The events received so far, in order: {@code member-join a}, {@code user deploy}. */
  public List<String> received(Serf serf) {
    return events.get(serf).stream().map(Members::textOf).toList();
  }

  private static String textOf(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.User user -> "user " + user.name();
      case ClusterEvent.Query query -> "query " + query.name();
      case ClusterEvent.Members changed ->
          changed.kind().text()
              + " "
              + String.join(",", changed.members().stream().map(SerfMember::name).toList());
    };
  }

  public List<String> log() {
    return log.lines();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    members.forEach(Serf::close);
    if (context.getExecutionException().isPresent()) {
      log.lines().forEach(System.err::println);
    }
  }
}
