package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.kserf.api.v1alpha1.common.LabelSelector;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The desired healing. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(value = StepRules.HAS_DELAY, message = StepRules.HAS_DELAY_MESSAGE)
@ValidationRule(
    value = StepRules.KEEPS_PODS_AWAY_FIRST,
    message = StepRules.KEEPS_PODS_AWAY_FIRST_MESSAGE)
@ValidationRule(
    value = "size(self.steps.filter(step, has(step.fence))) <= 1",
    message = "a policy has at most one fence: list several methods in it instead")
@RecordBuilder
public record SerfHealingPolicySpec(
    @JsonPropertyDescription("The cluster whose agents observe the nodes.") @Required
        NamespacedClusterRef clusterRef,
    @JsonPropertyDescription(
            "Selects the Nodes that this policy heals, by their labels. All Nodes if empty.")
        @Default("{}")
        LabelSelector nodeSelector,
    @JsonPropertyDescription("The evidence that a node is down. All of it must agree.")
        @Default("{}")
        HealingEvidence evidence,
    @JsonPropertyDescription(
            "How many nodes may be healed at once. Beyond these limits the operator only"
                + " reports the failed nodes, in conditions and Events.")
        @Default("{}")
        HealingLimits limits,
    @JsonPropertyDescription("When the steps are undone.") @Default("{}") HealingRecovery recovery,
    @JsonPropertyDescription(
            "The user event drain, which the cluster gets with the node's name when a"
                + " selected node is cordoned, by this policy or by a user. When the node is"
                + " schedulable again, the cluster gets undrain.")
        @Default("{}")
        HealingAnnouncement announce,
    @JsonPropertyDescription("How traffic is kept away from a node that is unreachable.")
        @Default("{}")
        HealingTraffic traffic,
    @JsonPropertyDescription(
            "The condition SerfReachable of nodes, for other tools: True if a node is alive, Unknown if it has shut down, False if all evidence says that it is down. The limits do not apply.")
        @Default("{}")
        NodeCondition nodeCondition,
    @JsonPropertyDescription(
            "The steps, in this order; they are undone in reverse order when the node is back. If the policy changes, a running healing keeps its steps. Without steps the policy only reports.")
        @Default("[]")
        @Size(max = 8)
        List<HealingStep> steps,
    @JsonPropertyDescription("The detection and healing of nodes that work only in part.")
        @Default("{}")
        GrayFailures grayFailures,
    @JsonPropertyDescription(
            "Observe: the operator only records what it would do. It still runs the pods for grayFailures and traffic.resetConnections, sets SerfDegraded, and"
                + " undoes steps that ran in mode Enforce. Enforce: the operator runs the steps. Default: Observe.")
        @Default("Observe")
        Mode mode,
    @JsonPropertyDescription(
            "If true, no step starts, continues or is undone, and no traffic is changed. A machine that a fence has turned off is still turned on. Default: false.")
        @Default("false")
        boolean suspend) {

  public SerfHealingPolicySpec {
    nodeSelector = Objects.requireNonNullElse(nodeSelector, new LabelSelector(Map.of(), List.of()));
    evidence = Objects.requireNonNullElse(evidence, HealingEvidence.DEFAULT);
    limits = Objects.requireNonNullElse(limits, HealingLimits.DEFAULT);
    recovery = Objects.requireNonNullElse(recovery, HealingRecovery.DEFAULT);
    announce = Objects.requireNonNullElse(announce, HealingAnnouncement.DEFAULT);
    traffic = Objects.requireNonNullElse(traffic, HealingTraffic.DEFAULT);
    nodeCondition = Objects.requireNonNullElse(nodeCondition, new NodeCondition(true));
    steps = ImmutableCopies.of(steps);
    grayFailures = Objects.requireNonNullElse(grayFailures, GrayFailures.DEFAULT);
    mode = Objects.requireNonNullElse(mode, Mode.OBSERVE);
  }

  /** Returns the steps for a node that is down, followed by those for a degraded node. */
  public List<HealingStep> allSteps() {
    return Stream.concat(steps.stream(), grayFailures.steps().stream()).toList();
  }

  /** Returns the steps for a node with this diagnosis; empty if the diagnosis allows none. */
  public List<HealingStep> stepsFor(Diagnosis diagnosis) {
    return switch (diagnosis) {
      case NODE_DOWN -> steps;
      case DEGRADED -> grayFailures.steps();
      default -> List.of();
    };
  }

  /** The condition SerfReachable. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record NodeCondition(
      @JsonPropertyDescription("Whether the operator sets the condition. Default: true.")
          @Default("true")
          Boolean enabled) {
    public NodeCondition {
      enabled = Objects.requireNonNullElse(enabled, true);
    }
  }

  /** Whether the operator executes the steps or only records them. */
  public enum Mode {
    @JsonProperty("Enforce")
    ENFORCE,
    @JsonProperty("Observe")
    OBSERVE
  }
}
