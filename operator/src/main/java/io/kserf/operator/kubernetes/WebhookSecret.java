package io.kserf.operator.kubernetes;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.common.SecretRef;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The content of a webhook's Secret.
 *
 * @param authorities the PEM certificates that may sign the server's certificate; empty to trust
 *     the public authorities
 */
public record WebhookSecret(byte[] key, Optional<byte[]> authorities) {
  private static final String KEY = "hmac";
  private static final String AUTHORITIES = "ca.crt";
  private static final int MIN_KEY_BYTES = 32;

  /** The key is copied for each pod of a SerfHandler. */
  private static final int MAX_KEY_BYTES = 512;

  /**
   * Reads the Secret from the API server.
   *
   * @param failure creates the exception to throw if the Secret or a usable key is missing
   */
  public static WebhookSecret read(
      SecretRef ref,
      String namespace,
      KubernetesClient client,
      Function<String, RuntimeException> failure) {
    var name = ref.name();
    var data =
        StreamingClient.of(client, Secret.class, Fields.of("data." + KEY, "data." + AUTHORITIES))
            .inNamespace(namespace)
            .get(name)
            .flatMap(secret -> Optional.ofNullable(secret.getData()))
            .orElse(Map.of());
    var key = value(data, KEY).orElse(new byte[0]);
    if (key.length < MIN_KEY_BYTES || key.length > MAX_KEY_BYTES) {
      throw failure.apply(
          "Secret %s needs a key %s of at least %d bytes, and at most %d"
              .formatted(name, KEY, MIN_KEY_BYTES, MAX_KEY_BYTES));
    }
    return new WebhookSecret(key, value(data, AUTHORITIES));
  }

  private static Optional<byte[]> value(Map<String, String> data, String key) {
    return Optional.ofNullable(data.get(key)).map(Base64.getDecoder()::decode);
  }
}
