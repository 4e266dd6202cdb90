package io.kserf.operator.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.common.SecretRef;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * The content of a webhook's Secret.
 *
 * @param authorities the PEM certificates that may sign the server's certificate; empty to trust
 *     the public authorities
 */
public record WebhookSecret(String name, Optional<byte[]> key, Optional<byte[]> authorities) {
  private static final String KEY = "hmac";
  private static final String AUTHORITIES = "ca.crt";
  private static final int MIN_KEY_BYTES = 32;

  /** Reads from the API server. A missing Secret has no key. */
  public static WebhookSecret read(SecretRef ref, String namespace, KubernetesClient client) {
    var name = ref.name();
    var data =
        Optional.ofNullable(client.secrets().inNamespace(namespace).withName(name).get())
            .flatMap(secret -> Optional.ofNullable(secret.getData()))
            .orElse(Map.of());
    return new WebhookSecret(name, value(data, KEY), value(data, AUTHORITIES));
  }

  private static Optional<byte[]> value(Map<String, String> data, String key) {
    return Optional.ofNullable(data.get(key)).map(Base64.getDecoder()::decode);
  }

  /** Why the key cannot be used; empty if it can. */
  public Optional<String> problem() {
    return key.filter(bytes -> bytes.length >= MIN_KEY_BYTES).isPresent()
        ? Optional.empty()
        : Optional.of(
            "Secret %s needs a key %s of at least %d bytes".formatted(name, KEY, MIN_KEY_BYTES));
  }
}
