package io.kserf.operator.cluster.encryption;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.Secrets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The Secret with the agents' keys. It is read from the API server, because a watch may lag. Writes
 * use optimistic locking, so if two operators write, one of them fails.
 */
public final class KeyringSecret {
  private KeyringSecret() {}

  /**
   * The Secret as it was read.
   *
   * @param version the resource version; empty if the Secret does not exist yet
   * @param createdAt when the Secret was created
   * @param upToDate whether the agents' configuration file matches what this operator would write
   */
  public record StoredKeyring(
      KeyringContent content, String version, Instant createdAt, boolean upToDate) {
    public Optional<ManagedKeyring> keys() {
      return content.keys();
    }
  }

  public static Optional<Secret> read(SerfCluster cluster, KubernetesClient client) {
    return Secrets.read(cluster, ResourceNames.keyring(cluster), client);
  }

  /** Empty if the keyring in the Secret is malformed. */
  public static Optional<StoredKeyring> parse(Secret secret) {
    var state =
        KeyRotationState.parse(ResourceNames.annotation(secret, KeyRotationState.ANNOTATION));
    var keys = keyring(secret).map(keyring -> new ManagedKeyring(keyring, retired(secret), state));
    var createdAt = Instant.parse(secret.getMetadata().getCreationTimestamp());
    var storedStage =
        EncryptionStage.parse(ResourceNames.annotation(secret, EncryptionStage.ANNOTATION));
    // If the annotation is missing, agents that have keys accept only encrypted gossip.
    var stage =
        keys.isPresent()
            ? storedStage
                .filter(it -> it.step() != Step.CLEAR)
                .or(() -> Optional.of(EncryptionStage.at(Step.ENCRYPTED, createdAt)))
            : storedStage.filter(it -> it.step() == Step.CLEAR && isEmpty(secret));
    var version = secret.getMetadata().getResourceVersion();
    var file = Secrets.text(secret, EncryptionStage.FILE).orElse("");
    return stage.map(
        it ->
            new StoredKeyring(
                new KeyringContent(it, keys), version, createdAt, file.equals(it.toFile())));
  }

  private static boolean isEmpty(Secret secret) {
    return Secrets.text(secret, GossipKeyring.FILE)
        .filter(text -> text.strip().equals("[]"))
        .isPresent();
  }

  /** Reads the keyring from the operator's Secret or from a user's Secret. */
  public static Optional<GossipKeyring> keyring(Secret secret) {
    return Secrets.text(secret, GossipKeyring.FILE).flatMap(GossipKeyring::parse);
  }

  /**
   * @param version the resource version to replace; empty to create the Secret
   * @throws io.fabric8.kubernetes.client.KubernetesClientException if the Secret has changed since
   *     it was read
   */
  public static void write(
      SerfCluster cluster, KeyringContent content, String version, KubernetesClient client) {
    client
        .resource(secret(cluster, content, version))
        .fieldManager(ResourceNames.MANAGER)
        .forceConflicts()
        .serverSideApply();
  }

  static Secret secret(SerfCluster cluster, KeyringContent content, String version) {
    var texts = new TreeMap<String, String>();
    var annotations = new TreeMap<String, String>();
    texts.put(EncryptionStage.FILE, content.stage().toFile());
    texts.put(GossipKeyring.FILE, "[]");
    annotations.put(EncryptionStage.ANNOTATION, content.stage().toAnnotation());
    if (content.keys().orElse(null) instanceof ManagedKeyring managed) {
      texts.put(GossipKeyring.FILE, managed.keyring().toJson());
      if (!managed.retired().isEmpty()) {
        texts.put(ManagedKeyring.RETIRED_FILE, Json.write(managed.retired()));
      }
      annotations.put(KeyRotationState.ANNOTATION, managed.rotationState().toJson());
    }
    var secret = Secrets.owned(cluster, ResourceNames.keyring(cluster), texts);
    secret.getMetadata().setAnnotations(annotations);
    secret.getMetadata().setResourceVersion(version.isEmpty() ? null : version);
    return secret;
  }

  /** Malformed keys are skipped, because the members report which keys they hold. */
  private static List<String> retired(Secret secret) {
    return Secrets.text(secret, ManagedKeyring.RETIRED_FILE)
        .flatMap(Json::read)
        .filter(JsonNode::isArray)
        .stream()
        .flatMap(JsonNode::valueStream)
        .map(JsonNode::asText)
        .filter(GossipKeyring::isKey)
        .toList();
  }
}
