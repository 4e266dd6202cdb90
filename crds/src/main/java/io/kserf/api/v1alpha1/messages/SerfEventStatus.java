package io.kserf.api.v1alpha1.messages;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of the event. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record SerfEventStatus(
    @JsonPropertyDescription("The generation of the spec that this status reflects.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription(
            "The resource version at which the operator first saw the event. It orders"
                + " events that were created in the same second.")
        @Nullable String createdVersion,
    @JsonPropertyDescription(
            "Pending: waiting to be sent, see the Ready condition. Sending: handed to an agent, which has not confirmed it yet. Delivering: sent, and some pods or scripts have not handled it yet. Delivered: all pods and scripts have accepted it. Broadcast: gossiped, and no SerfHandler or script is registered for it. Failed: not sent, or not accepted by all pods and scripts. Skipped: restored from a backup, and not sent again.")
        @Nullable Phase phase,
    @JsonPropertyDescription(
            "How many times the operator has sent the event to an agent. It sends the"
                + " event again if the agent's answer was lost; handlers may then get it more"
                + " than once.")
        @Nullable Integer attempts,
    @JsonPropertyDescription("The event's Lamport time, if the agent reported it.")
        @Nullable Long lamportTime,
    @JsonPropertyDescription("The member that the event was sent from.") @Nullable String sentBy,
    @JsonPropertyDescription("When that member accepted the event.") @Nullable Instant sentAt,
    @JsonPropertyDescription(
            "With a target: how many alive members matched it when the event was sent, as"
                + " the sending member saw it.")
        @Nullable Integer expected,
    @JsonPropertyDescription("With a target: how many members have acknowledged the event.")
        @Nullable Integer acknowledged,
    @JsonPropertyDescription(
            "With a target: up to 50 members that have not acknowledged the event.")
        @Size(max = SerfEventStatus.MAX_NAMES)
        List<String> unacknowledged,
    @JsonPropertyDescription(
            "Which pods and scripts have accepted the event. Omitted if no handler is registered for it.")
        @Nullable HandlerResults handlers,
    @JsonPropertyDescription(
            "Ready: the event was sent, and no handler has failed. Delivered: the event was meant for at least one pod or script, and all have accepted it."
                + HasConditions.PROGRESS)
        @Size(max = 16)
        List<Condition> conditions)
    implements HasConditions {

  /** The maximum number of listed members. */
  public static final int MAX_NAMES = 50;

  public SerfEventStatus {
    unacknowledged = ImmutableCopies.of(unacknowledged);
    conditions = ImmutableCopies.of(conditions);
  }

  public static SerfEventStatus empty() {
    return SerfEventStatusBuilder.builder().build();
  }

  public enum Phase {
    @JsonProperty("Pending")
    PENDING,
    @JsonProperty("Sending")
    SENDING,
    @JsonProperty("Delivering")
    DELIVERING,
    @JsonProperty("Delivered")
    DELIVERED,
    @JsonProperty("Broadcast")
    BROADCAST,
    @JsonProperty("Failed")
    FAILED,
    @JsonProperty("Skipped")
    SKIPPED;

    /** Whether the operator has finished with the event. */
    public boolean isFinal() {
      return this == DELIVERED || this == BROADCAST || this == FAILED || this == SKIPPED;
    }
  }
}
