package io.kserf.operator.handler.reload;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Digest;
import io.kserf.operator.common.util.Instants;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** A ConfigMap or Secret in the SerfHandler's namespace. */
record Source(boolean isSecret, String name) {
  private static final Fields FIELDS =
      Fields.of("data", "binaryData", "metadata.managedFields.time");

  /**
   * @param digest of the data, salted with the object's UID; empty if the object does not exist
   * @param modifiedAt the last write of any field, in whole seconds
   */
  record Content(long version, String digest, Instant modifiedAt) {}

  static Source configMap(String name) {
    return new Source(false, name);
  }

  static Source secret(String name) {
    return new Source(true, name);
  }

  /** Reads the object from the API server. */
  Content read(String namespace, KubernetesClient client) {
    var content =
        isSecret
            ? StreamingClient.of(client, Secret.class, FIELDS)
                .inNamespace(namespace)
                .get(name)
                .map(it -> contentOf(it, List.of(it.getData())))
            : StreamingClient.of(client, ConfigMap.class, FIELDS)
                .inNamespace(namespace)
                .get(name)
                .map(it -> contentOf(it, List.of(it.getData(), it.getBinaryData())));
    return content.orElse(new Content(0, "", Instant.EPOCH));
  }

  private static Content contentOf(HasMetadata object, List<Map<String, String>> data) {
    var metadata = object.getMetadata();
    var modifiedAt = Instant.parse(metadata.getCreationTimestamp());
    for (var writer : metadata.getManagedFields()) {
      modifiedAt = Instants.later(modifiedAt, Instant.parse(writer.getTime()));
    }
    return new Content(
        ResourceNames.versionOf(object),
        Digest.of(metadata.getUid(), Json.write(data)),
        modifiedAt);
  }

  @Override
  public String toString() {
    return (isSecret ? "Secret " : "ConfigMap ") + name;
  }
}
