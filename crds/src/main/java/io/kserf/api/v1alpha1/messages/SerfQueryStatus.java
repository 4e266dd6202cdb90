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

/** The result of the query. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record SerfQueryStatus(
    @JsonPropertyDescription("The generation of the spec that this status reflects.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription(MessagePhase.DESCRIPTION) @Nullable MessagePhase phase,
    @JsonPropertyDescription(
            "How many times the operator has sent the query to an agent. It sends the"
                + " query again if the agent or the operator stopped before the end; handlers"
                + " may then get it more than once.")
        @Nullable Integer attempts,
    @JsonPropertyDescription("The member that the query was sent from.") @Nullable String sentBy,
    @JsonPropertyDescription("When the query was sent.") @Nullable Instant sendTime,
    @JsonPropertyDescription(
            "How many alive members matched the memberSelector when the query was sent, as the"
                + " sending member saw it.")
        @Nullable Integer expected,
    @JsonPropertyDescription("How many members have acknowledged the query.")
        @Nullable Integer acknowledged,
    @JsonPropertyDescription("How many members have responded.") @Nullable Integer responded,
    @JsonPropertyDescription(
            "Which pods have answered. Omitted if no SerfHandler is registered for the query.")
        @Nullable HandlerResults handlers,
    @JsonPropertyDescription("The responses of pods, then those of members.")
        @Size(max = SerfQueryStatus.MAX_RESPONSES)
        List<Response> responses,
    @JsonPropertyDescription(
            "True if responses were omitted from the list or truncated. The list holds at most 100 responses and 32 KiB, and a response has at most 1024 bytes.")
        @Nullable Boolean truncated,
    @JsonPropertyDescription(
            "Ready: the query has finished, and no handler has failed; if not, the reason says why. Delivered: all pods that the query was meant for have answered or, if there are none, at least one member has answered."
                + HasConditions.PROGRESS)
        @Size(max = 16)
        List<Condition> conditions)
    implements HasConditions {

  /** The maximum number of responses in a status. */
  public static final int MAX_RESPONSES = 100;

  public SerfQueryStatus {
    responses = ImmutableCopies.of(responses);
    conditions = ImmutableCopies.of(conditions);
  }

  public static SerfQueryStatus empty() {
    return SerfQueryStatusBuilder.builder().build();
  }

  /** The response of one member or pod, as text if it is valid UTF-8 and otherwise in base64. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Response(
      @JsonPropertyDescription("The name of the member, or of the pod's node.") String from,
      @JsonPropertyDescription(
              "The pod as NAMESPACE/NAME. Omitted if the member itself has responded.")
          @Nullable String pod,
      @JsonPropertyDescription("The response, if it is text.") @Nullable String payload,
      @JsonPropertyDescription("The response in base64, if it is binary data.")
          @Nullable String payloadBase64,
      @JsonPropertyDescription("True if the response was longer than 1024 bytes and was truncated.")
          @Nullable Boolean truncated) {}
}
