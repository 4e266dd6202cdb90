package io.kserf.daemon.rpc;

import static org.awaitility.Awaitility.await;

import io.kserf.daemon.Loopback;
import io.kserf.daemon.agent.EventFanout;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.QueryParams;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Kserf agents that replace the recorded agents, with the same names, tags, key and handlers. This
 * class also reproduces the events that occurred while the recorded clients were listening.
 */
final class RecordedCluster implements AutoCloseable {
  /** Fixed, as in the recording. */
  private static final String PORT = ":7946";

  /** The numbers of the recorded hosts. The last host does not exist. */
  private static final List<Integer> HOSTS = List.of(1, 2, 3, 4, 77);

  private final String prefix;
  private final int firstHost;
  private final String network;
  private final String key;
  private final ServedAgent first;
  private final ServedAgent second;
  private final List<ServedAgent> all = new ArrayList<>();

  /**
   * @param prefix the prefix of the recorded names
   * @param firstHost the first loopback address that replaces a recorded address
   * @param network the network of the recorded addresses
   * @param key the recorded gossip key
   */
  RecordedCluster(String prefix, int firstHost, String network, String key) {
    this.prefix = prefix;
    this.firstHost = firstHost;
    this.network = network;
    this.key = key;
    warmUp(key);
    first = start("a", 1, "-tag=role=web");
    second = start("b", 2, "-tag=role=db");
    second.agent().events().add(RecordedCluster::answer);
  }

  /**
   * The first encrypted join of a JVM loads many classes, which on a busy machine takes longer than
   * the fast profile's TCP timeout of 2 s. The wan profile allows 30 s.
   */
  private static void warmUp(String key) {
    try (var one = ServedAgent.start("one", "-encrypt=" + key, "-profile=wan");
        var two = ServedAgent.start("two", "-encrypt=" + key, "-profile=wan")) {
      two.agent().join(List.of(one.agent().serf().localMember().address().toString()), false);
    }
  }

  private ServedAgent start(String name, int host, String... more) {
    var flags =
        new ArrayList<>(
            List.of("-bind=" + address(host) + PORT, "-encrypt=" + key, "-profile=fast"));
    // A starved agent must not fail. A closed agent still fails soon, because its port is closed.
    flags.addAll(List.of("-failure-timeout=30s", "-broadcast-timeout=30s"));
    flags.addAll(List.of(more));
    var agent = ServedAgent.start(prefix + "-" + name, flags.toArray(String[]::new));
    all.add(agent);
    return agent;
  }

  /** Answers as the recorded handlers of the second agent did. */
  private static void answer(ClusterEvent event) {
    if (event instanceof ClusterEvent.Query query) {
      switch (query.name()) {
        case "load" -> query.responder().respond(bytes("0.42\n"));
        case "uptime" -> query.responder().respond(bytes("up 3 days"));
        default -> {}
      }
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the agent that the recorded clients were connected to. */
  ServedAgent agent() {
    return first;
  }

  private String address(int host) {
    return Loopback.address(firstHost + host);
  }

  /** Maps a recorded address, which may have a port, to an address of this cluster. */
  String here(String recorded) {
    String text = recorded;
    for (int host : HOSTS.reversed()) {
      text = text.replace(network + "." + host, address(host));
    }
    return text;
  }

  /** Maps the addresses of this cluster to the recorded addresses. */
  Map<String, String> addresses() {
    var addresses = new LinkedHashMap<String, String>();
    for (int host : HOSTS.reversed()) {
      addresses.put(address(host), network + "." + host);
      addresses.put(hex(address(host)), hex(network + "." + host));
    }
    return addresses;
  }

  private static String hex(String address) {
    try {
      return HexFormat.of().formatHex(InetAddress.getByName(address).getAddress());
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Puts the cluster into the state that the recorded cluster had before this session. */
  void prepare(String session) {
    if (session.startsWith("rtt-") || session.equals("get-coordinate")) {
      // Only a ping that is answered in time yields a coordinate.
      await()
          .pollDelay(Duration.ZERO)
          .until(() -> first.agent().serf().coordinate(prefix + "-b") != null);
    }
    if (session.equals("members-failed")) {
      second.close();
      await().until(() -> statusOf(prefix + "-b").equals("failed"));
    }
  }

  private String statusOf(String name) {
    return first.agent().serf().members().stream()
        .filter(member -> member.name().equals(name))
        .map(member -> member.status().text())
        .findFirst()
        .orElse("unknown");
  }

  /** Repeats the events that happened while that session's client listened. */
  void causeEvents(String session) {
    switch (session) {
      case "stream-user-query-respond" -> {
        second.agent().userEvent("deploy", bytes("to-stream"), true);
        queryUntilReceived();
      }
      case "stream-member-events" -> {
        first.agent().changeTags(List.of(), Map.of("passing", "1"));
        first.agent().changeTags(List.of("passing"), Map.of());
        second.agent().changeTags(List.of(), Map.of("v", "3"));
        joinAndLeave();
      }
      default -> {}
    }
  }

  /** Repeats the query, because it is only gossiped: a member that was just suspected misses it. */
  private void queryUntilReceived() {
    var received = new CountDownLatch(1);
    EventFanout.Registration listening =
        first
            .agent()
            .events()
            .add(
                event -> {
                  if (event instanceof ClusterEvent.Query) {
                    received.countDown();
                  }
                });
    var params = QueryParams.DEFAULT.timeout(Duration.ofHours(1));
    await()
        .atMost(Duration.ofMinutes(1))
        .pollDelay(Duration.ZERO)
        .until(
            () -> {
              second.agent().query("ask", bytes("who?"), params);
              return received.await(5, TimeUnit.SECONDS);
            });
    listening.cancel();
  }

  /** A third agent joins, and leaves when the first one has reported its join. */
  private void joinAndLeave() {
    var joined = new CountDownLatch(1);
    String name = prefix + "-c";
    EventFanout.Registration listening =
        first
            .agent()
            .events()
            .add(
                event -> {
                  if (event instanceof ClusterEvent.Members members
                      && members.members().stream().anyMatch(m -> m.name().equals(name))) {
                    joined.countDown();
                  }
                });
    String primary = first.agent().serf().listKeys().primaryKeys().keySet().iterator().next();
    ServedAgent third = start("c", 3, "-tag=x=y", "-encrypt=" + primary);
    third.agent().join(List.of(address(1) + PORT), false);
    await().until(() -> joined.getCount() == 0);
    listening.cancel();
    third.agent().leave();
    third.close();
  }

  @Override
  public void close() {
    all.forEach(ServedAgent::close);
  }
}
