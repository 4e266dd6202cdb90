package io.kserf.api.v1alpha1.handler;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whether events and reloads reach the pods. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record SerfHandlerStatus(
    @JsonPropertyDescription("The generation of the spec that this status reflects.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("The number of pods that receive events.") @Nullable Pods pods,
    @JsonPropertyDescription("The progress of spec.reload.") @Nullable ReloadStatus reload,
    @JsonPropertyDescription(
            "Ready: the agents can deliver to all selected pods that are ready, no pod has failed its latest event, and nothing prevents reloads. Reloaded: no pod waits for a known change, and all pods have started with their files or were told to reload them."
                + HasConditions.PROGRESS)
        @Size(max = 16)
        List<Condition> conditions)
    implements HasConditions {

  public SerfHandlerStatus {
    conditions = ImmutableCopies.of(conditions);
  }

  public static SerfHandlerStatus empty() {
    return new SerfHandlerStatus(null, null, null, List.of());
  }

  /** The number of selected pods by state. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Pods(
      @JsonPropertyDescription(
              "Pods that match the selector, and have neither finished nor been deleted.")
          int selected,
      @JsonPropertyDescription("Selected pods that are ready.") int ready,
      @JsonPropertyDescription("Ready pods to which the agent on their node can deliver.")
          int reachable,
      @JsonPropertyDescription("Ready pods that have failed their latest request.") int failing) {}
}
