package io.kserf.operator.encryption;

import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import io.kserf.operator.conditions.Problem;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * The keys of a cluster, as its Secrets show them.
 *
 * @param stored the Secret that agents mount; empty if there is none
 * @param goal whether gossip is to be encrypted in the end
 * @param desired what the Secret should hold from now on, because it is new or other keys are
 *     wanted
 * @param initialKeys the keys to begin with where there are none and some are wanted
 * @param problem why there are no keys although there should be
 * @param warning why the keys that a user wrote cannot be used; agents keep those that they have
 * @param keysLost whether the members have to be asked which keys there were
 */
@RecordBuilder
public record KeyringState(
    Optional<KeyringSecret.StoredKeyring> stored,
    Step goal,
    Optional<KeyringContent> desired,
    Optional<ManagedKeyring> initialKeys,
    Optional<Problem> problem,
    Optional<Problem> warning,
    boolean keysLost)
    implements KeyringStateBuilder.With {

  /** There is no Secret, and there will be none. */
  public static KeyringState none(Step goal) {
    return KeyringStateBuilder.builder().goal(goal).build();
  }

  static KeyringState forNewSecret(Step goal, KeyringContent first) {
    return none(goal).withDesired(Optional.of(first));
  }

  public static KeyringState of(Step goal, KeyringSecret.StoredKeyring stored) {
    return none(goal).withStored(Optional.of(stored));
  }

  public static KeyringState failed(Step goal, Problem why) {
    return none(goal).withProblem(Optional.of(why));
  }

  /** What the Secret holds, or will. */
  public Optional<KeyringContent> content() {
    return stored.map(KeyringSecret.StoredKeyring::content).or(() -> desired);
  }

  /** What an agent that starts is given, or will be. */
  public Optional<ManagedKeyring> managedKeyring() {
    return content().flatMap(KeyringContent::keys);
  }

  public Optional<GossipKeyring> keyring() {
    return managedKeyring().map(ManagedKeyring::keyring);
  }
}
