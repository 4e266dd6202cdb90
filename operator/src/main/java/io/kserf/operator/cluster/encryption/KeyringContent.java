package io.kserf.operator.cluster.encryption;

import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The content of the keyring Secret.
 *
 * @param keys empty at the step Clear
 */
public record KeyringContent(EncryptionStage stage, Optional<ManagedKeyring> keys) {
  public KeyringContent {
    if (keys.isPresent() == (stage.step() == Step.CLEAR)) {
      throw new IllegalArgumentException("keys do not belong to " + stage);
    }
  }

  /** The content for a cluster without keys. */
  public static KeyringContent clear(Instant now) {
    return new KeyringContent(EncryptionStage.at(Step.CLEAR, now), Optional.empty());
  }

  public KeyringContent with(ManagedKeyring next) {
    return new KeyringContent(stage, Optional.of(next));
  }

  /** The keys for agents, the primary key first. */
  public List<String> agentKeys() {
    return keys.map(managed -> managed.keyring().keys()).orElse(List.of());
  }
}
