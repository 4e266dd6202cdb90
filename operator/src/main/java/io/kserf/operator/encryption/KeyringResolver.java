package io.kserf.operator.encryption;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.Encryption;
import io.kserf.api.v1alpha1.cluster.EncryptionStatus;
import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import io.kserf.api.v1alpha1.cluster.RotationSchedule;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.agents.KeyringObservation;
import io.kserf.operator.conditions.Durations;
import io.kserf.operator.conditions.Problem;
import io.kserf.operator.kubernetes.ResourceNames;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Finds a cluster's keys, and decides whether others are wanted: generated ones or a user's. Writes
 * nothing.
 */
public final class KeyringResolver {
  private final SecureRandom random;

  public KeyringResolver(SecureRandom random) {
    this.random = random;
  }

  /**
   * @param running whether agents run already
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
    var secret = KeyringSecret.read(cluster, client);
    if (secret.filter(it -> ResourceNames.isLeftOver(cluster, it)).isPresent()) {
      return KeyringState.failed(goal, leftOver(ResourceNames.keyring(cluster)));
    }
    if (secret.isPresent()) {
      return secret
          .flatMap(KeyringSecret::parse)
          .map(stored -> fromSecret(KeyringState.of(goal, stored), cluster, stored, client, now))
          .orElseGet(
              () ->
                  KeyringState.failed(goal, UserKeyring.malformed(ResourceNames.keyring(cluster))));
    }
    return withoutSecret(goal, cluster, observation, running, client, now);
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
    if (stored.keys().isEmpty()) {
      return withFirstKeys(keys, cluster, client, now);
    }
    return stored.content().stage().isEncrypted()
        ? withChangedKeys(keys, cluster, stored, stored.keys().get(), client, now)
        : keys;
  }

  /** Keys for agents that run without any. */
  private KeyringState withFirstKeys(
      KeyringState keys, SerfCluster cluster, KubernetesClient client, Instant now) {
    if (cluster.getSpec().encryption().mode() == Encryption.Mode.MANAGED) {
      return keys.withInitialKeys(
          ManagedKeyring.first(GossipKeyring.generate(random), request(cluster), now));
    }
    return switch (userKeyring(cluster, client)) {
      case UserKeyring.Keys(GossipKeyring keyring) ->
          keys.withInitialKeys(ManagedKeyring.first(keyring, request(cluster), now));
      case UserKeyring.Missing(Problem why) -> keys.withWarning(why);
    };
  }

  private KeyringState withChangedKeys(
      KeyringState keys,
      SerfCluster cluster,
      KeyringSecret.StoredKeyring stored,
      ManagedKeyring managed,
      KubernetesClient client,
      Instant now) {
    var encryption = cluster.getSpec().encryption();
    var request = request(cluster);
    if (encryption.mode() == Encryption.Mode.MANAGED) {
      return keys.withDesired(
          RotationTrigger.rotateGenerated(
                  managed,
                  Optional.ofNullable(encryption.rotation())
                      .map(RotationSchedule::interval)
                      .map(Durations::parse),
                  request,
                  stored.createdAt(),
                  now,
                  () -> GossipKeyring.generate(random))
              .map(stored.content()::with));
    }
    return switch (userKeyring(cluster, client)) {
      case UserKeyring.Keys(GossipKeyring keyring) ->
          keys.withDesired(
              RotationTrigger.followUserKeys(managed, keyring, request, now)
                  .map(stored.content()::with));
      case UserKeyring.Missing(Problem why) ->
          keys.withWarning(
              new Problem(
                  why.reason(),
                  why.message() + "; until then the keys stay as they are",
                  why.isPermanent()));
    };
  }

  /** There is no Secret: the cluster is new, or its Secret was deleted. */
  private KeyringState withoutSecret(
      Step goal,
      SerfCluster cluster,
      KeyringObservation observation,
      boolean running,
      KubernetesClient client,
      Instant now) {
    var previousStatus = Optional.ofNullable(cluster.getStatus());
    var primary =
        previousStatus
            .flatMap(status -> Optional.ofNullable(status.keys()))
            .flatMap(keys -> Optional.ofNullable(keys.primary()));
    var step =
        previousStatus
            .flatMap(status -> Optional.ofNullable(status.encryption()))
            .map(EncryptionStatus::step);
    if (primary.isEmpty() && cluster.getSpec().suspend()) {
      // Nothing is written now, so each call would generate another key.
      return KeyringState.none(goal);
    }
    boolean wasClear = step.map(last -> last == Step.CLEAR).orElse(running && primary.isEmpty());
    if (wasClear || (goal == Step.CLEAR && primary.isEmpty())) {
      // Agents that run without keys are migrated from this stage.
      return KeyringState.forNewSecret(goal, KeyringContent.clear(now));
    }
    if (cluster.getSpec().encryption().mode() == Encryption.Mode.SECRET) {
      return switch (userKeyring(cluster, client)) {
        case UserKeyring.Keys(GossipKeyring keyring) ->
            createdWith(keyring, goal, step, cluster, now);
        case UserKeyring.Missing(Problem why) -> KeyringState.failed(goal, why);
      };
    }
    // Existing keys are never replaced: a new key would lock out all members with the old one.
    var keyring =
        primary.isEmpty()
            ? Optional.of(GossipKeyring.generate(random))
            : GossipKeyring.recover(
                observation.keyUsage().map(reply -> List.copyOf(reply.keys())).orElse(List.of()),
                primary.get());
    return keyring
        .map(recovered -> createdWith(recovered, goal, step, cluster, now))
        .orElseGet(
            () ->
                KeyringState.failed(
                        goal,
                        Problem.permanent(
                            "KeyringLost",
                            "Secret %s is gone and no agent reports its keys: restore it from a backup, or"
                                    .formatted(ResourceNames.keyring(cluster))
                                + " delete this SerfCluster and create it again, which makes a new"
                                + " key"))
                    .withLostKeys());
  }

  /** At the step that the status last reported, from which a migration continues. */
  private static KeyringState createdWith(
      GossipKeyring keyring, Step goal, Optional<Step> step, SerfCluster cluster, Instant now) {
    var firstStep = step.orElse(Step.ENCRYPTED);
    return KeyringState.forNewSecret(
        goal,
        new KeyringContent(
            new EncryptionStage(firstStep, firstStep == Step.ENCRYPTED && goal == firstStep, now),
            Optional.of(ManagedKeyring.first(keyring, request(cluster), now))));
  }

  private static UserKeyring userKeyring(SerfCluster cluster, KubernetesClient client) {
    return UserKeyring.read(
        cluster, "spec.encryption.secretRef", cluster.getSpec().encryption().secretRef(), client);
  }

  private static String request(SerfCluster cluster) {
    return Optional.ofNullable(cluster.getMetadata().getAnnotations())
        .flatMap(all -> Optional.ofNullable(all.get(RotationTrigger.ROTATE_ANNOTATION)))
        .orElse("");
  }

  private static Problem leftOver(String secret) {
    return Problem.temporary(
        "NameTaken",
        "Secret %s is that of a deleted SerfCluster of this name: waiting until Kubernetes has deleted it, too"
            .formatted(secret));
  }
}
