package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The progress of a key rotation. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record KeyRotation(
    @JsonPropertyDescription(
            "Idle: no rotation is in progress. Installing: all members get the new key. Using:"
                + " they start to encrypt with it. Removing: they remove the old key. RollingBack: a"
                + " member could not install the new key, so all return to the old one.")
        Phase phase,
    @JsonPropertyDescription("When this phase started. Omitted in phase Idle.")
        @Nullable Instant lastTransitionTime,
    @JsonPropertyDescription("When all members last switched to a new key.")
        @Nullable Instant lastRotationTime,
    @JsonPropertyDescription(
            "The value of the annotation kserf.io/rotate-keys that requested the last completed rotation."
                + " Omitted while keys change, and after a rollback.")
        @Nullable String completedRequest,
    @JsonPropertyDescription(
            "What the operator is waiting for, or why the last rotation was rolled back.")
        @Nullable String message) {

  /** The phases of a rotation, in order. */
  public enum Phase {
    @JsonProperty("Idle")
    IDLE,
    @JsonProperty("Installing")
    INSTALLING,
    @JsonProperty("Using")
    USING,
    @JsonProperty("Removing")
    REMOVING,
    @JsonProperty("RollingBack")
    ROLLING_BACK
  }
}
