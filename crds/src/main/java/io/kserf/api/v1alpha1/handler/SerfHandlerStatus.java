package io.kserf.api.v1alpha1.handler;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.kserf.api.v1alpha1.messages.HandlerResults;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whether events reach the pods. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record SerfHandlerStatus(
    @JsonPropertyDescription("The generation of the spec that this status reflects.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("The number of pods.") @Nullable Pods pods,
    @JsonPropertyDescription("The announcement of spec.configMaps to the pods.")
        @Nullable Config config,
    @JsonPropertyDescription(
            "Ready: the agents can deliver to all selected pods that are ready, and no pod has failed its latest request. ConfigAnnounced: all ready pods have accepted a call since the last change of spec.configMaps. ConfigRefreshable: the ConfigMaps exist, the pods mount them as whole volumes, and the operator may make the kubelets refresh them."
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

  /** The version of the ConfigMaps, and the pods that were called for it. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Config(
      @JsonPropertyDescription(
              "The existing ConfigMaps as NAME@RESOURCE_VERSION, separated by commas.")
          String version,
      @JsonPropertyDescription("When the operator first saw this version.") Instant changeTime,
      @JsonPropertyDescription(
              "Every selected pod has accepted a call since this time. Omitted until all have.")
          @Nullable Instant announceTime,
      @JsonPropertyDescription(
              "The results of the latest call to each pod. A pod may have accepted a call before its kubelet wrote the files.")
          HandlerResults results) {}
}
