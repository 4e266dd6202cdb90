package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a PodMonitor for the agents' metrics if the Prometheus Operator is installed. Its CRD may
 * be added or removed at any time, so the operator checks for it periodically and watches
 * PodMonitors only while it exists. Thread-safe.
 */
final class OptionalPodMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(OptionalPodMonitor.class);
  private static final Duration CRD_CHECK_INTERVAL = Duration.ofSeconds(30);

  private final Clock clock;
  private final OwnedResource<PodMonitor> monitor =
      new OwnedResource<>(PodMonitor.class, ResourceNames::agents, PodMonitor::of);
  private final AtomicBoolean checking = new AtomicBoolean();
  private volatile Instant nextCheck = Instant.MIN;
  private volatile boolean isInstalled;

  OptionalPodMonitor(Clock clock) {
    this.clock = clock;
  }

  /** Writes the PodMonitor if it differs. Failures are only logged: the agents run without it. */
  void apply(DesiredState desired, ClusterWatches.OfCluster watches, Context<SerfCluster> context) {
    try {
      monitor(watches, context).ifPresent(kind -> kind.apply(desired, watches, context));
    } catch (KubernetesClientException e) {
      LOG.warn(
          "SerfCluster {}: no PodMonitor: {}",
          ResourceNames.pathOf(desired.cluster()),
          ApiServerErrors.of(e));
      nextCheck = Instant.MIN; // The CRD may have been removed since the last check.
    }
  }

  /**
   * The PodMonitor to write; empty if its CRD is not installed. One thread checks this, while
   * others use the last result.
   *
   * @throws RuntimeException if the API server does not respond
   */
  Optional<OwnedResource<PodMonitor>> monitor(
      ClusterWatches.OfCluster watches, Context<SerfCluster> context) {
    if (!clock.instant().isBefore(nextCheck) && checking.compareAndSet(false, true)) {
      try {
        setInstalled(isCrdInstalled(context.getClient()));
        nextCheck = clock.instant().plus(CRD_CHECK_INTERVAL);
      } finally {
        checking.set(false);
      }
    }
    if (!isInstalled) {
      watches.unwatch(PodMonitor.class);
      return Optional.empty();
    }
    return Optional.of(monitor);
  }

  private void setInstalled(boolean isFound) {
    if (isFound != isInstalled) {
      LOG.info(
          isFound
              ? "the PodMonitor CRD is installed: Prometheus can scrape the agents' metrics"
              : "the PodMonitor CRD is no longer installed");
    }
    isInstalled = isFound;
  }

  private static boolean isCrdInstalled(KubernetesClient client) {
    return Optional.ofNullable(client.getApiResources(PodMonitor.GROUP + "/" + PodMonitor.VERSION))
        .stream()
        .flatMap(kinds -> kinds.getResources().stream())
        .anyMatch(kind -> "PodMonitor".equals(kind.getKind()));
  }
}
