package io.kserf.operator.cluster.encryption;

import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import io.kserf.operator.common.resources.Problem;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * The keys of a cluster, according to its Secrets.
 *
 * @param stored the Secret that agents mount, if it exists
 * @param goal the encryption step that the spec requests
 * @param desired what the Secret should hold from now on, if it is new or the keys should change
 * @param initialKeys the keys to start with when encryption is turned on
 * @param problem why required keys are missing
 * @param warning why the user's keys cannot be used; the agents keep their current keys
 * @param keysLost whether the keys have to be recovered from the members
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

  /** The state of a cluster that has no Secret and will not get one. */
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

  /** What the Secret holds, or will hold once it is created. */
  public Optional<KeyringContent> content() {
    return stored.map(KeyringSecret.StoredKeyring::content).or(() -> desired);
  }

  /** The keys that a starting agent receives. */
  public Optional<ManagedKeyring> managedKeyring() {
    return content().flatMap(KeyringContent::keys);
  }

  public Optional<GossipKeyring> keyring() {
    return managedKeyring().map(ManagedKeyring::keyring);
  }
}
