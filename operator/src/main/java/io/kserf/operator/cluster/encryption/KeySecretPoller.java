package io.kserf.operator.cluster.encryption;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.polling.PerResourcePollingConfigurationBuilder;
import io.javaoperatorsdk.operator.processing.event.source.polling.PerResourcePollingEventSource;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.Spectate;
import io.kserf.api.v1alpha1.common.SecretRef;
import io.kserf.operator.kubernetes.Secrets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;

/**
 * Detects changes to the Secret in which a user keeps a cluster's keys. The Secret is read by name
 * every few seconds, because permission to watch one Secret would allow reading all of them.
 */
public final class KeySecretPoller {
  /** Short enough that a mistake in a Secret is reported within five seconds. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(4);

  /** Reads are concurrent, so that one that hangs does not delay other clusters. */
  private static final int MAX_CONCURRENT_READS = 32;

  private KeySecretPoller() {}

  /**
   * The version of a Secret when it was read. Does not contain the keys.
   *
   * @param version empty if there is none, or if that is unknown
   */
  record SecretVersion(String version) {}

  public static EventSource<SecretVersion, SerfCluster> source(
      EventSourceContext<SerfCluster> context) {
    var client = context.getClient();
    return new PerResourcePollingEventSource<>(
        SecretVersion.class,
        context,
        new PerResourcePollingConfigurationBuilder<SecretVersion, SerfCluster, String>(
                cluster -> Set.of(readVersion(cluster, client)), POLL_INTERVAL)
            .withName("keys-of-users")
            .withExecutorService(
                Executors.newScheduledThreadPool(
                    MAX_CONCURRENT_READS, Thread.ofVirtual().name("key-watch").factory()))
            .withResourceIDMapper(secretVersion -> "keys")
            .withRegisterPredicate(cluster -> userSecret(cluster).isPresent())
            .build());
  }

  private static Optional<SecretRef> userSecret(SerfCluster cluster) {
    return Optional.ofNullable(cluster.getSpec().spectate())
        .map(Spectate::secretRef)
        .or(() -> Optional.ofNullable(cluster.getSpec().encryption().secretRef()));
  }

  private static SecretVersion readVersion(SerfCluster cluster, KubernetesClient client) {
    try {
      return userSecret(cluster)
          .flatMap(reference -> Secrets.read(cluster, reference.name(), client))
          .map(secret -> new SecretVersion(secret.getMetadata().getResourceVersion()))
          .orElse(new SecretVersion(""));
    } catch (KubernetesClientException e) {
      // An exception would stop the polling permanently.
      return new SecretVersion("");
    }
  }
}
