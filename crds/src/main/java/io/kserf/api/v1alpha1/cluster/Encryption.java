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

/** The source of the keys that encrypt gossip. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.mode != 'Secret' || has(self.secretRef)",
    message =
        "encryption.mode Secret needs encryption.secretRef.name: a Secret whose key keyring.json is"
            + " a JSON list of base64 keys of 16, 24 or 32 bytes, the primary key first")
@ValidationRule(
    value = "self.mode == 'Secret' || !has(self.secretRef)",
    message =
        "encryption.secretRef requires mode Secret: set encryption.mode to Secret, or"
            + " remove secretRef")
@ValidationRule(
    value = "self.mode == 'Managed' || !has(self.rotation)",
    message =
        "encryption.rotation requires mode Managed, in which the operator generates the"
            + " keys: remove it; in mode Secret, edit the Secret to rotate the keys")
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
            "Managed: the operator generates the keys and stores them in a Secret. Secret: the"
                + " keys come from secretRef. Disabled: gossip is not encrypted; see"
                + " allowUnencrypted. You can change the mode without restarting the agents, but"
                + " members outside Kubernetes must leave during a change from or to Disabled: see"
                + " status.encryption and the KeyringSynced condition. Default: Managed.")
        @Default("Managed")
        Mode mode,
    @JsonPropertyDescription(
            "For mode Secret: the Secret whose key keyring.json is a JSON list of up to 8"
                + " base64 keys of 16, 24 or 32 bytes, the primary key first. To change the keys,"
                + " edit this list: the operator installs the new keys, makes all members use the"
                + " primary one, and removes the old ones. The KeyringSynced condition shows the"
                + " progress.")
        @Nullable SecretRef secretRef,
    @JsonPropertyDescription(
            "For mode Managed: how often the operator rotates the key. If not set, there is no"
                + " scheduled rotation. To rotate the key now, set the annotation"
                + " kserf.io/rotate-keys of the SerfCluster to a new value.")
        @Nullable RotationSchedule rotation,
    @JsonPropertyDescription(
            "Must be true with mode Disabled: anyone who reaches the gossip port can then read and"
                + " join the cluster.")
        @Nullable Boolean allowUnencrypted) {

  public static final Encryption MANAGED = new Encryption(Mode.MANAGED, null, null, null);

  public Encryption {
    mode = Objects.requireNonNullElse(mode, Mode.MANAGED);
  }

  public enum Mode {
    @JsonProperty("Managed")
    MANAGED,
    @JsonProperty("Secret")
    SECRET,
    @JsonProperty("Disabled")
    DISABLED
  }
}
