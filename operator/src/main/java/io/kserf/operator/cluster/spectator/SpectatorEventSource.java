package io.kserf.operator.cluster.spectator;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.Spectate;
import io.kserf.operator.cluster.encryption.GossipKeyring;
import io.kserf.operator.kubernetes.PerClusterEventSource;
import io.kserf.spectator.SpectatorConfig;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The external clusters as an event source: a SerfCluster is reconciled whenever one of its members
 * changes.
 */
public final class SpectatorEventSource extends PerClusterEventSource<ClusterSpectator> {
  private static final Logger LOG = LoggerFactory.getLogger(SpectatorEventSource.class);

  private record Settings(Spectate target, Optional<GossipKeyring> keyring) {}

  public SpectatorEventSource() {
    super(ClusterSpectator.class, "external-clusters", ClusterSpectator::close);
  }

  /**
   * Starts to follow a cluster. The spectator restarts if the target or the keyring has changed.
   */
  public void follow(SerfCluster cluster, Spectate target, Optional<GossipKeyring> keyring) {
    open(
        cluster,
        new Settings(target, keyring),
        id -> new ClusterSpectator(config(target, keyring), () -> trigger(id)));
  }

  private static SpectatorConfig config(Spectate target, Optional<GossipKeyring> keyring) {
    var config =
        SpectatorConfig.of(target.seeds())
            .withLabel(Objects.requireNonNullElse(target.label(), ""));
    return keyring.map(keys -> config.withKeys(keys.keys())).orElse(config);
  }

  private void trigger(ResourceID id) {
    try {
      reconcile(id);
    } catch (RuntimeException e) {
      // The next resync picks up the change.
      LOG.warn("SerfCluster {}: a change of its members was not processed", id, e);
    }
  }
}
