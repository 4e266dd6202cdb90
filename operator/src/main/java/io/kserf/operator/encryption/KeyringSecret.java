package io.kserf.operator.encryption;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.Secrets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The Secret with the agents' keys. It is read from the API server, as a watch may be late, and
 * written only if it is unchanged: if two operators write, one fails.
 */
public final class KeyringSecret {
  private KeyringSecret() {}

  /**
   * The Secret as it was read.
   *
   * @param version of the object; empty if there is none yet
   * @param createdAt when it was created
   * @param upToDate whether its file for agents is as this operator writes it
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

  /** Empty if its keyring cannot be read. */
  public static Optional<StoredKeyring> parse(Secret secret) {
    var keys =
        keyring(secret)
            .map(keyring -> new ManagedKeyring(keyring, retired(secret), rotationState(secret)));
    var createdAt = Instant.parse(secret.getMetadata().getCreationTimestamp());
    var storedStage =
        annotation(secret, EncryptionStage.ANNOTATION).flatMap(EncryptionStage::parse);
    // A Secret without the annotation was written by an older operator, whose agents with keys
    // accepted no unencrypted gossip.
    var content =
        keys.isPresent()
            ? Optional.of(
                new KeyringContent(
                    storedStage
                        .filter(stage -> stage.step() != Step.CLEAR)
                        .orElse(EncryptionStage.at(Step.ENCRYPTED, createdAt)),
                    keys))
            : storedStage
                .filter(stage -> stage.step() == Step.CLEAR && isEmpty(secret))
                .map(stage -> new KeyringContent(stage, Optional.empty()));
    return content.map(
        readable ->
            new StoredKeyring(
                readable,
                secret.getMetadata().getResourceVersion(),
                createdAt,
                Secrets.text(secret, EncryptionStage.FILE)
                    .equals(Optional.of(readable.stage().toFile()))));
  }

  private static boolean isEmpty(Secret secret) {
    return Secrets.text(secret, GossipKeyring.FILE)
        .filter(text -> text.strip().equals("[]"))
        .isPresent();
  }

  /** The keyring of a Secret, this one or a user's. */
  public static Optional<GossipKeyring> keyring(Secret secret) {
    return Secrets.text(secret, GossipKeyring.FILE).flatMap(GossipKeyring::parse);
  }

  /**
   * @param version of the Secret that it replaces; empty to create it
   * @throws io.fabric8.kubernetes.client.KubernetesClientException if the Secret has changed since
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
    texts.put(EncryptionStage.FILE, content.stage().toFile());
    texts.put(
        GossipKeyring.FILE, content.keys().map(managed -> managed.keyring().toJson()).orElse("[]"));
    content
        .keys()
        .filter(managed -> !managed.retired().isEmpty())
        .ifPresent(
            managed -> texts.put(ManagedKeyring.RETIRED_FILE, Json.write(managed.retired())));
    var annotations = new TreeMap<String, String>();
    annotations.put(EncryptionStage.ANNOTATION, content.stage().toAnnotation());
    content
        .keys()
        .ifPresent(
            managed ->
                annotations.put(KeyRotationState.ANNOTATION, managed.rotationState().toJson()));
    return new SecretBuilder()
        .withMetadata(ResourceNames.meta(cluster, ResourceNames.keyring(cluster)))
        .editMetadata()
        .addToAnnotations(annotations)
        .withOwnerReferences(ResourceNames.ownerReferenceTo(cluster))
        .withResourceVersion(version.isEmpty() ? null : version)
        .endMetadata()
        .withType("Opaque")
        .withData(Secrets.data(texts))
        .build();
  }

  private static Optional<String> annotation(Secret secret, String name) {
    return Optional.ofNullable(secret.getMetadata().getAnnotations())
        .flatMap(all -> Optional.ofNullable(all.get(name)));
  }

  private static KeyRotationState rotationState(Secret secret) {
    return annotation(secret, KeyRotationState.ANNOTATION)
        .map(KeyRotationState::parse)
        .orElse(KeyRotationState.empty());
  }

  /** Skips malformed keys: the members report which keys they hold. */
  private static List<String> retired(Secret secret) {
    return Secrets.text(secret, ManagedKeyring.RETIRED_FILE)
        .flatMap(Json::read)
        .filter(JsonNode::isArray)
        .map(
            list -> {
              var keys = new ArrayList<String>();
              list.forEach(key -> keys.add(key.asText()));
              return keys.stream().filter(GossipKeyring::isKey).toList();
            })
        .orElse(List.of());
  }
}
