package io.kserf.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.cli.json.MemberJson;
import io.kserf.daemon.agent.ConsulEvent;
import io.kserf.rpc.protocol.RpcComparison;
import io.kserf.rpc.protocol.RpcCoordinate;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.swim.msgpack.GoString;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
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
 * Publishes the cluster as one agent sees it. The members are requested after each event, and at
 * least once per {@link #POLL_INTERVAL}. If the connection is lost, the last state is kept while
 * the follower reconnects.
 */
public final class AgentFollower implements AutoCloseable {
  /** Events often arrive in bursts, and the list should not be requested for each one. */
  private static final Duration MIN_REST = Duration.ofMillis(50);

  /**
   * Listing a large cluster is slow, so the follower then pauses for this multiple of that time.
   */
  private static final int REST_FACTOR = 4;

  /** HashiCorp's agent can report events several seconds late, so the members are also polled. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private static final Duration RECONNECT_PAUSE = Duration.ofSeconds(1);

  /** Coordinates change slowly, so refreshing all of them is spread over this many polls. */
  private static final int POLLS_PER_ROUND = 20;

  /** An RPC client allows about a thousand outstanding requests. */
  private static final int MAX_COORDINATES_PER_POLL = 500;

  private final Supplier<ClusterSource> connector;
  private final ClusterFeed feed;
  private final Semaphore memberEvents = new Semaphore(0);
  private final Thread thread;
  private volatile ClusterSource followed;

  // Only the follower's thread uses these fields.
  private final Map<String, RpcCoordinate> coordinates = new TreeMap<>();
  private String lastLocated = "";
  private Instant lastAnswer;

  private AgentFollower(
      Supplier<ClusterSource> connector, ClusterFeed feed, Instant firstEventTime) {
    this.connector = connector;
    this.feed = feed;
    this.lastAnswer = firstEventTime;
    this.followed = connect();
    this.thread = Thread.ofVirtual().name("kserf-ui-follower").start(this::run);
  }

  /**
   * Starts to follow an agent, and returns once the members are known.
   *
   * @param connector connects to an agent, initially and after each lost connection
   * @param firstEventTime events before this time are not reported
   */
  public static AgentFollower start(
      Supplier<ClusterSource> connector, ClusterFeed feed, Instant firstEventTime) {
    return new AgentFollower(connector, feed, firstEventTime);
  }

  /** Compares the members' views through the agent that is currently followed. */
  public RpcComparison compareViews() {
    return followed.compareViews();
  }

  private ClusterSource connect() {
    ClusterSource agent = connector.get();
    try {
      for (Map<String, Object> event : agent.onEvent(this::onEvent)) {
        // Older events were already reported before the connection was lost.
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

  /** Tells the follower to stop, without waiting for it. */
  @Override
  public void close() {
    thread.interrupt();
  }

  private void run() {
    try {
      while (true) {
        try (ClusterSource agent = followed) {
          follow(agent);
        } catch (RuntimeException e) {
          reportOutage(e);
        }
        followed = reconnect();
      }
    } catch (InterruptedException e) {
      // The follower was closed.
    }
  }

  private ClusterSource reconnect() throws InterruptedException {
    while (true) {
      Thread.sleep(RECONNECT_PAUSE);
      try {
        return connect();
      } catch (RuntimeException e) {
        reportOutage(e);
      }
    }
  }

  /** Runs until a request fails or the thread is interrupted. */
  private void follow(ClusterSource agent) throws InterruptedException {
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

  private void update(ClusterSource agent) {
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

  /**
   * Returns the next members in alphabetical order, and all members that have no coordinate yet.
   */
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

  private void locate(ClusterSource agent, List<String> names) {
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
              AgentLog.message(
                  "user",
                  e.name(),
                  ConsulEvent.of(e.name(), e.payload())
                      .map(consul -> textOf(GoString.encode(consul.payload())))
                      .orElseGet(() -> textOf(e.payload())));
          case RpcEvent.Query e -> AgentLog.message("query", e.name(), textOf(e.payload()));
        };
    feed.update(before -> before.withEvent(AgentLog.withTime(json, Instant.now())));
  }

  private static String textOf(byte[] payload) {
    String text = new String(payload, UTF_8);
    boolean isText =
        Arrays.equals(text.getBytes(UTF_8), payload)
            && text.chars().noneMatch(c -> Character.isISOControl(c) && !Character.isWhitespace(c));
    return isText ? text : "(binary data, %d bytes)".formatted(payload.length);
  }

  /**
   * Each reason replaces the last, because a failed reconnect says more than a closed connection.
   */
  private void reportOutage(RuntimeException why) {
    feed.update(before -> before.withOutage(String.valueOf(why.getMessage())));
  }
}
