package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.operator.common.util.Digest;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Notifies the cluster of nodes that are cordoned, by this policy or by others, or are about to be:
 * sends user event {@code drain} with the node's name, and {@code undrain} when the node accepts
 * pods again. Several policies of one cluster send each event once.
 */
public final class DrainAnnouncer {

  private static final String DRAIN = "drain";
  private static final String UNDRAIN = "undrain";

  /** The maximum number of events in one pass. The remaining events are sent in later passes. */
  private static final int MAX_EVENTS = 20;

  /** The time limit for one pass, because an admission webhook may delay every request. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(2);

  private final NamespacedClusterRef cluster;
  private final SerfEventClient eventClient;
  private final Consumer<String> onFailure;

  /**
   * @param onFailure gets a line for the log if an event cannot be sent
   */
  public DrainAnnouncer(
      NamespacedClusterRef cluster, KubernetesClient client, Consumer<String> onFailure) {
    this.onFailure = onFailure;
    this.cluster = cluster;
    this.eventClient = new SerfEventClient(cluster, client);
  }

  /**
   * Sends event {@code drain}, unless that was done before.
   *
   * @return false if the API server refuses; no healing waits for the event
   */
  boolean sendDrain(String node) {
    return send(DRAIN, node, UNDRAIN);
  }

  /** Like {@link #sendDrain}, but sends the event {@code undrain}. */
  boolean sendUndrain(String node) {
    return send(UNDRAIN, node, DRAIN);
  }

  private boolean send(String event, String node, String opposite) {
    try {
      eventClient.send(resourceName(event, node), event, node);
      eventClient.delete(resourceName(opposite, node));
      return true;
    } catch (KubernetesClientException e) {
      onFailure.accept(
          "node %s: user event %s cannot be sent: %s"
              .formatted(node, event, ApiServerErrors.of(e)));
      return false;
    }
  }

  /**
   * Sends events for the nodes that have changed.
   *
   * @param drainedBefore nodes whose last event was {@code drain}
   * @param nodes as they are now
   * @return the nodes whose last event is {@code drain} now
   */
  public List<String> sendChanges(Collection<String> drainedBefore, Collection<Node> nodes) {
    var previouslyDrained = new HashSet<>(drainedBefore);
    var drained = new TreeSet<String>();
    int changes = 0;
    long end = System.nanoTime() + TIME_LIMIT.toNanos();
    for (var node : nodes) {
      var name = node.getMetadata().getName();
      boolean isDrained = NodeMarks.of(node).isDrained();
      boolean wasDrained = previouslyDrained.contains(name);
      boolean isSent =
          isDrained != wasDrained
              && changes++ < MAX_EVENTS
              && System.nanoTime() - end < 0
              && (isDrained ? sendDrain(name) : sendUndrain(name));
      // A change that could not be sent yet is not recorded.
      if (isSent ? isDrained : wasDrained) {
        drained.add(name);
      }
    }
    return List.copyOf(drained);
  }

  private String resourceName(String event, String node) {
    return "%s-%s".formatted(event, Digest.of(cluster.name(), node));
  }
}
