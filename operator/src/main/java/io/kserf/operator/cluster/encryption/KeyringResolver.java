package io.kserf.operator.cluster.encryption;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.Encryption;
import io.kserf.api.v1alpha1.cluster.EncryptionStatus;
import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import io.kserf.api.v1alpha1.cluster.Keys;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.operator.agents.KeyOperationResult;
import io.kserf.operator.agents.KeyringObservation;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Durations;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a cluster's current keys, and decides whether they should be replaced by generated or
 * user-provided keys. It writes nothing.
 */
public final class KeyringResolver {
  private final SecureRandom random;

  public KeyringResolver(SecureRandom random) {
    this.random = random;
  }

  /**
   * @param running whether agents are already running
   */
  public KeyringState resolve(
      SerfCluster cluster,
      KeyringObservation observation,
      boolean running,
      KubernetesClient client,
      Instant now) {
    var goal =
        cluster.getSpec().encryption().mode() == Encryption.Mode.DISABLED
            ? Step.CLEAR
            : Step.ENCRYPTED;
    var name = ResourceNames.keyring(cluster);
    try {
      if (!(KeyringSecret.read(cluster, client).orElse(null) instanceof Secret secret)) {
        return withoutSecret(goal, cluster, observation, running, client, now);
      }
      if (ResourceNames.isLeftOver(cluster, secret)) {
        throw ProblemException.temporary(
            "NameTaken",
            "Secret %s belongs to a deleted SerfCluster of the same name: waiting for Kubernetes to delete it"
                .formatted(name));
      }
      var stored = KeyringSecret.parse(secret).orElseThrow(() -> UserKeyring.malformed(name));
      return fromSecret(KeyringState.of(goal, stored), cluster, stored, client, now);
    } catch (ProblemException e) {
      return KeyringState.failed(goal, e.problem());
    }
  }

  private KeyringState fromSecret(
      KeyringState keys,
      SerfCluster cluster,
      KeyringSecret.StoredKeyring stored,
      KubernetesClient client,
      Instant now) {
    if (!stored.upToDate()) {
      return keys.withDesired(Optional.of(stored.content()));
    }
    if (keys.goal() == Step.CLEAR) {
      return keys;
    }
    try {
      if (stored.keys().isEmpty()) {
        var first = ManagedKeyring.first(initialKeyring(cluster, client), request(cluster), now);
        return keys.withInitialKeys(Optional.of(first));
      }
      return stored.content().stage().isEncrypted()
          ? keys.withDesired(change(cluster, stored, client, now).map(stored.content()::with))
          : keys;
    } catch (ProblemException e) {
      var message = e.getMessage() + "; until then the keys stay as they are";
      return keys.withWarning(
          Optional.of(new Problem(e.problem().reason(), message, e.problem().isPermanent())));
    }
  }

  private GossipKeyring initialKeyring(SerfCluster cluster, KubernetesClient client) {
    return cluster.getSpec().encryption().mode() == Encryption.Mode.SECRET
        ? userKeyring(cluster, client)
        : GossipKeyring.generate(random);
  }

  /** The keyring to write if a key change starts now. */
  private Optional<ManagedKeyring> change(
      SerfCluster cluster,
      KeyringSecret.StoredKeyring stored,
      KubernetesClient client,
      Instant now) {
    var encryption = cluster.getSpec().encryption();
    var managed = stored.keys().orElseThrow();
    var request = request(cluster);
    if (encryption.mode() == Encryption.Mode.SECRET) {
      return RotationTrigger.followUserKeys(managed, userKeyring(cluster, client), request, now);
    }
    var interval =
        Optional.ofNullable(encryption.rotation()).map(it -> Durations.parse(it.interval()));
    return RotationTrigger.rotateGenerated(
        managed, interval, request, stored.createdAt(), now, () -> GossipKeyring.generate(random));
  }

  /** Handles a missing Secret: either the cluster is new, or the Secret was deleted. */
  private KeyringState withoutSecret(
      Step goal,
      SerfCluster cluster,
      KeyringObservation observation,
      boolean running,
      KubernetesClient client,
      Instant now) {
    var previousStatus = Optional.ofNullable(cluster.getStatus());
    var primary = previousStatus.map(SerfClusterStatus::keys).map(Keys::primary);
    var step = previousStatus.map(SerfClusterStatus::encryption).map(EncryptionStatus::phase);
    if (primary.isEmpty() && cluster.getSpec().suspend()) {
      // A suspended cluster is not written to, so each call would generate a different key.
      return KeyringState.none(goal);
    }
    boolean wasClear = step.map(last -> last == Step.CLEAR).orElse(running && primary.isEmpty());
    if (wasClear || (goal == Step.CLEAR && primary.isEmpty())) {
      // Agents that run without keys are migrated from this stage.
      return KeyringState.forNewSecret(goal, KeyringContent.clear(now));
    }
    if (primary.isEmpty() || cluster.getSpec().encryption().mode() == Encryption.Mode.SECRET) {
      return createdWith(initialKeyring(cluster, client), goal, step, cluster, now);
    }
    // Existing keys are never replaced: a new key would lock out all members with the old one.
    var held = observation.keyUsage().map(KeyOperationResult::keys).orElse(Set.of());
    var lost =
        Problem.permanent(
            "KeyringLost",
            "Secret %s is gone and no agent reports its keys: restore it from a backup, or recreate this SerfCluster, which generates a new key"
                .formatted(ResourceNames.keyring(cluster)));
    return GossipKeyring.recover(held, primary.get())
        .map(recovered -> createdWith(recovered, goal, step, cluster, now))
        .orElseGet(() -> KeyringState.failed(goal, lost).withKeysLost(true));
  }

  /**
   * Creates the Secret at the step that the status last reported, so that a migration can continue.
   */
  private static KeyringState createdWith(
      GossipKeyring keyring, Step goal, Optional<Step> step, SerfCluster cluster, Instant now) {
    var firstStep = step.orElse(Step.ENCRYPTED);
    return KeyringState.forNewSecret(
        goal,
        new KeyringContent(
            new EncryptionStage(firstStep, firstStep == Step.ENCRYPTED && goal == firstStep, now),
            Optional.of(ManagedKeyring.first(keyring, request(cluster), now))));
  }

  private static GossipKeyring userKeyring(SerfCluster cluster, KubernetesClient client) {
    return UserKeyring.read(
        cluster, "spec.encryption.secretRef", cluster.getSpec().encryption().secretRef(), client);
  }

  private static String request(SerfCluster cluster) {
    return ResourceNames.annotation(cluster, RotationTrigger.ROTATE_ANNOTATION);
  }
}
