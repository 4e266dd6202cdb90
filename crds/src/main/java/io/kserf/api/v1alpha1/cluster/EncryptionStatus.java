package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** How far a cluster is on its way from clear to encrypted gossip, or back. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record EncryptionStatus(
    @JsonPropertyDescription(
            "Clear: agents have no key. AcceptsBoth: they send clear gossip, and accept"
                + " clear and encrypted gossip. SendsEncrypted: they send encrypted gossip, and"
                + " accept both. Encrypted: they send and accept encrypted gossip only.")
        Step step,
    @JsonPropertyDescription(
            "The step at which the current change ends. All agents complete one step"
                + " before the next one begins. Missing if no change is in progress.")
        @Nullable Step target,
    @JsonPropertyDescription("When this step began.") @Nullable Instant lastTransitionTime,
    @JsonPropertyDescription("What the operator waits for. Missing if no change is in progress.")
        @Nullable String message) {

  /** In their order. Agents that are one step apart can communicate, others cannot. */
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
