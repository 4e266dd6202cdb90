package io.kserf.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.cli.json.MemberJson;
import io.kserf.rpc.protocol.RpcComparison;
import io.kserf.rpc.protocol.RpcCoordinate;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reports the cluster as one agent sees it. Requests the members after each event, and at least
 * once in each {@link #POLL_INTERVAL}. If the agent is lost, it keeps the last state, and connects
 * again.
 */
public final class AgentFollower implements AutoCloseable {
  /** Events often come together, and the list is not requested for each of them. */
  private static final Duration MIN_REST = Duration.ofMillis(50);

  /** Lists of large clusters take long: the agent has this many times as long for other work. */
  private static final int REST_FACTOR = 4;

  /** HashiCorp's agent can report events several seconds late, so the members are also polled. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private static final Duration RECONNECT_PAUSE = Duration.ofSeconds(1);

  /** Coordinates change slowly: at each poll only one in so many members is asked for. */
  private static final int POLLS_PER_ROUND = 20;

  /** An RPC client can have a thousand requests under way. */
  private static final int MAX_COORDINATES_PER_POLL = 500;

  private final Supplier<RemoteAgent> connector;
  private final ClusterFeed feed;
  private final Semaphore memberEvents = new Semaphore(0);
  private final Thread thread;
  private volatile RemoteAgent followed;

  // This object's thread only.
  private final Map<String, RpcCoordinate> coordinates = new TreeMap<>();
  private String lastLocated = "";
  private Instant lastAnswer;

  private AgentFollower(Supplier<RemoteAgent> connector, ClusterFeed feed, Instant firstEventTime) {
    this.connector = connector;
    this.feed = feed;
    this.lastAnswer = firstEventTime;
    this.followed = connect();
    this.thread = Thread.ofVirtual().name("kserf-ui-follower").start(this::run);
  }

  /**
   * Returns when the members are known.
   *
   * @param connector connects to an agent, again after each loss; fails if there is none
   * @param feed gets the state
   * @param firstEventTime earlier events are not reported
   */
  public static AgentFollower start(
      Supplier<RemoteAgent> connector, ClusterFeed feed, Instant firstEventTime) {
    return new AgentFollower(connector, feed, firstEventTime);
  }

  /** Through the agent that is followed now, see {@link RemoteAgent#compareViews}. */
  public RpcComparison compareViews() {
    return followed.compareViews();
  }

  private RemoteAgent connect() {
    RemoteAgent agent = connector.get();
    try {
      for (Map<String, Object> event : agent.onEvent(this::onEvent)) {
        // Others were reported before the connection was lost.
        if (Instant.parse(String.valueOf(event.get("time"))).isAfter(lastAnswer)) {
          feed.update(before -> before.withEvent(event));
        }
      }
      update(agent);
      return agent;
    } catch (RuntimeException e) {
      agent.close();
      throw e;
    }
  }

  /** Ends in the background. */
  @Override
  public void close() {
    thread.interrupt();
  }

  private void run() {
    try {
      while (true) {
        try (RemoteAgent agent = followed) {
          follow(agent);
        } catch (RuntimeException e) {
          reportOutage(e);
        }
        followed = reconnect();
      }
    } catch (InterruptedException e) {
      // Closed.
    }
  }

  private RemoteAgent reconnect() throws InterruptedException {
    while (true) {
      Thread.sleep(RECONNECT_PAUSE);
      try {
        return connect();
      } catch (RuntimeException e) {
        reportOutage(e);
      }
    }
  }

  /** Returns only by an exception. */
  private void follow(RemoteAgent agent) throws InterruptedException {
    while (true) {
      long start = System.nanoTime();
      update(agent);
      long rest = REST_FACTOR * (System.nanoTime() - start);
      Thread.sleep(Duration.ofNanos(Math.max(MIN_REST.toNanos(), rest)));
      if (memberEvents.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        memberEvents.drainPermits();
      }
    }
  }

  private void update(RemoteAgent agent) {
    SortedMap<String, Map<String, Object>> members = new TreeMap<>();
    for (RpcMember member : agent.members()) {
      members.put(member.name(), MemberJson.of(member));
    }
    coordinates.keySet().retainAll(members.keySet());
    locate(agent, nextToLocate(members));
    members.forEach(
        (name, json) -> {
          RpcCoordinate place = coordinates.get(name);
          if (place != null) {
            json.put("coordinate", json(place));
          }
        });
    feed.update(before -> before.withMembers(agent.name(), members));
    lastAnswer = Instant.now();
  }

  /** The next members by name, and those without a coordinate. */
  private List<String> nextToLocate(SortedMap<String, ?> members) {
    List<String> next =
        members.tailMap(lastLocated + '\0').keySet().stream()
            .limit(1 + members.size() / POLLS_PER_ROUND)
            .toList();
    lastLocated = next.isEmpty() ? "" : next.getLast();
    var withoutCoordinate =
        members.keySet().stream().filter(name -> !coordinates.containsKey(name));
    return Stream.concat(next.stream(), withoutCoordinate)
        .distinct()
        .limit(MAX_COORDINATES_PER_POLL)
        .toList();
  }

  private void locate(RemoteAgent agent, List<String> names) {
    List<Optional<RpcCoordinate>> places = agent.coordinates(names);
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      places.get(i).ifPresent(place -> coordinates.put(name, place));
    }
  }

  private static Map<String, Object> json(RpcCoordinate c) {
    return new TreeMap<>(
        Map.of(
            "vec",
            c.vec(),
            "error",
            c.error(),
            "adjustment",
            c.adjustment(),
            "height",
            c.height()));
  }

  /** Runs on the connection's thread. */
  private void onEvent(RpcEvent event) {
    Map<String, Object> json =
        switch (event) {
          case RpcEvent.Members e -> {
            memberEvents.release();
            yield AgentLog.memberEvent(
                e.event(), e.members().stream().map(RpcMember::name).toList());
          }
          case RpcEvent.User e ->
              AgentLog.message("user", e.name(), new String(e.payload(), UTF_8));
          case RpcEvent.Query e ->
              AgentLog.message("query", e.name(), new String(e.payload(), UTF_8));
        };
    feed.update(before -> before.withEvent(AgentLog.withTime(json, Instant.now())));
  }

  /** The newest reason is the best: that of a closed connection does not say why. */
  private void reportOutage(RuntimeException why) {
    feed.update(before -> before.withOutage(String.valueOf(why.getMessage())));
  }
}
