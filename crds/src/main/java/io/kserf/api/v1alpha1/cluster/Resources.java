package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Quantity;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import java.util.Map;

/** Compute resources of an agent's container. */
@ValidationRule(
    // The rule covers only cpu and memory, because checking all resources would exceed the API
    // server's cost limit for a rule.
    value =
        "!has(self.requests) || !has(self.limits) || ['cpu', 'memory'].all(name,"
            + " !(name in self.requests) || !(name in self.limits)"
            + " || !isQuantity(string(self.requests[name])) || !isQuantity(string(self.limits[name]))"
            + " || !quantity(string(self.requests[name]))"
            + ".isGreaterThan(quantity(string(self.limits[name]))))",
    message = "requests exceed limits: lower the request, or raise the limit of the same name")
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Resources(
    @JsonPropertyDescription(
            "Resources that the scheduler reserves for the container, such as cpu: 50m,"
                + " memory: 128Mi.")
        @Size(max = 16)
        @ValidationRule(value = Resources.QUANTITIES, message = Resources.QUANTITIES_MESSAGE)
        Map<String, Quantity> requests,
    @JsonPropertyDescription("Resources that the container cannot exceed, such as memory: 256Mi.")
        @Size(max = 16)
        @ValidationRule(value = Resources.QUANTITIES, message = Resources.QUANTITIES_MESSAGE)
        Map<String, Quantity> limits) {

  static final String QUANTITIES =
      "self.all(name, type(self[name]) != string || isQuantity(self[name]))";
  static final String QUANTITIES_MESSAGE =
      "resources are Kubernetes quantities, such as cpu: 50m or memory: 128Mi";

  /**
   * Enough for a cluster of a few thousand members. There is no CPU limit, because a throttled
   * agent looks failed.
   */
  public static final Resources DEFAULT =
      new Resources(
          Map.of("cpu", new Quantity("50m"), "memory", new Quantity("128Mi")),
          Map.of("memory", new Quantity("256Mi")));

  public Resources {
    requests = ImmutableCopies.of(requests);
    limits = ImmutableCopies.of(limits);
  }
}
