package io.kserf.operator.runtime;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.kubernetes.OperatorProperties;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.leadership.StandbyPlacement;
import io.kserf.operator.kubernetes.watches.NodeWatch;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the pods that {@link StandbyPlacement} chooses, while this operator leads. */
@Singleton
final class StandbyMover {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyMover.class);
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  private final KubernetesClient client;
  private final Leadership leadership;
  private final NodeWatch nodes;
  private final Clock clock;
  private final String namespace;
  private final StandbyPlacement placement;
  private boolean hasWarned;

  StandbyMover(
      KubernetesClient client,
      Leadership leadership,
      NodeWatch nodes,
      Clock clock,
      OperatorProperties config) {
    this.client = client;
    this.leadership = leadership;
    this.nodes = nodes;
    this.clock = clock;
    this.namespace = config.namespace();
    this.placement = new StandbyPlacement(config.instance());
  }

  /** Needs its own thread, because a slow request must not delay the renewal of the Lease. */
  void runUntil(CountDownLatch stopping) {
    try {
      while (!stopping.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        if (leadership.leads()) {
          moveStandby();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void moveStandby() {
    try {
      var pods = client.pods().inNamespace(namespace);
      var operators =
          pods.withLabel("app.kubernetes.io/name", "kserf-operator")
              // Evicted pods remain until they are garbage collected.
              .withoutField("status.phase", "Failed")
              .withoutField("status.phase", "Succeeded")
              .list()
              .getItems();
      if (!leadership.isExclusive()) {
        return; // The standby may have become the leader.
      }
      placement
          .podToDelete(operators, List.copyOf(nodes.snapshot().values()), clock.instant())
          .ifPresent(
              pod -> {
                LOG.info(
                    "all operators run on node {}: deleting the standby {}, so that it moves to another node",
                    pod.getSpec().getNodeName(),
                    pod.getMetadata().getName());
                pods.resource(pod).delete();
              });
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN && !hasWarned) {
        hasWarned = true;
        LOG.warn("the operators may stay together on one node: {}", ApiServerErrors.of(e));
      }
    }
  }
}
