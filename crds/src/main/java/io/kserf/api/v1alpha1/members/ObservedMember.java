package io.kserf.api.v1alpha1.members;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A member of the cluster as most of the asked agents see it. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record ObservedMember(
    @JsonPropertyDescription("The member's name. An agent on a node has the node's name.") @Required
        String name,
    @JsonPropertyDescription("The member's gossip address, IP:PORT.") @Required String address,
    @JsonPropertyDescription("Alive, Leaving, Left or Failed.") @Required
        ObservedMemberStatus status,
    @JsonPropertyDescription(
            "True if the member is Alive, but several members get no answer from it, not even from"
                + " its kernel. It will answer again, or fail after spec.failureTimeout.")
        @Nullable Boolean unreachable,
    @JsonPropertyDescription(
            "Why the member has failed, if other members observed it. Hung: its process does not"
                + " respond. Crashed: its process has exited, but its machine responds. Unreachable: its"
                + " machine does not respond.")
        @Nullable ObservedFailureCause failureCause,
    @JsonPropertyDescription("When the operator first saw this status.")
        @Nullable Instant lastTransitionTime,
    @JsonPropertyDescription("True if the member is not an agent of this SerfCluster.")
        @Nullable Boolean external,
    @JsonPropertyDescription(
            "The member's zone: the node label topology.kubernetes.io/zone, or else the"
                + " member's tag of that name, or else its tag named zone.")
        @Nullable String zone,
    @JsonPropertyDescription("The member's tags.") Map<String, String> tags) {

  public ObservedMember {
    tags = ImmutableCopies.of(tags);
  }
}
