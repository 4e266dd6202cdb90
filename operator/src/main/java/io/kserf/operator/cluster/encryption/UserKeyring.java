package io.kserf.operator.cluster.encryption;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.common.SecretRef;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.kubernetes.Secrets;
import org.jspecify.annotations.Nullable;

/** Reads the keys from a Secret that a user maintains. */
public final class UserKeyring {
  private UserKeyring() {}

  /**
   * Reads the Secret from the API server.
   *
   * @param field the field of the SerfCluster that holds the reference
   * @throws ProblemException if the Secret is missing or malformed
   */
  public static GossipKeyring read(
      SerfCluster cluster, String field, @Nullable SecretRef reference, KubernetesClient client) {
    var name = reference == null ? "" : reference.name();
    var secret = Secrets.read(cluster, name, client);
    if (secret.isEmpty()) {
      throw ProblemException.temporary(
          "KeyringNotFound",
          "%s names Secret %s, which is not in namespace %s: create it with a key keyring.json"
              .formatted(field, name, cluster.getMetadata().getNamespace()));
    }
    return secret
        .flatMap(KeyringSecret::keyring)
        .filter(keyring -> keyring.keys().size() <= GossipKeyring.MAX_USER_KEYS)
        .orElseThrow(() -> malformed(name));
  }

  static ProblemException malformed(String secret) {
    return ProblemException.permanent(
        "KeyringMalformed",
        "key keyring.json of Secret %s must be a JSON list of up to %d base64 keys of 16, 24 or 32 bytes, the primary key first"
            .formatted(secret, GossipKeyring.MAX_USER_KEYS));
  }
}
