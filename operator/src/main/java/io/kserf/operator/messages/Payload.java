package io.kserf.operator.messages;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.messages.KeyRef;
import io.kserf.api.v1alpha1.messages.MessageSpec;
import io.kserf.api.v1alpha1.messages.PayloadFrom;
import io.kserf.operator.conditions.Problem;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The payload of a SerfEvent or SerfQuery: from its spec, a ConfigMap or a Secret. */
final class Payload {
  static final String NOT_FOUND = "PayloadNotFound";

  private Payload() {}

  /** The payload cannot be read. */
  static final class Unreadable extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient Problem problem;

    private Unreadable(String reason, String message) {
      super(message);
      problem = Problem.temporary(reason, message);
    }

    Problem problem() {
      return problem;
    }
  }

  /**
   * Reads the payload.
   *
   * @param namespace of the ConfigMap or Secret that is referred to
   * @throws Unreadable if that, or the key in it, is missing
   */
  static byte[] read(MessageSpec message, String namespace, KubernetesClient client) {
    if (message.payloadFrom() != null) {
      return readReference(message.payloadFrom(), namespace, client);
    }
    if (message.payloadBase64() != null) {
      return Base64.getDecoder().decode(message.payloadBase64());
    }
    return message.payload() == null
        ? new byte[0]
        : message.payload().getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] readReference(
      PayloadFrom reference, String namespace, KubernetesClient client) {
    if (reference.secretKeyRef() != null) {
      return fromSecret(reference.secretKeyRef(), namespace, client);
    }
    if (reference.configMapKeyRef() != null) {
      return fromConfigMap(reference.configMapKeyRef(), namespace, client);
    }
    throw new Unreadable(NOT_FOUND, "payloadFrom names nothing to read");
  }

  private static byte[] fromSecret(KeyRef ref, String namespace, KubernetesClient client) {
    Secret secret = client.secrets().inNamespace(namespace).withName(ref.name()).get();
    return value(secret == null ? null : secret.getData(), ref.key())
        .map(Base64.getDecoder()::decode)
        .orElseThrow(() -> missing("Secret", ref, namespace, secret != null));
  }

  private static byte[] fromConfigMap(KeyRef ref, String namespace, KubernetesClient client) {
    ConfigMap configMap = client.configMaps().inNamespace(namespace).withName(ref.name()).get();
    return value(configMap == null ? null : configMap.getData(), ref.key())
        .map(text -> text.getBytes(StandardCharsets.UTF_8))
        .or(
            () ->
                value(configMap == null ? null : configMap.getBinaryData(), ref.key())
                    .map(Base64.getDecoder()::decode))
        .orElseThrow(() -> missing("ConfigMap", ref, namespace, configMap != null));
  }

  private static Optional<String> value(@Nullable Map<String, String> data, String key) {
    return Optional.ofNullable(data).map(all -> all.get(key));
  }

  private static Unreadable missing(String kind, KeyRef ref, String namespace, boolean exists) {
    return new Unreadable(
        NOT_FOUND,
        exists
            ? "%s %s has no key %s: add it".formatted(kind, ref.name(), ref.key())
            : "payloadFrom names %s %s, which is not in namespace %s: create it with a key %s"
                .formatted(kind, ref.name(), namespace, ref.key()));
  }
}
