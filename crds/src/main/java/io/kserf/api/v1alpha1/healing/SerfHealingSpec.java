package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The node, the evidence and a copy of the policy's steps, as they were when the healing started.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "self == oldSelf",
    message =
        "the spec of a SerfHealing cannot change: delete it to undo its steps, or hold it with the annotation kserf.io/paused on its Node")
@RecordBuilder
public record SerfHealingSpec(
    @JsonPropertyDescription("The SerfHealingPolicy that has started the healing.") @Required
        ObjectRef policy,
    @JsonPropertyDescription(
            "The SerfCluster of the policy. Jobs, Secrets and SerfEvents of the steps are in its namespace.")
        @Required
        NamespacedClusterRef clusterRef,
    @JsonPropertyDescription("The Node. A later Node of the same name is never touched.") @Required
        ObjectRef node,
    @JsonPropertyDescription("The IP address of the node.") @Required @Size(max = 64)
        String address,
    @JsonPropertyDescription("Whether the node is part of the control plane.") boolean controlPlane,
    @JsonPropertyDescription(
            "When the operator last saw the node's kubelet renew its Lease, by the same clock as failureTime. Not set if the operator has seen no renewal since it started or last lost contact with the cluster.")
        @Size(max = 64)
        @Nullable Instant lastHeartbeatTime,
    @JsonPropertyDescription(
            "The time since which the node has shown no sign of life, or has been degraded.")
        @Required
        @Size(max = 64)
        Instant failureTime,
    @JsonPropertyDescription(
            "When the operator decided to heal the node, by the same clock as failureTime.")
        @Required
        @Size(max = 64)
        Instant startTime,
    @JsonPropertyDescription(
            "NodeDown or Degraded. The steps run only while the node has this diagnosis. Default: NodeDown.")
        @Default("NodeDown")
        Diagnosis diagnosis,
    @JsonPropertyDescription(
            "Why the node was degraded, as in the reason of its condition SerfDegraded. The cause decides which evidence ends the healing.")
        @Size(max = 64)
        @Nullable String cause,
    @JsonPropertyDescription("The evidence for the diagnosis.") @Required @Size(max = 4096)
        String evidence,
    @JsonPropertyDescription(
            "The mode of the policy. In mode Observe, the steps are only recorded.")
        @Required
        SerfHealingPolicySpec.Mode mode,
    @JsonPropertyDescription("A copy of the policy's spec.announce.") @Required
        HealingAnnouncement announce,
    @JsonPropertyDescription("A copy of the policy's steps.") @Required @Size(max = 8)
        List<HealingStep> steps) {

  public SerfHealingSpec {
    diagnosis = Objects.requireNonNullElse(diagnosis, Diagnosis.NODE_DOWN);
    steps = ImmutableCopies.of(steps);
  }

  /** A reference to a cluster-scoped object. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record ObjectRef(
      @JsonPropertyDescription("The name of the object.") @Required @Size(max = 253) String name,
      @JsonPropertyDescription("The UID of the object.") @Required @Size(max = 128) String uid) {

    public static ObjectRef to(HasMetadata object) {
      return new ObjectRef(object.getMetadata().getName(), object.getMetadata().getUid());
    }
  }
}
