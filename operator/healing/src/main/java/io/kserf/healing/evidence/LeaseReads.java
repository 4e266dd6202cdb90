package io.kserf.healing.evidence;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.kserf.operator.common.util.Instants;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Leases of suspect nodes repeatedly, because the watch may be late, and tracks whether
 * kubelets reach the API server. Not thread-safe.
 */
final class LeaseReads {

  /** Up to this many Leases are always read individually. */
  private static final int MIN_SINGLE_READS = 20;

  /**
   * If more than this share of the nodes is suspect, all Leases are listed instead. Listing is the
   * exception, because a list of thousands may take too long to count as evidence.
   */
  private static final double MAX_SHARE_OF_SINGLE_READS = 0.05;

  private final EvidenceCollector.Effects effects;
  private final NodeLeaseTracker leases;
  private final InstantSource clock;
  private final Map<String, Read> reads = new HashMap<>();
  private Set<String> suspects = Set.of();
  private Set<String> lastRequested = Set.of();
  private boolean isRunning;
  private boolean hasFailed;
  private @Nullable Instant lastEnd;
  private boolean kubeletsReachApiServer = true;
  private Instant reachableSince;

  private record Read(Instant requestedAt, Instant answeredAt) {}

  LeaseReads(EvidenceCollector.Effects effects, NodeLeaseTracker leases, InstantSource clock) {
    this.effects = effects;
    this.leases = leases;
    this.clock = clock;
    reachableSince = clock.instant();
  }

  /**
   * Sets the suspect nodes, and starts a read if one is due.
   *
   * @param alive a sample of the nodes whose members are alive
   * @param nodes the number of all nodes
   */
  void request(List<String> suspect, List<String> alive, int nodes) {
    suspects = Set.copyOf(suspect);
    reads.keySet().retainAll(suspects);
    boolean isPausing =
        lastRequested.containsAll(suspect)
            && Instants.isWithin(lastEnd, Timings.LEASE_READ_PAUSE, clock.instant());
    if (suspect.isEmpty()) {
      hasFailed = false;
      checkKubelets(alive);
    } else if (!isRunning && !isPausing) {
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
        answer -> onAnswer(suspect, readsAll, alive, requestedAt, answer));
  }

  private void onAnswer(
      List<String> requested,
      boolean hasReadAll,
      List<String> alive,
      Instant requestedAt,
      Optional<List<Lease>> answer) {
    var now = clock.instant();
    isRunning = false;
    lastEnd = now;
    hasFailed = !leases.onAnswer(requestedAt, answer);
    if (answer.isEmpty()) {
      return;
    }
    if (!hasReadAll && leases.areOverdue(alive)) {
      read(requested, true, alive); // Either the watch is late, or kubelets cannot renew.
      return;
    }
    checkKubelets(alive);
    for (var node : requested) {
      if (suspects.contains(node)) {
        reads.put(node, new Read(requestedAt, now));
      }
    }
  }

  /** Whether some nodes are suspect, and the last read of their Leases has failed or was slow. */
  boolean hasFailed() {
    return hasFailed;
  }

  boolean doKubeletsReachApiServer() {
    return kubeletsReachApiServer;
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
  Optional<Evidence.Lease> leaseOf(String node, Instant firstSeen) {
    return leases.of(node, Instants.later(firstSeen, reachableSince));
  }

  /**
   * When the last answered read of a node's Lease was requested. Empty if the node is not suspect,
   * or if most kubelets do not reach the API server.
   */
  Optional<Instant> requestedAt(String node) {
    if (!kubeletsReachApiServer) {
      return Optional.empty();
    }
    return Optional.ofNullable(reads.get(node)).map(Read::requestedAt);
  }

  /**
   * When the Lease of a node was last known to be current. The watch is enough for a node that is
   * not suspect.
   */
  Optional<Instant> confirmedAt(String node, Instant now) {
    if (!suspects.contains(node)) {
      return Optional.of(now);
    }
    return Optional.ofNullable(reads.get(node)).map(Read::answeredAt);
  }
}
