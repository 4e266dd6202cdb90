package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.SecretRef;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Who keeps the keys that gossip is encrypted with. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.mode != 'Secret' || has(self.secretRef)",
    message =
        "encryption.mode Secret needs encryption.secretRef.name: a Secret whose key keyring.json is"
            + " a JSON list of base64 keys of 16, 24 or 32 bytes, the primary key first")
@ValidationRule(
    value = "self.mode == 'Secret' || !has(self.secretRef)",
    message =
        "encryption.secretRef goes with mode Secret only: set encryption.mode to Secret, or leave"
            + " secretRef out")
@ValidationRule(
    value = "self.mode == 'Managed' || !has(self.rotation)",
    message =
        "encryption.rotation goes with mode Managed only, where the operator makes the keys: leave it"
            + " out, and with mode Secret edit the Secret to rotate")
@ValidationRule(
    value = "self.mode != 'Disabled' || (has(self.allowUnencrypted) && self.allowUnencrypted)",
    message =
        "encryption.mode Disabled sends gossip in the clear: anyone who reaches the gossip port can"
            + " read and join the cluster. If that is what you want, set"
            + " encryption.allowUnencrypted: true")
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record Encryption(
    @JsonPropertyDescription(
            "Managed: the operator makes the keys and keeps them in a Secret. Secret: the"
                + " keys come from secretRef. Disabled: gossip is sent in clear, see"
                + " allowUnencrypted. You can change the mode without a restart of agents, but"
                + " members outside Kubernetes must leave during a change from or to Disabled:"
                + " see status.encryption and condition KeyringSynced. Default: Managed.")
        @Default("Managed")
        Mode mode,
    @JsonPropertyDescription(
            "For mode Secret: the Secret whose key keyring.json is a JSON list of up to 8"
                + " base64 keys of 16, 24 or 32 bytes, the primary key first. To change the"
                + " keys, edit this list: the operator installs the new keys, makes all members"
                + " use the primary one, and removes the old ones. Condition KeyringSynced shows"
                + " the progress.")
        @Nullable SecretRef secretRef,
    @JsonPropertyDescription(
            "For mode Managed: how often the operator changes the key. Never if not set."
                + " To change it now, set the annotation kserf.io/rotate-keys of the SerfCluster"
                + " to a new value.")
        @Nullable RotationSchedule rotation,
    @JsonPropertyDescription(
            "Must be true with mode Disabled: anyone who reaches the gossip port can then read and"
                + " join the cluster.")
        @Nullable Boolean allowUnencrypted) {

  public static final Encryption MANAGED = new Encryption(Mode.MANAGED, null, null, null);

  public Encryption {
    mode = Objects.requireNonNullElse(mode, Mode.MANAGED);
  }

  /** Where keys come from. */
  public enum Mode {
    @JsonProperty("Managed")
    MANAGED,
    @JsonProperty("Secret")
    SECRET,
    @JsonProperty("Disabled")
    DISABLED
  }
}
