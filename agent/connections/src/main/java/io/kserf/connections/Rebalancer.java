package io.kserf.connections;

import io.kserf.connections.netfilter.DataPath;
import io.kserf.connections.sync.WatchedNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Lets a Service choose another pod for each new connection that a degraded node does not answer.
 * The client then reaches that pod when it repeats its SYN. Not thread-safe.
 *
 * <p>No packet is dropped, because silent probes do not prove that clients fail: a firewall may
 * block only the probes. A connection that is answered within {@link #INTERVAL} is never touched.
 */
final class Rebalancer {
  /** Two intervals fit into the second after which a client repeats its SYN. */
  private static final Duration INTERVAL = Duration.ofMillis(400);

  /** The pause after a listing is at least this multiple of its duration, to limit CPU time. */
  private static final int PAUSE_FACTOR = 4;

  /** A listing also seems slow if the process was stalled, which must not stop the next ones. */
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(2);

  private final DataPath dataPath;
  private final InstantSource clock;

  /** The IDs of the connections that the previous listing showed for the first time. */
  private Set<Integer> unanswered = Set.of();

  private Instant nextListingAt = Instant.MIN;

  Rebalancer(DataPath dataPath, InstantSource clock) {
    this.dataPath = dataPath;
    this.clock = clock;
  }

  /** Rebalances the connections to these nodes that were unanswered in two listings in a row. */
  void tick(List<WatchedNode> nodes) {
    if (nodes.isEmpty()) {
      unanswered = Set.of();
      return;
    }
    var start = clock.instant();
    if (start.isBefore(nextListingAt)) {
      return;
    }
    var connections =
        dataPath.unansweredConnections(it -> nodes.stream().anyMatch(it::isAffectedByLossOf));
    var end = clock.instant();
    long pause = Duration.between(start, end).toMillis() * PAUSE_FACTOR;
    nextListingAt = end.plusMillis(Math.clamp(pause, INTERVAL.toMillis(), MAX_INTERVAL.toMillis()));

    var previous = unanswered;
    unanswered = new HashSet<>();
    for (var connection : connections) {
      if (previous.contains(connection.id())) {
        dataPath.rebalance(connection);
      } else {
        unanswered.add(connection.id());
      }
    }
  }
}
