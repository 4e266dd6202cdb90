package io.kserf.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.cli.json.MemberJson;
import io.kserf.rpc.protocol.RpcComparison;
import io.kserf.rpc.protocol.RpcCoordinate;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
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
 * once in each {@link FollowedAgent#pollInterval}. If the agent is lost, it keeps the last state,
 * and connects again.
 */
public final class AgentFollower implements AutoCloseable {
  /** Events often come together, and the list is not requested for each of them. */
  private static final Duration MIN_REST = Duration.ofMillis(50);

  /** Lists of large clusters take long: the agent has this many times as long for other work. */
  private static final int REST_FACTOR = 4;

  private static final Duration RECONNECT_PAUSE = Duration.ofSeconds(1);

  /** Coordinates change slowly: at each poll only one in so many members is asked for. */
  private static final int POLLS_PER_ROUND = 20;

  /** An RPC client can have a thousand requests under way. */
  private static final int MAX_COORDINATES_PER_POLL = 500;

  private final Supplier<FollowedAgent> connector;
  private final ClusterFeed feed;
  private final Semaphore memberEvents = new Semaphore(0);
  private final Thread thread;
  private volatile FollowedAgent followed;

  // This object's thread only.
  private final Map<String, RpcCoordinate> coordinates = new TreeMap<>();
  private String lastLocated = "";
  private Instant lastAnswer;

  private AgentFollower(
      Supplier<FollowedAgent> connector, ClusterFeed feed, Instant firstEventTime) {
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
      Supplier<FollowedAgent> connector, ClusterFeed feed, Instant firstEventTime) {
    return new AgentFollower(connector, feed, firstEventTime);
  }

  /** Through the agent that is followed now, see {@link FollowedAgent#compareViews}. */
  public RpcComparison compareViews() {
    return followed.compareViews();
  }

  private FollowedAgent connect() {
    FollowedAgent agent = connector.get();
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
        try (FollowedAgent agent = followed) {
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

  private FollowedAgent reconnect() throws InterruptedException {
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
  private void follow(FollowedAgent agent) throws InterruptedException {
    while (true) {
      long start = System.nanoTime();
      update(agent);
      long rest = REST_FACTOR * (System.nanoTime() - start);
      Thread.sleep(Duration.ofNanos(Math.max(MIN_REST.toNanos(), rest)));
      if (memberEvents.tryAcquire(agent.pollInterval().toMillis(), TimeUnit.MILLISECONDS)) {
        memberEvents.drainPermits();
      }
    }
  }

  private void update(FollowedAgent agent) {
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

  private void locate(FollowedAgent agent, List<String> names) {
    List<Optional<RpcCoordinate>> places = agent.coordinates(names);
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      places.get(i).ifPresent(place -> coordinates.put(name, place));
    }
  }

  private static Map<String, Object> json(RpcCoordinate place) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("vec", place.vec());
    json.put("error", place.error());
    json.put("adjustment", place.adjustment());
    json.put("height", place.height());
    return json;
  }

  /** On the connection's thread. */
  private void onEvent(RpcEvent event) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("time", Instant.now().toString());
    switch (event) {
      case RpcEvent.Members e -> {
        json.put("event", e.event());
        json.put("members", e.members().stream().map(RpcMember::name).toList());
        memberEvents.release();
      }
      case RpcEvent.User e -> addMessage(json, "user", e.name(), e.payload());
      case RpcEvent.Query e -> addMessage(json, "query", e.name(), e.payload());
    }
    feed.update(before -> before.withEvent(json));
  }

  private static void addMessage(
      Map<String, Object> json, String event, String name, byte[] payload) {
    json.put("event", event);
    json.put("name", name);
    json.put("payload", new String(payload, UTF_8));
  }

  /** The newest reason is the best: that of a closed connection does not say why. */
  private void reportOutage(RuntimeException why) {
    feed.update(before -> before.withOutage(String.valueOf(why.getMessage())));
  }
}
