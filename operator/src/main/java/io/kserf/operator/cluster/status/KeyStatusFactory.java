package io.kserf.operator.cluster.status;

import io.kserf.api.v1alpha1.cluster.Encryption;
import io.kserf.api.v1alpha1.cluster.EncryptionStatus;
import io.kserf.api.v1alpha1.cluster.KeyRotation;
import io.kserf.api.v1alpha1.cluster.KeyUsage;
import io.kserf.api.v1alpha1.cluster.Keys;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.operator.agents.NoReachableAgentException;
import io.kserf.operator.cluster.encryption.GossipKeyring;
import io.kserf.operator.cluster.encryption.KeyringContent;
import io.kserf.operator.cluster.encryption.KeyringPlan;
import io.kserf.operator.cluster.encryption.ManagedKeyring;
import io.kserf.operator.cluster.encryption.MigrationPlan;
import io.kserf.operator.cluster.plan.KeyringPlanExecutor;
import io.kserf.operator.cluster.plan.ObservedState;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes the key-related part of a SerfCluster's status. It shows only fingerprints. Pure. */
final class KeyStatusFactory {
  static final String SYNCED = "KeyringSynced";

  private KeyStatusFactory() {}

  /**
   * While the keyring is lost, the previous status is kept, because its fingerprint identifies the
   * keys to recover.
   */
  static @Nullable Keys keys(
      ObservedState observed, Optional<KeyringPlan> plan, SerfClusterStatus previous) {
    var lost =
        observed.credentials().problem().flatMap(problem -> Optional.ofNullable(previous.keys()));
    return observed
        .keys()
        .managedKeyring()
        .filter(managed -> observed.keys().stored().isPresent() || !isSuspended(observed))
        .map(
            managed ->
                new Keys(
                    managed.keyring().fingerprint(),
                    plan.map(step -> rotation(managed, step)).orElse(null),
                    heldBy(observed)))
        .or(() -> lost)
        .orElse(null);
  }

  /** The encryption status, which is left unchanged while the Secret does not exist. */
  static @Nullable EncryptionStatus encryption(
      ObservedState observed, Optional<MigrationPlan> plan, SerfClusterStatus previous) {
    return observed
        .keys()
        .content()
        .filter(content -> observed.keys().stored().isPresent() || !isSuspended(observed))
        .map(
            content ->
                new EncryptionStatus(
                    content.stage().step(),
                    plan.map(step -> observed.keys().goal()).orElse(null),
                    content.stage().since(),
                    plan.map(MigrationPlan::message).orElse(null)))
        .orElse(previous.encryption());
  }

  private static boolean isSuspended(ObservedState observed) {
    return observed.cluster().getSpec().suspend();
  }

  private static KeyRotation rotation(ManagedKeyring managed, KeyringPlan plan) {
    var state = managed.rotationState();
    boolean isCompleted = plan.isIdle() && state.refusal().isEmpty();
    return new KeyRotation(
        plan.phase(),
        plan.isIdle() ? null : state.since(),
        state.rotated(),
        isCompleted && !state.request().isEmpty() ? state.request() : null,
        isCompleted ? null : plan.message());
  }

  private static List<KeyUsage> heldBy(ObservedState observed) {
    return observed.keyringObservation().keyUsage().stream()
        .flatMap(keyUsage -> keyUsage.holders().entrySet().stream())
        .map(held -> new KeyUsage(GossipKeyring.fingerprint(held.getKey()), held.getValue()))
        .sorted(Comparator.comparing(KeyUsage::fingerprint))
        .limit(Keys.MAX_LISTED)
        .toList();
  }

  /** The change of keys that the spec requests. Scheduled rotations do not count. */
  static Optional<Problem> requestedChange(
      ObservedState observed, KeyringPlanExecutor.Plans plans) {
    var migration = plans.migration().map(plan -> Problem.temporary(plan.reason(), plan.message()));
    boolean hasUserKeys =
        observed.cluster().getSpec().encryption().mode() == Encryption.Mode.SECRET;
    var rotation = plans.keyring().filter(plan -> hasUserKeys && !plan.isIdle());
    return migration.or(
        () -> rotation.map(plan -> Problem.temporary(plan.reason(), plan.message())));
  }

  static void addKeyringSynced(
      Conditions conditions, ObservedState observed, KeyringPlanExecutor.Plans plans) {
    var problem = observed.keys().problem().or(() -> observed.keys().warning());
    var plan = plans.keyring();
    if (problem.isPresent()) {
      conditions.setFalse(SYNCED, problem.get().reason(), problem.get().message());
    } else if (plans.migration().isPresent()) {
      conditions.setFalse(
          SYNCED, plans.migration().get().reason(), plans.migration().get().message());
    } else if (plan.isPresent()) {
      var current = plan.get();
      if (current.reason().equals(NoReachableAgentException.REASON) && observed.isConnecting()) {
        conditions.keepPrevious(SYNCED);
        return;
      }
      conditions.set(SYNCED, current.synced(), current.reason(), current.message());
    } else if (observed.keys().desired().flatMap(KeyringContent::keys).isPresent()) {
      conditions.setUnknown(SYNCED, "Creating", "the keys are being generated");
    } else if (observed.keys().stored().isPresent()) {
      conditions.setTrue(SYNCED, "Disabled", "gossip is unencrypted, and no agent has a key");
    }
  }
}
