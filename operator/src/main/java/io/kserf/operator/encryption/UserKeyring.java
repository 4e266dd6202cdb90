package io.kserf.operator.encryption;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.common.SecretRef;
import io.kserf.operator.conditions.Problem;
import io.kserf.operator.kubernetes.Secrets;
import org.jspecify.annotations.Nullable;

/** The keys in a Secret that a user wrote. */
public sealed interface UserKeyring {
  record Keys(GossipKeyring keyring) implements UserKeyring {}

  record Missing(Problem why) implements UserKeyring {}

  /**
   * Reads from the API server.
   *
   * @param field of the SerfCluster that has the reference
   */
  static UserKeyring read(
      SerfCluster cluster, String field, @Nullable SecretRef reference, KubernetesClient client) {
    var name = reference == null ? "" : reference.name();
    var secret = Secrets.read(cluster, name, client);
    if (secret.isEmpty()) {
      return new Missing(
          Problem.temporary(
              "KeyringNotFound",
              "%s names Secret %s, which is not in namespace %s: create it with a key keyring.json"
                  .formatted(field, name, cluster.getMetadata().getNamespace())));
    }
    return secret
        .flatMap(KeyringSecret::keyring)
        .filter(keyring -> keyring.keys().size() <= GossipKeyring.MAX_USER_KEYS)
        .<UserKeyring>map(Keys::new)
        .orElseGet(() -> new Missing(malformed(name)));
  }

  /** The problem of a Secret without a valid keyring. */
  static Problem malformed(String secret) {
    return Problem.permanent(
        "KeyringMalformed",
        "key keyring.json of Secret %s must be a JSON list of up to %d base64 keys of 16, 24 or 32 bytes,"
                .formatted(secret, GossipKeyring.MAX_USER_KEYS)
            + " the primary key first, such as the output of kserf keygen in brackets and quotes");
  }
}
