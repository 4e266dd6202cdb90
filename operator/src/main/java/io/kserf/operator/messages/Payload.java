package io.kserf.operator.messages;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.common.MemberSelector;
import io.kserf.api.v1alpha1.messages.KeyRef;
import io.kserf.api.v1alpha1.messages.MessageSpec;
import io.kserf.api.v1alpha1.messages.SerfEventSpec;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the payload of a SerfEvent or SerfQuery from its spec, a ConfigMap or a Secret. */
final class Payload {
  static final String NOT_FOUND = "PayloadNotFound";

  private Payload() {}

  /**
   * Returns the payload.
   *
   * @throws ProblemException if the referenced ConfigMap, Secret or key does not exist
   */
  static byte[] read(MessageSpec message, String namespace, KubernetesClient client) {
    var from = message.payloadFrom();
    if (from != null && from.secretKeyRef() instanceof KeyRef ref) {
      var secret = read(Secret.class, ref, namespace, client);
      if (secret != null && secret.getData().get(ref.key()) instanceof String base64) {
        return Base64.getDecoder().decode(base64);
      }
      throw missing("Secret", ref, namespace, secret != null);
    }
    if (from != null && from.configMapKeyRef() instanceof KeyRef ref) {
      var map = read(ConfigMap.class, ref, namespace, client);
      if (map != null && map.getData().get(ref.key()) instanceof String text) {
        return text.getBytes(StandardCharsets.UTF_8);
      }
      if (map != null && map.getBinaryData().get(ref.key()) instanceof String base64) {
        return Base64.getDecoder().decode(base64);
      }
      throw missing("ConfigMap", ref, namespace, map != null);
    }
    return message.payloadBase64() != null
        ? Base64.getDecoder().decode(message.payloadBase64())
        : Objects.requireNonNullElse(message.payload(), "").getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Returns a problem if a message is too large for its path. Admission cannot check a payload in a
   * ConfigMap or Secret, and does not know the path if {@code spec.clusterRef} has a namespace.
   */
  static Optional<Problem> sizeProblem(MessageSpec message, String namespace, byte[] payload) {
    boolean isEvent = message instanceof SerfEventSpec;
    var limits = isEvent ? MessageSpec.EVENT_LIMITS : MessageSpec.QUERY_LIMITS;
    if (payload.length > MessageSpec.MAX_PAYLOAD_BYTES) {
      return tooLarge("the payload has", payload.length, limits);
    }
    if (!isGossiped(message, namespace)) {
      return Optional.empty();
    }
    int size = sizeOf(message.name()) + payload.length;
    if (isEvent && size > MessageSpec.MAX_GOSSIPED_EVENT_BYTES) {
      return tooLarge("name and payload have", size, limits);
    }
    size += sizeOf(message.memberSelector());
    if (size > MessageSpec.MAX_GOSSIPED_QUERY_BYTES) {
      var cause = isEvent ? "an event with a memberSelector travels as a query; " : "";
      return tooLarge(
          "name, payload and memberSelector have", size, cause + MessageSpec.QUERY_LIMITS);
    }
    return Optional.empty();
  }

  /** Only a message in the namespace of its SerfCluster is gossiped. */
  static boolean isGossiped(MessageSpec message, String namespace) {
    return namespace.equals(
        Objects.requireNonNullElse(message.clusterRef().namespace(), namespace));
  }

  private static Optional<Problem> tooLarge(String subject, int size, String limits) {
    return Optional.of(
        Problem.permanent(
            "PayloadTooLarge",
            "%s %d bytes, but %s%s".formatted(subject, size, limits, MessageSpec.SIZE_ADVICE)));
  }

  /** Counts in the same way as {@link MessageSpec#FILTER_SIZE}. */
  private static int sizeOf(MemberSelector selector) {
    int size = 0;
    for (var name : selector.names()) {
      size += sizeOf(name) + 1;
    }
    for (var tag : selector.tags().entrySet()) {
      size += sizeOf(tag.getKey()) + sizeOf(tag.getValue());
    }
    return size;
  }

  private static int sizeOf(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private static <R extends HasMetadata> @Nullable R read(
      Class<R> kind, KeyRef ref, String namespace, KubernetesClient client) {
    var fields = Fields.of("data." + ref.key(), "binaryData." + ref.key());
    return StreamingClient.of(client, kind, fields)
        .inNamespace(namespace)
        .get(ref.name())
        .orElse(null);
  }

  private static ProblemException missing(
      String kind, KeyRef ref, String namespace, boolean exists) {
    return ProblemException.temporary(
        NOT_FOUND,
        exists
            ? "%s %s has no key %s: add it".formatted(kind, ref.name(), ref.key())
            : "payloadFrom names %s %s, which is not in namespace %s: create it with a key %s"
                .formatted(kind, ref.name(), namespace, ref.key()));
  }
}
