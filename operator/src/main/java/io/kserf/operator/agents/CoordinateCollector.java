package io.kserf.operator.agents;

import io.kserf.operator.agents.connection.AgentConnection;
import io.kserf.operator.membership.AgentView;
import io.kserf.operator.membership.RttEstimates;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.RpcCoordinate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries agents for the network coordinates of all members, one request at a time, in rounds of at
 * most about a minute. An agent has the coordinates only of members that it has probed, so several
 * agents may be queried for one.
 */
final class CoordinateCollector implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CoordinateCollector.class);

  private static final Duration ROUND_DURATION = Duration.ofMinutes(1);
  private static final Duration MIN_PAUSE = Duration.ofMillis(100);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(3);

  private final Supplier<Collection<AgentConnection>> agents;
  private final Runnable changed;
  private final Thread thread;
  private final Map<String, RpcCoordinate> coordinates = new TreeMap<>(); // used by the thread only
  private boolean isFirstRound = true; // used by the thread only
  private int nextAgent; // used by the thread only
  private Instant publishedAt = Instant.EPOCH; // used by the thread only
  private volatile RttEstimates rttEstimates = RttEstimates.unknown();

  /**
   * @param agents the observers, in any order
   * @param changed called when the estimates have changed: must not block
   */
  CoordinateCollector(Supplier<Collection<AgentConnection>> agents, Runnable changed) {
    this.agents = agents;
    this.changed = changed;
    this.thread = RepeatedWork.thread("coordinates", this::runRound);
  }

  void start() {
    thread.start();
  }

  RttEstimates rttEstimates() {
    return rttEstimates;
  }

  @Override
  public void close() {
    thread.interrupt();
  }

  private void runRound() throws InterruptedException {
    var members = aliveMembers();
    coordinates.keySet().retainAll(members);
    for (var member : members) {
      collect(member, pause(members.size()));
      if (publishedAt.plus(ROUND_DURATION).isBefore(Instant.now())) {
        publish();
      }
    }
    if (!members.isEmpty()) {
      publish();
      isFirstRound = false;
    }
    Thread.sleep(pause(members.size()));
  }

  /** The first round is fast, so that estimates are available soon after startup. */
  private Duration pause(int members) {
    long even = isFirstRound ? 0 : ROUND_DURATION.toMillis() / Math.max(1, members);
    return Duration.ofMillis(Math.clamp(even, MIN_PAUSE.toMillis(), MAX_PAUSE.toMillis()));
  }

  private Collection<String> aliveMembers() {
    return agents.get().stream()
        .flatMap(agent -> agent.report().viewIfAsked().stream())
        .findFirst()
        .map(AgentView::alive)
        .orElseGet(TreeSet::new);
  }

  private void collect(String member, Duration pause) throws InterruptedException {
    var observers = List.copyOf(agents.get());
    for (int i = 0; i < observers.size(); i++) {
      Thread.sleep(pause);
      var agent = observers.get((nextAgent + i) % observers.size());
      try {
        var coordinate = agent.coordinate(member);
        if (coordinate.isPresent()) {
          coordinates.put(member, coordinate.get());
          break;
        }
      } catch (RpcException e) {
        LOG.debug("agent {}: could not read the coordinate of {}", agent.agent().name(), member, e);
      }
    }
    nextAgent = (nextAgent + 1) & Integer.MAX_VALUE;
  }

  private void publish() {
    publishedAt = Instant.now();
    var previous = rttEstimates;
    var current = RttEstimates.between(coordinates);
    rttEstimates = current;
    if (!current.equals(previous)) {
      changed.run();
    }
  }
}
