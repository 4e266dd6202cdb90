package io.kserf.api.v1alpha1.healing;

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

/** A summary of the selected nodes. Each healing has its own {@link SerfHealing}. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record SerfHealingPolicyStatus(
    @JsonPropertyDescription("The generation of the spec that this status is about.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Number of selected nodes, by state.") @Nullable NodeCounts nodes,
    @JsonPropertyDescription(
            "Up to 20 nodes that are degraded or may be down, and have no SerfHealing, with the reason.")
        @Size(max = 20)
        List<PendingNode> pendingNodes,
    @JsonPropertyDescription(
            "Nodes for which the cluster got the user event drain, and not yet undrain.")
        List<String> drainedNodes,
    @JsonPropertyDescription(
            "Nodes whose pods are marked not ready, see traffic.markPodsNotReady. In mode"
                + " Observe: nodes whose pods would be marked.")
        List<String> notReadyNodes,
    @JsonPropertyDescription(
            "A digest for each Secret of a fence method that has reported its node as on. Only such a Secret can prove that the machine is off.")
        List<String> verifiedSecrets,
    @JsonPropertyDescription(
            "Ready: the policy is active. HealingAllowed: a node that is down would be"
                + " healed. StormActive: more nodes are unhealthy than limits.maxUnhealthy"
                + " allows, so no healing starts or continues. StepsReady: a preflight check of"
                + " the steps found no problem. ReportingReady: the condition of nodes and the"
                + " readiness of their pods could be written. FencingReady: the power state of every healthy node could be read, and is On. ConnectionResetReady: every node can reset connections. GrayFailure: a node or a path works only in part."
                + HasConditions.PROGRESS)
        @Size(max = 16)
        List<Condition> conditions)
    implements HasConditions {

  /** The maximum number of pending nodes that the status lists. */
  public static final int MAX_PENDING_NODES = 20;

  public SerfHealingPolicyStatus {

    pendingNodes = ImmutableCopies.of(pendingNodes);

    drainedNodes = ImmutableCopies.of(drainedNodes);
    notReadyNodes = ImmutableCopies.of(notReadyNodes);
    verifiedSecrets = ImmutableCopies.of(verifiedSecrets);
    conditions = ImmutableCopies.of(conditions);
  }

  public static SerfHealingPolicyStatus empty() {
    return SerfHealingPolicyStatusBuilder.builder().build();
  }

  /** The number of selected nodes in each state. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record NodeCounts(
      @JsonPropertyDescription("Nodes that the policy selects.") int selected,
      @JsonPropertyDescription("Selected nodes whose member has failed.") int failed,
      @JsonPropertyDescription("Nodes that count for limits.maxUnhealthy.") int unhealthy,
      @JsonPropertyDescription("How many nodes may be unhealthy.") int limit,
      @JsonPropertyDescription("Nodes that are being healed.") int healing) {}

  /** A node that may be down and has no SerfHealing. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record PendingNode(
      @JsonPropertyDescription("Name of the node.") String node,
      @JsonPropertyDescription("The operator's diagnosis.") Diagnosis diagnosis,
      @JsonPropertyDescription("What prevents the healing of a node that is down.")
          @Nullable BlockedBy blockedBy,
      @JsonPropertyDescription(
              "The evidence for the diagnosis, or the limit that was reached, as of lastTransitionTime.")
          String message,
      @JsonPropertyDescription("When diagnosis or blockedBy last changed.")
          Instant lastTransitionTime) {}
}
