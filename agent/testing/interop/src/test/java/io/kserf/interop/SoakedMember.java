package io.kserf.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;

import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcQueryRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** A member of a soak test. It records the events that it received, and when it was down. */
final class SoakedMember implements AutoCloseable {
  static final String EVENT = "soak";

  /** Events sent within this time of an absence may be missed. */
  private static final Duration MARGIN = Duration.ofSeconds(5);

  /** A period in which the member may miss events and be reported as failed. */
  private record Absence(Instant from, Instant until) {}

  private final AgentPeer peer;
  private final List<Absence> absences = new CopyOnWriteArrayList<>();
  private final Set<String> received = ConcurrentHashMap.newKeySet();
  private volatile RpcClient client;

  SoakedMember(AgentPeer peer) {
    this.peer = peer;
    client = connect();
  }

  private RpcClient connect() {
    RpcClient connected =
        RpcClient.connect(RpcOptions.of(peer.identity().hostAddress().rpcAddress()));
    connected.stream(
        "user:" + EVENT,
        record -> {
          if (record instanceof RpcEvent.User event) {
            received.add(new String(event.payload(), UTF_8));
          }
        });
    return connected;
  }

  AgentPeer peer() {
    return peer;
  }

  String name() {
    return peer.name();
  }

  RpcClient client() {
    return client;
  }

  /**
   * Stops the member with a signal, and waits until the others list it as left or failed, depending
   * on the signal.
   */
  void end(String signal, List<SoakedMember> others) {
    absences.add(new Absence(Instant.now(), Instant.MAX));
    client.close();
    peer.signal(signal);
    String status = signal.equals("INT") ? "left" : "failed";
    others.forEach(other -> other.await(this, status));
  }

  /** Starts it again, and waits until it and the others list each other as alive. */
  void comeBack(List<SoakedMember> others) {
    peer.restart();
    client = connect();
    client.join(List.of(others.getFirst().peer.address()), false);
    for (SoakedMember other : others) {
      other.await(this, "alive");
      await(other, "alive");
    }
    absences.add(new Absence(absences.removeLast().from(), Instant.now()));
  }

  private void await(SoakedMember other, String status) {
    Awaitility.await("%s sees %s %s".formatted(name(), other.name(), status))
        .atMost(MixedCluster.SOON)
        .pollInterval(Duration.ofMillis(200))
        .until(() -> client.members().stream().anyMatch(m -> is(m, other.name(), status)));
  }

  private static boolean is(RpcMember member, String name, String status) {
    return member.name().equals(name) && member.status().equals(status);
  }

  /** Whether it was running at that time, and shortly before and after it. */
  boolean wasRunning(Instant at) {
    return absences.stream()
        .noneMatch(
            away ->
                at.isAfter(away.from().minus(MARGIN))
                    && (away.until().equals(Instant.MAX)
                        || at.isBefore(away.until().plus(MARGIN))));
  }

  boolean received(String event) {
    return received.contains(event);
  }

  /** Sends a query, and returns the members that acknowledge it within its time. */
  Set<String> ask(Duration timeout) throws InterruptedException {
    Set<String> acks = ConcurrentHashMap.newKeySet();
    var done = new CountDownLatch(1);
    client.query(
        new RpcQuery("soak", new byte[0], List.of(), Map.of(), true, 0, timeout, false),
        answer -> {
          switch (answer) {
            case RpcQueryRecord.Ack ack -> acks.add(ack.from());
            case RpcQueryRecord.Response response -> {}
            case RpcQueryRecord.Done end -> done.countDown();
          }
        });
    if (!done.await(timeout.toSeconds() + 10, TimeUnit.SECONDS)) {
      throw new AssertionError("the query of " + name() + " did not end");
    }
    return acks;
  }

  /** The observers that see this member with that value of a tag. */
  static Set<String> observersOf(
      List<SoakedMember> observers, SoakedMember member, String tag, String value) {
    return observers.stream()
        .filter(
            observer ->
                observer.client.members().stream()
                    .anyMatch(
                        m -> m.name().equals(member.name()) && value.equals(m.tags().get(tag))))
        .map(SoakedMember::name)
        .collect(toSet());
  }

  @Override
  public void close() {
    client.close();
  }
}
