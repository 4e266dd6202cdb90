package io.kserf.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The current state of healing, from which an operator that starts continues. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record SerfHealingPolicyStatus(
    @JsonPropertyDescription("The generation of the spec that this status is about.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Number of selected nodes, by state.") @Nullable NodeCounts nodes,
    @JsonPropertyDescription("Healings in progress.") List<ActiveHealing> active,
    @JsonPropertyDescription(
            "Up to 20 failed nodes that are not being healed, or whose healing is paused,"
                + " with the reason.")
        @Size(max = 20)
        List<PendingNode> pendingNodes,
    @JsonPropertyDescription(
            "Finished healings, the newest first: the last 20, and all that still count"
                + " for limits.maxStartsPerMinute and limits.cooldown.")
        List<PastHealing> history,
    @JsonPropertyDescription(
            "Nodes for which the cluster got the user event drain, and not yet undrain.")
        List<String> drainedNodes,
    @JsonPropertyDescription(
            "Nodes whose pods are marked not ready, see markPodsNotReady. In mode"
                + " Observe: nodes whose pods would be marked.")
        List<String> notReadyNodes,
    @JsonPropertyDescription(
            "Ready: the policy is active. HealingAllowed: a node that is down would be"
                + " healed. StormActive: more nodes are unhealthy than limits.maxUnhealthy"
                + " allows, so no healing begins or continues. StepsUsable: a preflight check of"
                + " the steps found no problem. NodesReported: the condition of nodes and the"
                + " readiness of their pods could be written."
                + HasConditions.PROGRESS)
        @Size(max = 16)
        List<Condition> conditions)
    implements HasConditions {

  /** How many pending nodes are listed. */
  public static final int MAX_PENDING_NODES = 20;

  /** How many past healings are always kept. */
  public static final int HISTORY_SIZE = 20;

  public SerfHealingPolicyStatus {
    active = ImmutableCopies.of(active);
    pendingNodes = ImmutableCopies.of(pendingNodes);
    history = ImmutableCopies.of(history);
    drainedNodes = ImmutableCopies.of(drainedNodes);
    notReadyNodes = ImmutableCopies.of(notReadyNodes);
    conditions = ImmutableCopies.of(conditions);
  }

  public static SerfHealingPolicyStatus empty() {
    return new SerfHealingPolicyStatus(
        null, null, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
  }

  /** The selected nodes in numbers, by their state. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record NodeCounts(
      @JsonPropertyDescription("Nodes that the policy selects.") int selected,
      @JsonPropertyDescription("Selected nodes whose member has failed.") int failed,
      @JsonPropertyDescription("Nodes that count for limits.maxUnhealthy.") int unhealthy,
      @JsonPropertyDescription("How many nodes may be unhealthy.") int limit,
      @JsonPropertyDescription("Nodes that are being healed.") int healing) {}

  /** A healing that is under way. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record ActiveHealing(
      @JsonPropertyDescription("Name of the node.") String node,
      @JsonPropertyDescription("The node's zone, if it has one.") @Nullable String zone,
      @JsonPropertyDescription("True if it is a node of the control plane.")
          @Nullable Boolean controlPlane,
      @JsonPropertyDescription("When the member failed, as the operator saw it.")
          Instant failureTime,
      @JsonPropertyDescription("When the healing began.") Instant startTime,
      @JsonPropertyDescription("The evidence for the healing, with its age at that time.")
          String reason,
      @JsonPropertyDescription("The steps, as they were in the policy when the healing began.")
          List<StepStatus> steps) {

    public ActiveHealing {
      steps = ImmutableCopies.of(steps);
    }
  }

  /** A step of a healing. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record StepStatus(
      @JsonPropertyDescription("The step, as in the policy.") HealingStep step,
      @JsonPropertyDescription(
              "Pending: not begun yet. Running: in progress until it succeeds or its"
                  + " timeout is over. Done: succeeded, and can be undone. AlreadyPresent: its"
                  + " effect existed before, and stays. Failed: not done in time, or skipped."
                  + " Reverting: being undone. Reverted: undone. DryRun: not done, because the"
                  + " policy only observes.")
          StepState state,
      @JsonPropertyDescription("The result of the step, or what it waits for.")
          @Nullable String detail,
      @JsonPropertyDescription("When the step began, or when undoing it began.")
          @Nullable Instant startTime) {}

  /** A failed node that is not being healed, or whose healing is paused. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record PendingNode(
      @JsonPropertyDescription("Name of the node.") String node,
      @JsonPropertyDescription(
              "The operator's diagnosis: Pending, Unconfirmed, AgentDown, Partitioned,"
                  + " NodeDown, or InsufficientData if it has none.")
          String diagnosis,
      @JsonPropertyDescription(
              "What prevents the healing of a node that is down: Paused, Exempt, Storm,"
                  + " ZoneLimit, ControlPlane, StartRate or Cooldown.")
          @Nullable String blockedBy,
      @JsonPropertyDescription(
              "The evidence or the numbers for this, as they were at lastTransitionTime.")
          String reason,
      @JsonPropertyDescription("When diagnosis or blockedBy last changed.")
          Instant lastTransitionTime) {}

  /** A healing that is over. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record PastHealing(
      @JsonPropertyDescription("Name of the node.") String node,
      @JsonPropertyDescription("When the healing began.") Instant startTime,
      @JsonPropertyDescription("When the last step was undone, or the node was gone.")
          Instant completionTime,
      @JsonPropertyDescription(
              "Recovered: the member came back, and all steps are undone. NodeGone: the"
                  + " Node was deleted. Released: the policy no longer covers the node, because it"
                  + " is not selected, its member has left while its kubelet is alive, or the"
                  + " SerfCluster was deleted; all steps are undone. AgentRestarted: only the"
                  + " agent had failed, and its pod was replaced.")
          HealingOutcome outcome,
      @JsonPropertyDescription("The evidence for the healing.") String reason,
      @JsonPropertyDescription("The result of each step, one line each.") List<String> steps) {

    public PastHealing {
      steps = ImmutableCopies.of(steps);
    }
  }
}
