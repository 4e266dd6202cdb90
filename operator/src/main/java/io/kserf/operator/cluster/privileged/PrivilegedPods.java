package io.kserf.operator.cluster.privileged;

import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.cluster.Ports;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.PerClusterEventSource;
import io.kserf.rpc.tls.TlsClient;
import java.time.Clock;
import java.util.Optional;

/**
 * The privileged pods of all SerfClusters. Connection resets and the reloader share one DaemonSet,
 * so both request it here, and a {@link PrivilegedWorkload} writes it in the background.
 * Thread-safe; no method waits for the API server.
 */
public final class PrivilegedPods extends PerClusterEventSource<PrivilegedWorkload> {
  private final Leadership leadership;
  private final Clock clock;

  /**
   * How to reach the containers that reset connections.
   *
   * @param tls empty until the certificates have been read
   * @param failure why the containers or their certificates could not be written
   */
  public record Resets(Optional<TlsClient> tls, Ports ports, Optional<String> failure) {}

  public PrivilegedPods(Leadership leadership, Clock clock) {
    super(PrivilegedWorkload.class, "privileged-pods", PrivilegedWorkload::close);
    this.leadership = leadership;
    this.clock = clock;
  }

  /**
   * Follows a SerfCluster and its agents' DaemonSet. A standby calls this too, but sends no
   * requests.
   */
  public void update(SerfCluster cluster, Optional<DaemonSet> agents, KubernetesClient client) {
    var desired =
        new PrivilegedWorkload.Desired(
            cluster, agents.map(set -> set.getSpec().getTemplate().getSpec()));
    open(
            cluster,
            "",
            id -> new PrivilegedWorkload(desired, client, leadership, clock, () -> reconcile(id)))
        .update(desired);
  }

  /**
   * Sets whether any policy enables resets. Until the first call, the DaemonSet keeps what it has.
   *
   * @param onCredentials is called, on any thread, when {@link Resets#tls} has changed
   */
  public void setResetsWanted(NamespacedClusterRef ref, boolean isWanted, Runnable onCredentials) {
    find(new ResourceID(ref.name(), ref.namespace()))
        .ifPresent(workload -> workload.setResetsWanted(isWanted, onCredentials));
  }

  /** Empty until the SerfCluster has been reconciled. */
  public Optional<Resets> resets(NamespacedClusterRef ref) {
    return find(new ResourceID(ref.name(), ref.namespace())).map(PrivilegedWorkload::resets);
  }

  /**
   * Returns the client for the reloaders: the same instance while the credentials are unchanged,
   * also if the API server fails.
   *
   * @throws ProblemException with the reason ReloaderDisabled, ReloaderStarting or ReloaderRefused
   */
  public TlsClient reloaderClient(SerfCluster cluster) {
    if (!cluster.getSpec().reloader().enabled()) {
      throw ProblemException.permanent(
          "ReloaderDisabled",
          "the reloader is disabled: set spec.reloader.enabled in SerfCluster "
              + ResourceNames.pathOf(cluster));
    }
    return find(ResourceID.fromResource(cluster))
        .orElseThrow(() -> new ProblemException(PrivilegedWorkload.STARTING))
        .reloaderClient();
  }

  /** Why the API server refuses the reloader, if it does. */
  public Optional<Problem> reloaderRefusal(SerfCluster cluster) {
    return find(ResourceID.fromResource(cluster)).flatMap(PrivilegedWorkload::reloaderRefusal);
  }
}
