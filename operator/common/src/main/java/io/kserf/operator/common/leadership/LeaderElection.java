package io.kserf.operator.common.leadership;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.operator.common.resources.ResourceNames;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Elects the leader with a Lease. The times below are for the default duration of 15 s, and scale
 * with it. Each operator measures them with its own monotonic clock and ignores the times in the
 * Lease, so the clocks of nodes need not agree.
 *
 * <ul>
 *   <li>The leader renews the Lease every second. After 10 s without a renewal it pauses, and it
 *       continues if it still holds the Lease when the API server answers again.
 *   <li>A candidate takes the Lease once it has seen no change for 15 s.
 *   <li>If gossip reports that the leader's machine is gone, 3.75 s without a change are enough.
 *   <li>A leader is {@linkplain #isExclusive exclusive} for 3 s after it has sent a renewal. That
 *       ends before any candidate takes over, so safety does not depend on gossip being right.
 * </ul>
 *
 * <p>{@link #poll} and {@link #release} are for one thread at a time.
 */
public final class LeaderElection implements Leadership {
  public static final String LEASE_NAME = "kserf-operator";

  /** The annotation of the Lease that names the node of its holder. */
  public static final String NODE_ANNOTATION = "kserf.io/node-name";

  private static final Duration SHORTEST_LEASE = Duration.ofSeconds(5);
  private static final Logger LOG = LoggerFactory.getLogger(LeaderElection.class);

  private final Candidate self;
  private final Timing timing;
  private final Store store;
  private final Predicate<String> isMachineGone;
  private final InstantSource clock;

  private Role role = Role.STANDBY;

  /** The Lease as this operator last wrote it; null until it has led. */
  private @Nullable Lease held;

  private long newestVersion;
  private String seenVersion = "";
  private String seenHolder = "";
  private Instant seenSince = Instant.MIN;
  private Instant lastFailure = Instant.MIN;
  private boolean isFailing;

  private boolean isRestored;
  private final AtomicLong newestOfOtherLeases = new AtomicLong();

  /** When the last successful renewal was sent. */
  private volatile Instant renewedAt = Instant.MIN;

  private volatile Optional<String> nodeOfOtherLeader = Optional.empty();

  /**
   * @param identity differs between operators that run at the same time
   * @param node on which the operator runs; empty if that is not known
   */
  public record Candidate(String identity, String node) {}

  /** The role of an operator. */
  public enum Role {
    /** The operator only observes. */
    STANDBY,
    /** The operator acts. */
    LEADER,
    /** The operator only observes until it knows whether another operator has taken over. */
    PAUSED,
    /**
     * The operator must exit, because its state is outdated: another operator may have acted, or
     * etcd was restored.
     */
    DEPOSED
  }

  /** The Lease in the API server. Reads and writes may throw {@link KubernetesClientException}. */
  public interface Store {
    Optional<Lease> read();

    /**
     * Creates the Lease if it has no resource version. Otherwise updates it, unless it has changed
     * since it was read.
     */
    Lease write(Lease lease);

    /** Describes a failed request for the log. */
    default String describe(KubernetesClientException failure) {
      return String.valueOf(failure.getMessage());
    }
  }

  /** The times that follow from the duration of a Lease. */
  public record Timing(Duration lease) {
    /** The interval between two polls of the leader. A candidate polls twice as often. */
    public Duration renewInterval() {
      return lease.dividedBy(15);
    }

    /**
     * How long a renewal makes the leader exclusive. This is also the request timeout, because a
     * later answer would be useless.
     */
    public Duration exclusive() {
      return lease.dividedBy(5);
    }

    Duration earlyTakeover() {
      return lease.dividedBy(4);
    }

    /** After an outage, the leader has this long to renew before a candidate takes over. */
    Duration grace() {
      return lease.dividedBy(3);
    }

    Duration renewDeadline() {
      return lease.multipliedBy(2).dividedBy(3);
    }
  }

  /**
   * @param isMachineGone whether gossip has confirmed that the machine of a node is gone
   * @param clock must not jump
   * @throws IllegalArgumentException if the lease is shorter than 5 s
   */
  public LeaderElection(
      Candidate self,
      Timing timing,
      Store store,
      Predicate<String> isMachineGone,
      InstantSource clock) {
    if (timing.lease().compareTo(SHORTEST_LEASE) < 0) {
      throw new IllegalArgumentException(
          "KSERF_LEASE_DURATION is %d ms: set it to %ds or more"
              .formatted(timing.lease().toMillis(), SHORTEST_LEASE.toSeconds()));
    }
    this.self = self;
    this.timing = timing;
    this.store = store;
    this.isMachineGone = isMachineGone;
    this.clock = clock;
  }

  @Override
  public boolean leads() {
    return isWithin(renewedAt, timing.renewDeadline());
  }

  @Override
  public boolean isExclusive() {
    return isWithin(renewedAt, timing.exclusive());
  }

  @Override
  public Optional<String> nodeOfOtherLeader() {
    return nodeOfOtherLeader;
  }

  @Override
  public Optional<String> node() {
    return Optional.of(self.node()).filter(node -> !node.isEmpty());
  }

  @Override
  public void onLeaseVersion(long version) {
    newestOfOtherLeases.accumulateAndGet(version, Math::max);
  }

  /** The pause before the next {@link #poll}. */
  public Duration pollInterval() {
    return isExclusive() ? timing.renewInterval() : timing.renewInterval().dividedBy(2);
  }

  /** Renews or takes the Lease if that is allowed. Blocks for up to three requests. */
  public Role poll() {
    try {
      if (held != null && !isFailing && renew(held)) {
        return updateRole();
      }
      var lease = store.read();
      if (isFailing) {
        lastFailure = clock.instant(); // The outage may have lasted until this answer.
      }
      isRestored = lease.filter(this::isFromRestore).isPresent();
      if (isRestored) {
        return updateRole();
      }
      lease.ifPresent(found -> newestVersion = ResourceNames.versionOf(found));
      if (held != null && lease.filter(this::isStillHeld).isEmpty()) {
        LOG.error("this operator has lost the Lease: exiting, because another one may lead now");
        renewedAt = Instant.MIN;
        return Role.DEPOSED;
      }
      if (held != null || mayTake(lease)) {
        acquire(lease.orElseGet(LeaderElection::newLease));
      }
      isFailing = false;
    } catch (KubernetesClientException e) {
      onFailure(e);
    }
    return updateRole();
  }

  /**
   * Releases the Lease, so that the next leader does not have to wait. No work may be in progress.
   */
  public void release() {
    renewedAt = Instant.MIN;
    try {
      var lease = store.read().filter(this::isStillHeld);
      if (lease.isPresent()) {
        store.write(lease.get().edit().editSpec().withHolderIdentity("").endSpec().build());
      }
    } catch (KubernetesClientException e) {
      LOG.warn("the Lease could not be released and has to expire: {}", store.describe(e));
    }
  }

  /**
   * False if another operator has held the Lease in the meantime, or if the Lease was recreated.
   */
  private boolean isStillHeld(Lease lease) {
    return held != null
        && holderOf(lease).equals(self.identity())
        && ResourceNames.isSame(lease, held)
        && transitionsOf(lease) == transitionsOf(held);
  }

  /**
   * Resource versions are decimal numbers that only grow, unless etcd is restored from a copy. A
   * watch then waits for a version that lies in the future, and reports no error.
   */
  private boolean isFromRestore(Lease lease) {
    return ResourceNames.versionOf(lease) < newestVersion;
  }

  private boolean mayTake(Optional<Lease> lease) {
    var version = lease.map(found -> found.getMetadata().getResourceVersion()).orElse("");
    if (!version.equals(seenVersion)) {
      seenVersion = version;
      seenSince = clock.instant();
    }
    if (lease.isEmpty()) {
      // If the Lease was deleted, its holder may not have noticed yet.
      return !isWithin(seenSince, timing.earlyTakeover());
    }
    var holder = holderOf(lease.get());
    // The Lease already names this operator after a container restart, or if a response was lost.
    if (holder.isEmpty() || holder.equals(self.identity())) {
      return true;
    }
    if (!holder.equals(seenHolder)) {
      seenHolder = holder;
      LOG.info("operator {} leads; this one stands by", holder);
    }
    nodeOfOtherLeader =
        Optional.ofNullable(lease.get().getMetadata().getAnnotations().get(NODE_ANNOTATION))
            .filter(node -> !node.isEmpty());
    var ofHolder =
        Optional.ofNullable(lease.get().getSpec().getLeaseDurationSeconds())
            .map(seconds -> new Timing(Duration.ofSeconds(seconds)))
            .orElse(timing);
    if (!isWithin(seenSince, ofHolder.earlyTakeover())
        && nodeOfOtherLeader.filter(isMachineGone).isPresent()) {
      LOG.info("gossip confirms that the machine of operator {} is gone: taking over", holder);
      return true;
    }
    return !isWithin(seenSince, ofHolder.lease()) && !isWithin(lastFailure, ofHolder.grace());
  }

  /** Saves a request, as client-go does. Returns false if the Lease has changed or is gone. */
  private boolean renew(Lease lease) {
    try {
      acquire(lease);
      return true;
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT
          || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return false;
      }
      throw e;
    }
  }

  private void acquire(Lease current) {
    var sendTime = clock.instant();
    long newestBefore = newestOfOtherLeases.get();
    var now = sendTime.truncatedTo(ChronoUnit.MICROS).atZone(ZoneOffset.UTC);
    var spec =
        Objects.requireNonNullElseGet(current.getSpec(), LeaseSpec::new)
            .edit()
            .withHolderIdentity(self.identity())
            .withLeaseDurationSeconds((int) Math.ceilDiv(timing.lease().toMillis(), 1000))
            .withRenewTime(now);
    if (held == null) {
      spec.withAcquireTime(now).withLeaseTransitions(transitionsOf(current) + 1);
    }
    held =
        store.write(
            current
                .edit()
                .editMetadata()
                .addToAnnotations(NODE_ANNOTATION, self.node())
                .endMetadata()
                .withSpec(spec.build())
                .build());
    newestVersion = ResourceNames.versionOf(held);
    isRestored =
        newestVersion < newestBefore; // The Lease may not have changed since the copy was made.
    renewedAt = isRestored ? Instant.MIN : sendTime;
    nodeOfOtherLeader = Optional.empty();
  }

  private void onFailure(KubernetesClientException failure) {
    if (failure.getCode() == HttpURLConnection.HTTP_CONFLICT) {
      return; // The next poll shows who has written.
    }
    lastFailure = clock.instant();
    if (!isFailing) {
      LOG.warn("the Lease cannot be read or written: {}", store.describe(failure));
    }
    isFailing = true;
  }

  private Role updateRole() {
    if (isRestored) {
      LOG.error(
          "a Lease is older than one that this operator has read before, so etcd was restored: exiting, because the watches would miss all changes");
      renewedAt = Instant.MIN;
      return Role.DEPOSED;
    }
    var next = leads() ? Role.LEADER : held == null ? Role.STANDBY : Role.PAUSED;
    if (next == Role.LEADER && role != Role.LEADER) {
      LOG.info(
          role == Role.PAUSED
              ? "this operator still leads, and continues"
              : "this operator leads now");
    } else if (next == Role.PAUSED && role != Role.PAUSED) {
      LOG.warn(
          "the Lease was not renewed for {} s: this operator pauses until the API server and etcd answer again",
          timing.renewDeadline().toSeconds());
    }
    role = next;
    return role;
  }

  private boolean isWithin(Instant since, Duration duration) {
    return clock.instant().isBefore(since.plus(duration));
  }

  private static Lease newLease() {
    return new LeaseBuilder().withNewMetadata().withName(LEASE_NAME).endMetadata().build();
  }

  private static String holderOf(Lease lease) {
    return Optional.ofNullable(lease.getSpec()).map(LeaseSpec::getHolderIdentity).orElse("");
  }

  /** Returns -1 for a new Lease, so that the first holder writes 0, as in client-go. */
  private static int transitionsOf(Lease lease) {
    return Optional.ofNullable(lease.getSpec()).map(LeaseSpec::getLeaseTransitions).orElse(-1);
  }
}
