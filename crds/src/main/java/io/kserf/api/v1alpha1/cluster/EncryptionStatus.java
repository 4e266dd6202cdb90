package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The progress of a migration between unencrypted and encrypted gossip. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record EncryptionStatus(
    @JsonPropertyDescription(
            "Clear: agents have no key. AcceptsBoth: they send unencrypted gossip, and accept"
                + " unencrypted and encrypted gossip. SendsEncrypted: they send encrypted gossip, and"
                + " accept both. Encrypted: they send and accept encrypted gossip only.")
        Step phase,
    @JsonPropertyDescription(
            "The step at which the current change ends. All agents complete one step before the"
                + " next one starts. Omitted if no change is in progress.")
        @Nullable Step targetPhase,
    @JsonPropertyDescription("When this step started.") @Nullable Instant lastTransitionTime,
    @JsonPropertyDescription(
            "What the operator is waiting for. Omitted if no change is in progress.")
        @Nullable String message) {

  /** The steps in order. Agents can communicate only if they are at most one step apart. */
  public enum Step {
    @JsonProperty("Clear")
    CLEAR,
    @JsonProperty("AcceptsBoth")
    ACCEPTS_BOTH,
    @JsonProperty("SendsEncrypted")
    SENDS_ENCRYPTED,
    @JsonProperty("Encrypted")
    ENCRYPTED
  }
}
