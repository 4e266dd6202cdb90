package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import java.util.List;
import java.util.Objects;

/**
 * The detection and healing of nodes that work only in part. The CRD generator removes {@code
 * fence} and {@code deleteMachine} from the schema of the steps and from their rules.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(value = StepRules.HAS_DELAY, message = StepRules.HAS_DELAY_MESSAGE)
@ValidationRule(
    value = StepRules.KEEPS_PODS_AWAY_FIRST,
    message = StepRules.KEEPS_PODS_AWAY_FIRST_MESSAGE)
public record GrayFailures(
    @JsonPropertyDescription(
            "Whether gray failures are detected. The operator runs an idle canary pod on each node, which agents probe, and sets the node condition SerfDegraded in either mode. Default: false.")
        @Default("false")
        boolean enabled,
    @JsonPropertyDescription(
            "The diagnosis of a node whose agent works while Kubernetes no longer hears from its kubelet. With NodeDown, the node gets spec.steps, including a fence, if evidence.probePort also accepts the operator's connections without answering. Default: Degraded.")
        @Default("Degraded")
        HungKubelet hungKubelet,
    @JsonPropertyDescription(
            "The node conditions that make a node degraded, such as those of node-problem-detector. A node whose kubelet reports that it is not Ready is degraded without an entry.")
        @Default("[]")
        @Size(max = 32)
        List<UnhealthyCondition> nodeConditions,
    @JsonPropertyDescription(
            "The steps for a degraded node, like spec.steps without fence and deleteMachine. Their delays count from the diagnosis. One degraded node is healed at a time, and at most three per hour.")
        @Default("[]")
        @Size(max = 8)
        List<HealingStep> steps) {
  public static final GrayFailures DEFAULT =
      new GrayFailures(false, HungKubelet.DEGRADED, List.of(), List.of());

  public GrayFailures {
    hungKubelet = Objects.requireNonNullElse(hungKubelet, HungKubelet.DEGRADED);
    nodeConditions = ImmutableCopies.of(nodeConditions);
    steps = ImmutableCopies.of(steps);
  }

  /** A value of a node condition that shows a fault. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record UnhealthyCondition(
      @JsonPropertyDescription("The type of the condition, such as KernelDeadlock.")
          @Required
          @Size(min = 1, max = 316)
          @ValidationRule(
              value = "!(self in ['Ready', 'SerfReachable', 'SerfDegraded'])",
              message =
                  "nodeConditions cannot name Ready, which always counts, or the conditions that Kserf sets itself")
          String type,
      @JsonPropertyDescription("The status that shows the fault, in quotes. Default: True.")
          Condition.Status status) {
    public UnhealthyCondition {
      status = Objects.requireNonNullElse(status, Condition.Status.TRUE);
    }
  }

  /** The diagnoses that a hung kubelet can have. */
  public enum HungKubelet {
    @JsonProperty("Degraded")
    DEGRADED,
    @JsonProperty("NodeDown")
    NODE_DOWN
  }
}
