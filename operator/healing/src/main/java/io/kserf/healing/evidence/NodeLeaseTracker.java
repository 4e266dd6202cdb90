package io.kserf.healing.evidence;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when the nodes' Leases were renewed, by the operator's clock. The time in a Lease is
 * ignored, because a node's clock may be wrong. Not thread-safe.
 *
 * <p>No Lease can be renewed while the API server is unreachable, and kubelets retry a few seconds
 * after it is back. So missing renewals count only from then on, as if the operator had just
 * started.
 */
public final class NodeLeaseTracker {
  /** A kubelet renews its Lease four times within the Lease's duration. */
  private static final int RENEWALS_PER_LEASE = 4;

  private static final Duration USUAL_INTERVAL = Duration.ofSeconds(10);

  private final InstantSource clock;
  private final LongConsumer versionListener;
  private final Map<String, ObservedLease> seen = new HashMap<>();

  /** Since when the API server has answered without a gap, and when it last did. */
  private Instant answersSince;

  private @Nullable Instant lastAnswer;

  private record ObservedLease(
      long version, @Nullable ZonedDateTime renewTime, Evidence.Lease lease) {}

  /**
   * @param versionListener gets the resourceVersion of each Lease
   */
  public NodeLeaseTracker(InstantSource clock, LongConsumer versionListener) {
    this.versionListener = versionListener;
    this.clock = clock;
    answersSince = clock.instant();
  }

  /** Forgets a Lease that was deleted. */
  public void forget(Lease lease) {
    seen.remove(lease.getMetadata().getName());
  }

  /**
   * Records the answer to a request for Leases.
   *
   * @param answer empty if the request has failed
   * @return whether the answer has arrived in time to count
   */
  boolean onAnswer(Instant requestedAt, Optional<List<Lease>> answer) {
    answer.ifPresent(leases -> leases.forEach(this::observe));
    if (answer.isEmpty() || requestedAt.plus(Timings.LONGEST_LEASE_READ).isBefore(now())) {
      resetObservation();
      return false;
    }
    return true;
  }

  /**
   * Whether the Leases of most of these live nodes are overdue: then kubelets do not reach the API
   * server, and a missing renewal is no evidence against a node.
   */
  boolean areOverdue(Collection<String> alive) {
    var now = now();
    var known =
        alive.stream()
            .flatMap(node -> Optional.ofNullable(seen.get(node)).stream())
            .map(ObservedLease::lease)
            .toList();
    long overdue = known.stream().filter(lease -> lease.isLate(now)).count();
    return overdue * 2 > known.size();
  }

  /**
   * Reports that the API server has not answered for a while, so that missing renewals are counted
   * from the next answer.
   */
  public void resetObservation() {
    lastAnswer = null;
  }

  private void recordAnswer(Duration interval, Instant now) {
    // Even in a small cluster, at least one Lease is renewed within each interval.
    if (lastAnswer == null || lastAnswer.isBefore(now.minus(interval).minus(Timings.LEASE_SLACK))) {
      answersSince = now;
    }
    lastAnswer = now;
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  /** Records a Lease as it was read, unless a newer version is known. */
  public void observe(Lease lease) {
    var now = now();
    versionListener.accept(ResourceNames.versionOf(lease));
    recordAnswer(interval(lease), now);
    seen.merge(
        lease.getMetadata().getName(),
        new ObservedLease(
            ResourceNames.versionOf(lease),
            lease.getSpec().getRenewTime(),
            new Evidence.Lease(now, false, interval(lease))),
        NodeLeaseTracker::merge);
  }

  /**
   * The Lease of a node; empty if none is known.
   *
   * @param notBefore renewals that were seen or missed before this time do not count, except for a
   *     renewal within the last interval, which is a sign of life in any case
   */
  Optional<Evidence.Lease> of(String node, Instant notBefore) {
    var observed = seen.get(node);
    if (observed == null) {
      return Optional.empty();
    }
    var lease = observed.lease();
    var countsFrom = Instants.later(answersSince, notBefore);
    if (lease.lastRenewal().isBefore(countsFrom)
        && !lease.renewedAfter(now().minus(lease.interval()))) {
      return Optional.of(new Evidence.Lease(countsFrom, false, lease.interval()));
    }
    return Optional.of(lease);
  }

  private static ObservedLease merge(ObservedLease before, ObservedLease now) {
    if (now.version() <= before.version()) {
      return before;
    }
    boolean renewed =
        now.renewTime() != null
            && (before.renewTime() == null || !now.renewTime().isEqual(before.renewTime()));
    var lease =
        renewed
            ? new Evidence.Lease(now.lease().lastRenewal(), true, now.lease().interval())
            : new Evidence.Lease(
                before.lease().lastRenewal(), before.lease().seenRenewed(), now.lease().interval());
    return new ObservedLease(now.version(), now.renewTime(), lease);
  }

  private static Duration interval(Lease lease) {
    return Optional.ofNullable(lease.getSpec().getLeaseDurationSeconds())
        .map(seconds -> Duration.ofSeconds(seconds).dividedBy(RENEWALS_PER_LEASE))
        .orElse(USUAL_INTERVAL);
  }
}
