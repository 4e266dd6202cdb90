package io.kserf.operator.encryption;

import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;

/** A change of a cluster's keys, for users. Shows only fingerprints. */
public record KeyRotationEvent(String reason, String text) {
  private static final String ROLLED_BACK = "KeyRotationRolledBack";

  public boolean isWarning() {
    return reason.equals(ROLLED_BACK);
  }

  public static KeyRotationEvent started(ManagedKeyring next) {
    return new KeyRotationEvent(
        "KeyRotationStarted",
        next.changesPrimary()
            ? "members are to encrypt with %s instead of %s"
                .formatted(next.target().fingerprint(), next.rotationState().before().getFirst())
            : "members are to hold %s, and to encrypt with the first as before"
                .formatted(String.join(", ", next.target().fingerprints())));
  }

  /** For a key change that has succeeded. */
  public static KeyRotationEvent finished(ManagedKeyring next) {
    return new KeyRotationEvent(
        "KeyRotationFinished", "all members encrypt with " + next.keyring().fingerprint());
  }

  public static KeyRotationEvent rolledBack(ManagedKeyring next) {
    return new KeyRotationEvent(
        ROLLED_BACK,
        "members encrypt with %s again: %s"
            .formatted(next.target().fingerprint(), next.rotationState().refusal()));
  }

  static KeyRotationEvent migrationStarted(Step goal) {
    return new KeyRotationEvent(
        "EncryptionChangeStarted",
        goal == Step.CLEAR
            ? "agents are to send gossip in clear, one step after another"
            : "agents are to encrypt gossip, one step after another");
  }

  static KeyRotationEvent migrated(Step goal) {
    return new KeyRotationEvent(
        "EncryptionChanged",
        goal == Step.CLEAR
            ? "all agents send gossip in clear, and their keys are gone"
            : "all agents accept encrypted gossip only");
  }
}
