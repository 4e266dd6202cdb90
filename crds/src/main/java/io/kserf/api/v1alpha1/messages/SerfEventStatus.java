package io.kserf.api.v1alpha1.messages;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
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
    @JsonPropertyDescription(MessagePhase.DESCRIPTION) @Nullable MessagePhase phase,
    @JsonPropertyDescription(
            "How many times an operator has started to send the event. It starts again after a crash, or if the agent's answer was lost; handlers may then get the event more than once.")
        @Nullable Integer attempts,
    @JsonPropertyDescription("The event's Lamport time, if the agent reported it.")
        @Nullable Long lamportTime,
    @JsonPropertyDescription("The member that the event was sent from.") @Nullable String sentBy,
    @JsonPropertyDescription("When that member accepted the event.") @Nullable Instant sendTime,
    @JsonPropertyDescription(
            "With a memberSelector: how many alive members matched it when the event was sent, as"
                + " the sending member saw it.")
        @Nullable Integer expected,
    @JsonPropertyDescription("With a memberSelector: how many members have acknowledged the event.")
        @Nullable Integer acknowledged,
    @JsonPropertyDescription(
            "With a memberSelector: up to 50 members that have not acknowledged the event.")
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
}
