package io.kserf.operator.healing.diagnosis;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.health.Status;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.watches.EventSources;
import io.kserf.operator.watches.TrimmedItemStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when the nodes' Leases were renewed, by the operator's clock. The time in a Lease is
 * ignored, because a node's clock may be wrong. Thread-safe.
 *
 * <p>No Lease can be renewed while the API server is unreachable, and kubelets retry a few seconds
 * after it is back. So missing renewals count only from then on, as if the operator had just
 * started.
 *
 * <p>The watch starts with the first policy, so the permission to read Leases is needed only if a
 * policy exists. Leases that are read directly are recorded as well.
 */
public final class NodeLeaseTracker extends AbstractEventSource<Lease, SerfHealingPolicy> {
  /** A kubelet renews its Lease four times within the Lease's duration. */
  private static final int RENEWALS_PER_LEASE = 4;

  private static final Duration USUAL_INTERVAL = Duration.ofSeconds(10);

  /** Even in a small cluster, at least one Lease is renewed within an interval plus this slack. */
  private static final Duration SLACK = Duration.ofSeconds(3);

  /**
   * A slower answer is ignored, because kubelets may have been unable to reach the API server
   * meanwhile.
   */
  private static final Duration LONGEST_ANSWER = Duration.ofSeconds(2);

  private final KubernetesClient client;
  private final Clock clock;
  private final Map<String, ObservedLease> seen = new ConcurrentHashMap<>();
  private @Nullable SharedIndexInformer<Lease> informer; // guarded by this

  /** Since when the API server has answered without a gap, and when it last did. */
  private Instant answersSince = Instant.MAX; // guarded by this

  private Instant lastAnswer = Instant.MIN; // guarded by this

  private record ObservedLease(
      long version, @Nullable ZonedDateTime renewTime, NodeSnapshot.Lease lease) {}

  public NodeLeaseTracker(KubernetesClient client, Clock clock) {
    super(Lease.class, "node-leases");
    this.client = client;
    this.clock = clock;
  }

  /** Starts the watch, unless it runs already. Returns at once. */
  public synchronized void startWatch() {
    if (informer != null || !isRunning()) {
      return;
    }
    informer =
        client
            .leases()
            .inNamespace(ResourceNames.NODE_LEASES)
            .withLimit(EventSources.PAGE_SIZE)
            .runnableInformer(0)
            .itemStore(TrimmedItemStore.ofLeases());
    informer.exceptionHandler(
        (started, failure) -> {
          resetObservation(); // The watch was interrupted, or could not be started.
          return true; // The informer retries with backoff.
        });
    informer.addEventHandler(
        new ResourceEventHandler<>() {
          @Override
          public void onAdd(Lease lease) {
            observe(lease);
          }

          @Override
          public void onUpdate(Lease before, Lease lease) {
            observe(lease);
          }

          @Override
          public void onDelete(Lease lease, boolean unknown) {
            seen.remove(lease.getMetadata().getName());
          }
        });
    informer.start();
  }

  @Override
  public synchronized void stop() {
    super.stop();
    if (informer != null) {
      informer.stop();
      informer = null;
    }
    seen.clear();
  }

  @Override
  public synchronized Status getStatus() {
    return informer == null || informer.isWatching() ? Status.HEALTHY : Status.UNHEALTHY;
  }

  @Override
  public Set<Lease> getSecondaryResources(SerfHealingPolicy policy) {
    return Set.of();
  }

  /** Records the Leases that a request returns; throws what the request throws. */
  void readLeases(Supplier<Collection<Lease>> request) {
    var requestedAt = now();
    boolean isInTime = false;
    try {
      var answer = request.get();
      isInTime = !requestedAt.plus(LONGEST_ANSWER).isBefore(now());
      answer.forEach(this::observe);
    } finally {
      if (!isInTime) {
        resetObservation();
      }
    }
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
    long overdue = known.stream().filter(lease -> NodeHealthEvaluator.isLate(lease, now)).count();
    return overdue * 2 > known.size();
  }

  /**
   * Reports that the API server has not answered for a while, so that missing renewals are counted
   * from the next answer.
   */
  public synchronized void resetObservation() {
    lastAnswer = Instant.MIN;
  }

  private synchronized void recordAnswer(Duration interval, Instant now) {
    if (lastAnswer.isBefore(now.minus(interval).minus(SLACK))) {
      answersSince = now;
    }
    lastAnswer = now;
  }

  private Instant now() {
    return Instant.now(clock).truncatedTo(ChronoUnit.MILLIS);
  }

  /** Records a Lease as it was read, unless a newer version is known. */
  public void observe(Lease lease) {
    var now = now();
    recordAnswer(interval(lease), now);
    seen.merge(
        lease.getMetadata().getName(),
        new ObservedLease(
            version(lease),
            lease.getSpec().getRenewTime(),
            new NodeSnapshot.Lease(now, false, interval(lease))),
        NodeLeaseTracker::merge);
  }

  /**
   * The Lease of a node; empty if none is known.
   *
   * @param notBefore renewals that were seen or missed before this time do not count
   */
  synchronized Optional<NodeSnapshot.Lease> of(String node, Instant notBefore) {
    var countsFrom = answersSince.isAfter(notBefore) ? answersSince : notBefore;
    return Optional.ofNullable(seen.get(node))
        .map(ObservedLease::lease)
        .map(
            lease ->
                lease.lastRenewal().isBefore(countsFrom)
                    ? new NodeSnapshot.Lease(countsFrom, false, lease.interval())
                    : lease);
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
            ? new NodeSnapshot.Lease(now.lease().lastRenewal(), true, now.lease().interval())
            : new NodeSnapshot.Lease(
                before.lease().lastRenewal(), before.lease().seenRenewed(), now.lease().interval());
    return new ObservedLease(now.version(), now.renewTime(), lease);
  }

  /** Versions increase, so that reads and watch events can be put in order. */
  private static long version(Lease lease) {
    return Long.parseLong(lease.getMetadata().getResourceVersion());
  }

  private static Duration interval(Lease lease) {
    return Optional.ofNullable(lease.getSpec().getLeaseDurationSeconds())
        .map(seconds -> Duration.ofSeconds(seconds).dividedBy(RENEWALS_PER_LEASE))
        .orElse(USUAL_INTERVAL);
  }
}
