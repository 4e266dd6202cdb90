package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec.ObjectRef;
import java.time.Instant;

/** The node to fence, and a copy of the step. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "self == oldSelf",
    message =
        "the spec of a SerfFence cannot change: to stop it, annotate it with kserf.io/taken-over=true")
public record SerfFenceSpec(
    @JsonPropertyDescription("The Node. A later Node of the same name is never touched.") @Required
        ObjectRef node,
    @JsonPropertyDescription("The SerfHealing that has requested the fence.") @Required
        ObjectRef healing,
    @JsonPropertyDescription("The SerfHealingPolicy whose diagnosis and limits apply.") @Required
        ObjectRef policy,
    @JsonPropertyDescription(
            "The SerfCluster of the policy. Jobs and Secrets are in its namespace.")
        @Required
        NamespacedClusterRef clusterRef,
    @JsonPropertyDescription("The evidence that the node is down.") @Required @Size(max = 4096)
        String evidence,
    @JsonPropertyDescription("When the fence was requested.") @Required @Size(max = 64)
        Instant startTime,
    @JsonPropertyDescription(
            "Whether the delay counts only from startTime, as it does if the step has had another SerfFence before.")
        boolean restartsDelay,
    @JsonPropertyDescription(
            "How long the node must have been down before the machine is turned off.")
        @Required
        @Size(max = 32)
        String after,
    @JsonPropertyDescription("The timeout of the step.") @Required @Size(max = 18) String timeout,
    @JsonPropertyDescription("A copy of the step's fence.") @Required Fence fence) {}
