package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The progress of a rolling update of the agents. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record UpdateStatus(
    @JsonPropertyDescription(
            "The zone whose agents are being replaced. Omitted for nodes without a zone.")
        @Nullable String zone,
    @JsonPropertyDescription("Agents that run with the latest image and settings.") int updated,
    @JsonPropertyDescription("All agents of the cluster.") int total,
    @JsonPropertyDescription(
            "Up to 10 nodes whose agent was replaced and is not yet ready and alive in"
                + " the cluster.")
        @Size(max = 10)
        List<String> waitingFor,
    @JsonPropertyDescription("When waitingFor last changed.")
        @Nullable Instant lastTransitionTime) {

  /** The maximum number of listed nodes. */
  public static final int MAX_LISTED = 10;

  public UpdateStatus {
    waitingFor = ImmutableCopies.of(waitingFor);
  }
}
