package io.kserf.operator.cluster.encryption;

import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;

/** A Kubernetes Event about a change of a cluster's keys. It shows only fingerprints. */
public record KeyRotationEvent(String reason, String text) {
  private static final String ROLLED_BACK = "KeyRotationRolledBack";

  public boolean isWarning() {
    return reason.equals(ROLLED_BACK);
  }

  public static KeyRotationEvent started(ManagedKeyring next) {
    return new KeyRotationEvent(
        "KeyRotationStarted",
        next.changesPrimary()
            ? "members will encrypt with %s instead of %s"
                .formatted(next.target().fingerprint(), next.rotationState().before().getFirst())
            : "members will hold %s, and continue to encrypt with the first key"
                .formatted(String.join(", ", next.target().fingerprints())));
  }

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
            ? "agents will switch to unencrypted gossip step by step"
            : "agents will switch to encrypted gossip step by step");
  }

  static KeyRotationEvent migrated(Step goal) {
    return new KeyRotationEvent(
        "EncryptionChanged",
        goal == Step.CLEAR
            ? "all agents send unencrypted gossip, and their keys have been removed"
            : "all agents accept encrypted gossip only");
  }
}
