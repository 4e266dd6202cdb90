package io.kserf.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A cluster for benchmarks: many joined agents with the "lan" profile, each with an RPC client. */
final class MeasuredCluster implements AutoCloseable {
  private static final Duration DEADLINE = Duration.ofMinutes(2);
  private static final Duration LOOK = Duration.ofMillis(50);

  /**
   * An event that follows another message within this time is delayed slightly, as part of a burst.
   */
  private static final Duration CALM = Duration.ofMillis(250);

  private final List<AgentPeer> members = new ArrayList<>();
  private final List<RpcClient> clients = new ArrayList<>();
  private final double joinSeconds;

  /**
   * Starts all members, and then joins the others to the first one, all at the same time.
   *
   * @param kinds one for each member
   */
  MeasuredCluster(MixedCluster cluster, List<Binary> kinds) {
    cluster.inProfile("lan");
    cluster.expectComplaint(".");
    for (Binary kind : kinds) {
      AgentPeer member = cluster.plainAgent("member-" + cluster.size(), kind);
      members.add(member);
      clients.add(RpcClient.connect(RpcOptions.of(member.identity().hostAddress().rpcAddress())));
    }
    long began = System.nanoTime();
    var first = List.of(members.getFirst().address());
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      clients.stream().skip(1).forEach(client -> threads.submit(() -> client.join(first, false)));
    }
    joinSeconds = secondsUntil(clients, client -> alive(client) == members.size(), began);
  }

  private static long alive(RpcClient client) {
    return client.members().stream().filter(member -> member.status().equals("alive")).count();
  }

  /** Polls the observers until each has seen the change, and returns how long the last one took. */
  private static double secondsUntil(
      List<RpcClient> observers, Predicate<RpcClient> seen, long began) {
    var waiting = new ArrayList<>(observers);
    await()
        .atMost(DEADLINE)
        .pollDelay(Duration.ZERO)
        .pollInterval(LOOK)
        .until(
            () -> {
              waiting.removeIf(seen);
              return waiting.isEmpty();
            });
    return secondsSince(began);
  }

  private static double secondsSince(long began) {
    return (System.nanoTime() - began) / 1e9;
  }

  List<AgentPeer> members() {
    return members;
  }

  /** How long it took from the first join until all members saw each other. */
  double joinSeconds() {
    return joinSeconds;
  }

  /**
   * Kills a member, and returns how long it takes until each of these others lists it as failed.
   */
  double secondsToSeeACrash(int victim, List<Integer> observers) {
    String name = members.get(victim).name();
    List<RpcClient> others =
        observers.stream()
            .filter(i -> i != victim && members.get(i).isRunning())
            .map(clients::get)
            .toList();
    long began = System.nanoTime();
    members.get(victim).kill();
    return secondsUntil(
        others,
        client ->
            client.members().stream()
                .anyMatch(m -> m.name().equals(name) && m.status().equals("failed")),
        began);
  }

  /**
   * Sends events through one member, from one client that does not wait for responses. Returns the
   * milliseconds from the first request until each event reaches each observer's stream. Events
   * that do not arrive within two minutes are omitted.
   */
  MeasuredValues timesOfEvents(int sender, List<Integer> observers, String name, int count)
      throws InterruptedException {
    var received = new ConcurrentLinkedQueue<Long>();
    var missing = new CountDownLatch(observers.size() * count);
    List<RpcClient.Subscription> streams =
        observers.stream()
            .map(
                observer ->
                    clients.get(observer).stream(
                        "user:" + name,
                        record -> {
                          received.add(System.nanoTime());
                          missing.countDown();
                        }))
            .toList();
    Thread.sleep(CALM);
    long began = System.nanoTime();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < count; i++) {
        byte[] payload = "now %d".formatted(i).getBytes(UTF_8);
        threads.submit(() -> clients.get(sender).userEvent(name, payload, false));
      }
    }
    missing.await(DEADLINE.toSeconds(), TimeUnit.SECONDS);
    streams.forEach(RpcClient.Subscription::stop);
    return MeasuredValues.of(received.stream().mapToDouble(at -> (at - began) / 1e6));
  }

  @Override
  public void close() {
    clients.forEach(RpcClient::close);
  }
}
