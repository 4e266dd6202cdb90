package io.kserf.operator.kubernetes;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.common.resources.ResourceNames;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches the Secrets that the operator writes. They are read by name, because permission to watch
 * Secrets would allow reading all of them. A busy cluster is reconciled ten times per second, so a
 * copy is reused.
 */
public final class SecretCache {
  /** A Secret that is missing is usually about to be created. */
  private static final Duration MAX_AGE_OF_ABSENCE = Duration.ofSeconds(1);

  private final Clock clock;
  private final Duration maxAge;
  private final Map<String, Copy> copies = new ConcurrentHashMap<>();

  private record Copy(Optional<Secret> secret, Instant expiresAt) {}

  /**
   * @param maxAge how long a copy is used
   */
  public SecretCache(Clock clock, Duration maxAge) {
    this.clock = clock;
    this.maxAge = maxAge;
  }

  public Optional<Secret> find(SerfCluster cluster, String name, KubernetesClient client) {
    var now = clock.instant();
    copies.values().removeIf(copy -> copy.expiresAt().isBefore(now));
    var key = key(cluster, name);
    var copy = copies.get(key);
    if (copy == null) {
      var secret = Secrets.read(cluster, name, client);
      copy = new Copy(secret, now.plus(secret.isPresent() ? maxAge : MAX_AGE_OF_ABSENCE));
      copies.put(key, copy);
    }
    return copy.secret();
  }

  public void clear() {
    copies.clear();
  }

  /** A Secret of this name that the cluster does not own. */
  public Optional<Secret> conflicting(SerfCluster cluster, String name, KubernetesClient client) {
    return find(cluster, name, client)
        .filter(existing -> !ResourceNames.isOwnedBy(cluster, existing));
  }

  /**
   * Writes a Secret, unless it is unchanged or has another owner.
   *
   * @param secret the Secret, with a resourceVersion if the write should use optimistic locking
   */
  public void write(SerfCluster cluster, Secret secret, KubernetesClient client) {
    var name = secret.getMetadata().getName();
    if (find(cluster, name, client).filter(existing -> isSame(existing, secret)).isPresent()
        || conflicting(cluster, name, client).isPresent()) {
      return;
    }
    // Even if the write fails, the cached copy may be outdated.
    copies.remove(key(cluster, name));
    var written =
        client
            .resource(secret)
            .fieldManager(ResourceNames.MANAGER)
            .forceConflicts()
            .serverSideApply();
    copies.put(
        key(cluster, name),
        new Copy(
            Optional.of(withoutForeignKeys(written, secret, client)),
            clock.instant().plus(maxAge)));
  }

  /** Removes keys that another client has added: server-side apply keeps them. */
  private static Secret withoutForeignKeys(Secret written, Secret wanted, KubernetesClient client) {
    var foreign = new HashMap<String, @Nullable String>();
    written.getData().keySet().stream()
        .filter(key -> !wanted.getData().containsKey(key))
        .forEach(key -> foreign.put(key, null));
    return foreign.isEmpty()
        ? written
        : client
            .resource(written)
            .patch(PatchContext.of(PatchType.JSON_MERGE), Json.write(Map.of("data", foreign)));
  }

  private static boolean isSame(Secret existing, Secret wanted) {
    return Objects.equals(existing.getData(), wanted.getData())
        && existing.hasOwnerReferenceFor(
            wanted.getMetadata().getOwnerReferences().getFirst().getUid())
        && Objects.requireNonNullElse(existing.getMetadata().getLabels(), Map.of())
            .entrySet()
            .containsAll(wanted.getMetadata().getLabels().entrySet());
  }

  private static String key(SerfCluster cluster, String name) {
    return cluster.getMetadata().getUid() + "/" + name;
  }
}
