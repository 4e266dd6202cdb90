package io.kserf.operator.healing.diagnosis;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the Leases of suspect nodes repeatedly, because the watch may be late, and tracks whether
 * kubelets reach the API server. Not thread-safe.
 */
final class LeaseReads {
  /** The time between an answer and the next request for the same nodes. */
  private static final Duration PAUSE = Duration.ofMillis(400);

  /** Up to this many Leases are always read individually. */
  private static final int MIN_SINGLE_READS = 20;

  /**
   * If more than this share of the nodes is suspect, all Leases are listed instead. Listing is the
   * exception, because a list of thousands may take too long to count as evidence.
   */
  private static final double MAX_SHARE_OF_SINGLE_READS = 0.05;

  private final NodeMonitor.Effects effects;
  private final NodeLeaseTracker leases;
  private final InstantSource clock;
  private final Map<String, Read> reads = new HashMap<>();
  private Set<String> lastRequested = Set.of();
  private boolean isRunning;
  private Instant lastEnd = Instant.MIN;
  private boolean kubeletsReachApiServer = true;
  private Instant reachableSince = Instant.MIN;

  private record Read(Instant requestedAt, Instant answeredAt) {
    static final Read NONE = new Read(Instant.EPOCH, Instant.EPOCH);
  }

  LeaseReads(NodeMonitor.Effects effects, NodeLeaseTracker leases, InstantSource clock) {
    this.effects = effects;
    this.leases = leases;
    this.clock = clock;
  }

  /**
   * Sets the suspect nodes, and starts a read if one is due.
   *
   * @param alive a sample of the nodes whose members are alive
   * @param nodes the number of all nodes
   */
  void request(List<String> suspect, List<String> alive, int nodes) {
    reads.keySet().retainAll(Set.copyOf(suspect));
    suspect.forEach(node -> reads.putIfAbsent(node, Read.NONE));
    if (suspect.isEmpty()) {
      checkKubelets(alive);
    } else if (!isRunning
        && !(lastRequested.containsAll(suspect) && clock.instant().isBefore(lastEnd.plus(PAUSE)))) {
      double share = suspect.size() / (double) nodes;
      read(suspect, suspect.size() > MIN_SINGLE_READS && share > MAX_SHARE_OF_SINGLE_READS, alive);
    }
  }

  private void read(List<String> suspect, boolean readsAll, List<String> alive) {
    var requestedAt = clock.instant();
    isRunning = true;
    lastRequested = Set.copyOf(suspect);
    effects.readLeases(
        readsAll ? List.of() : suspect,
        answer -> {
          leases.onAnswer(requestedAt, answer);
          isRunning = false;
          lastEnd = clock.instant();
          if (answer.isPresent() && !readsAll && leases.areOverdue(alive)) {
            read(suspect, true, alive); // Either the watch is late, or kubelets cannot renew.
          } else if (answer.isPresent()) {
            checkKubelets(alive);
            suspect.forEach(node -> reads.replace(node, new Read(requestedAt, lastEnd)));
          }
        });
  }

  private void checkKubelets(List<String> alive) {
    boolean hadReachedApiServer = kubeletsReachApiServer;
    kubeletsReachApiServer = !leases.areOverdue(alive);
    if (!kubeletsReachApiServer || !hadReachedApiServer) {
      giveKubeletsTime();
    }
  }

  /** Counts missing renewals only from now on. */
  void giveKubeletsTime() {
    reachableSince = clock.instant();
  }

  /** The Lease of a node that the operator has known since {@code firstSeen}. */
  Optional<NodeSnapshot.Lease> leaseOf(String node, Instant firstSeen) {
    return leases.of(node, firstSeen.isAfter(reachableSince) ? firstSeen : reachableSince);
  }

  /**
   * When the last answered read of a node's Lease was requested. Empty if the node is not suspect,
   * or if most kubelets do not reach the API server.
   */
  Optional<Instant> requestedAt(String node) {
    return Optional.ofNullable(reads.get(node))
        .filter(_ -> kubeletsReachApiServer)
        .map(Read::requestedAt);
  }

  /** When the last read of a node's Lease was answered; empty if the node is not suspect. */
  Optional<Instant> answeredAt(String node) {
    return Optional.ofNullable(reads.get(node)).map(Read::answeredAt);
  }
}
