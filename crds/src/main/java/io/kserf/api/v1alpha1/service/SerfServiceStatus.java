package io.kserf.api.v1alpha1.service;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of the endpoints. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record SerfServiceStatus(
    @JsonPropertyDescription("The generation of the spec that this status reflects.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Name of the Service.") @Nullable String serviceName,
    @JsonPropertyDescription("The number of matching members by endpoint state.")
        @Nullable Endpoints endpoints,
    @JsonPropertyDescription(
            "Ready: the Service has endpoints, and they are up to date." + HasConditions.PROGRESS)
        @Size(max = 16)
        List<Condition> conditions)
    implements HasConditions {

  public SerfServiceStatus {
    conditions = ImmutableCopies.of(conditions);
  }

  public static SerfServiceStatus empty() {
    return new SerfServiceStatus(null, null, null, List.of());
  }

  /** The number of matching members by endpoint state. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Endpoints(
      @JsonPropertyDescription("Members that are alive and get new connections.") int ready,
      @JsonPropertyDescription(
              "Members that are leaving or whose node is drained: they keep their"
                  + " connections and get no new ones.")
          int leaving,
      @JsonPropertyDescription("Members that cannot be endpoints, see the Ready condition.")
          int unusable) {}
}
