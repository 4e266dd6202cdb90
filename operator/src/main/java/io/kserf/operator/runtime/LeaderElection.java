package io.kserf.operator.runtime;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.kserf.operator.ApiServerErrors;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this operator leads, that is, holds the Lease. The others keep their watches, so that
 * they can take over at once, but write nothing. Thread-safe.
 *
 * <p>A leader that was killed is replaced when its lease has expired and the next check of it is
 * due: within {@link OperatorProperties#leaseDuration} and twice {@link #RETRY_PERIOD}. By default
 * that is 4 s, so that status is stale for less than 5 s. It costs a leader four reads and two
 * writes of one small object a second.
 *
 * <p>A leader that cannot renew for two thirds of the lease ends its process before another may
 * begin. A leader whose requests get no answer at all ends that long after the last answered one;
 * as its last renewal may be a second older, another may begin in the same moment. Two leaders at
 * once do no harm, see docs/operating.md.
 */
@Singleton
public final class LeaderElection {
  public static final String LEASE_NAME = "kserf-operator";
  private static final Duration SHORTEST_LEASE = Duration.ofSeconds(3);
  private static final Duration RETRY_PERIOD = Duration.ofMillis(500);

  private static final Logger LOG = LoggerFactory.getLogger(LeaderElection.class);

  private final OperatorProperties config;
  private final KubernetesClient client;
  private final Duration renewDeadline;
  private volatile boolean leads;
  private volatile boolean shuttingDown;
  private volatile boolean ledAtShutdown;

  /**
   * When the last request was sent whose answer confirmed that this operator holds the Lease. The
   * client checks whether the Lease is renewed in time: otherwise a slow API server would end each
   * leader in turn.
   */
  private volatile Instant lastConfirmed = Instant.MIN;

  LeaderElection(OperatorProperties config, KubernetesClient client) {
    this.config = config;
    this.client = client;
    this.renewDeadline = renewDeadline(config.leaseDuration());
    this.leads = !config.leaderElection();
  }

  /**
   * How long a leader goes on without a renewal, in whole seconds like the Lease's own duration.
   *
   * @throws IllegalArgumentException if the lease is too short
   */
  static Duration renewDeadline(Duration leaseDuration) {
    if (leaseDuration.compareTo(SHORTEST_LEASE) < 0) {
      throw new IllegalArgumentException(
          "KSERF_LEASE_DURATION is %d ms: set it to %ds or more"
              .formatted(leaseDuration.toMillis(), SHORTEST_LEASE.toSeconds()));
    }
    return Duration.ofSeconds(leaseDuration.toSeconds() * 2 / 3);
  }

  /** Empty if there is only one operator. */
  @SuppressWarnings("deprecation") // The builder lets only tests turn off the exit.
  Optional<LeaderElectionConfiguration> configuration() {
    return config.leaderElection()
        ? Optional.of(
            new LeaderElectionConfiguration(
                LEASE_NAME,
                config.namespace(),
                config.leaseDuration(),
                renewDeadline,
                RETRY_PERIOD,
                config.instance(),
                new LeaderCallbacks(this::onStartLeading, this::onStopLeading, this::logLeader),
                // During an orderly shutdown another call of exit would never return.
                false))
        : Optional.empty();
  }

  /** The namespace of the lease; empty if there is only one operator. */
  Optional<String> leaseNamespace() {
    return Optional.of(config.namespace()).filter(namespace -> config.leaderElection());
  }

  boolean leads() {
    return leads;
  }

  /** The process shuts down in order: losing the lease is expected now. */
  void stepDown() {
    ledAtShutdown = leads;
    shuttingDown = true;
  }

  /**
   * Releases the lease, so that another operator need not wait until it expires. Call it when no
   * work is under way any more.
   */
  void release(KubernetesClient client) {
    if (!ledAtShutdown || leaseNamespace().isEmpty()) {
      return;
    }
    try {
      var lease = heldLease(client);
      if (lease.isPresent()) {
        lease.get().getSpec().setHolderIdentity("");
        // Fails if the lease has changed since it was read: another operator may hold it by now.
        client.resource(lease.get()).update();
      }
    } catch (KubernetesClientException e) {
      LOG.warn("the lease could not be released and has to run out: {}", ApiServerErrors.of(e));
    }
  }

  private void onStartLeading() {
    lastConfirmed = Instant.now();
    leads = true;
    // The client notices that it cannot renew only when a request ends, which may take 10 s.
    Thread.ofPlatform().name("lease-reader").daemon().start(this::confirmLease);
    Thread.ofPlatform().name("lease-deadline").daemon().start(this::watchDeadline);
  }

  private void confirmLease() {
    try {
      while (leads && !shuttingDown) {
        try {
          var requestedAt = Instant.now();
          if (heldLease(client).isPresent()) {
            lastConfirmed = requestedAt;
          }
        } catch (KubernetesClientException | IllegalStateException e) {
          LOG.debug("the lease cannot be read, or the client is closed", e);
        }
        Thread.sleep(RETRY_PERIOD);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void watchDeadline() {
    try {
      while (leads && !shuttingDown) {
        var remaining = Duration.between(Instant.now(), lastConfirmed.plus(renewDeadline));
        if (remaining.isNegative()) {
          onStopLeading();
        } else {
          Thread.sleep(remaining.plusMillis(1));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The lease, if this operator holds it. */
  private Optional<Lease> heldLease(KubernetesClient client) {
    return Optional.ofNullable(
            client.leases().inNamespace(config.namespace()).withName(LEASE_NAME).get())
        .filter(lease -> config.instance().equals(lease.getSpec().getHolderIdentity()));
  }

  private void logLeader(String leader) {
    if (leader == null || leader.isEmpty()) {
      LOG.info("no operator leads: the last one has resigned");
    } else if (leader.equals(config.instance())) {
      LOG.info("this operator leads now");
    } else {
      LOG.info("operator {} leads; this one stands by", leader);
    }
  }

  private void onStopLeading() {
    leads = false;
    if (!shuttingDown) {
      LOG.error(
          "the lease {}/{} could not be renewed in {} s: ending, as another operator may lead now",
          config.namespace(),
          LEASE_NAME,
          renewDeadline.toSeconds());
      // At once: unfinished work must not overlap with the next leader's.
      Runtime.getRuntime().halt(1);
    }
  }
}
