package io.kserf.api.v1alpha1.messages;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The results of the handlers for one event or query. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record HandlerResults(
    @JsonPropertyDescription(
            "How many receivers the message is meant for: the pods that were selected and ready when it was sent and still exist, and for an event the agents that run a script for it.")
        int expected,
    @JsonPropertyDescription(
            "How many receivers have accepted the message: pods with a 2xx response, scripts with exit code 0.")
        int accepted,
    @JsonPropertyDescription(
            "How many selected pods were not ready when the message was sent. They do not count as expected.")
        int notReady,
    @JsonPropertyDescription("The numbers of accepted and expected receivers, such as 11/12.")
        String summary,
    @JsonPropertyDescription(
            "Up to 20 receivers that have failed, or that the message cannot reach at present.")
        @Size(max = HandlerResults.MAX_FAILURES)
        List<Failure> failures) {

  /** The maximum number of listed failures. */
  public static final int MAX_FAILURES = 20;

  public HandlerResults {
    failures = ImmutableCopies.of(failures);
  }

  /** A receiver that has not accepted the message. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Failure(
      @JsonPropertyDescription("The pod as NAMESPACE/NAME. Omitted for a script.")
          @Nullable String pod,
      @JsonPropertyDescription("The node of the pod or script.") String node,
      @JsonPropertyDescription("The SerfHandler in the namespace of the pod. Omitted for a script.")
          @Nullable String handler,
      @JsonPropertyDescription("The status code of the pod's last response, if it responded.")
          @Nullable Integer httpStatus,
      @JsonPropertyDescription("What went wrong, and what to check.") String message) {}
}
