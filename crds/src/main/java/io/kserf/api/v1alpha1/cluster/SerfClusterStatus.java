package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as the agents see it. Its size is bounded; SerfMemberSlices hold the full member
 * list.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record SerfClusterStatus(
    @JsonPropertyDescription("The generation of the spec that this status reflects.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription(
            "When the operator last refreshed this status, which it does about once per minute"
                + " even if nothing changes. If this is more than two minutes ago, the status is"
                + " stale.")
        @Nullable Instant lastUpdateTime,
    @JsonPropertyDescription("Number of members by status, as most of the sampled agents see them.")
        @Nullable MemberCounts memberCounts,
    @JsonPropertyDescription("Number of agents.") @Nullable AgentCounts agents,
    @JsonPropertyDescription("Progress of the agents' update. Omitted if none is in progress.")
        @Nullable UpdateStatus update,
    @JsonPropertyDescription(
            "All members of a cluster of up to 50. In a larger cluster, the members that are"
                + " not alive or are external. Failed members come first. SerfMemberSlices"
                + " always list all members.")
        @Size(max = MAX_LISTED)
        List<ObservedMember> members,
    @JsonPropertyDescription("True if members omits some members.")
        @Nullable Boolean membersTruncated,
    @JsonPropertyDescription("Addresses that agents join when they start.") @Size(max = 82)
        List<String> seeds,
    @JsonPropertyDescription(
            "What is wrong: the reason of Degraded, or else the reason why the cluster is not"
                + " Ready or not Converged. Omitted if nothing is wrong.")
        @Nullable String reason,
    @JsonPropertyDescription("The gossip keys, identified by fingerprints.") @Nullable Keys keys,
    @JsonPropertyDescription(
            "Whether gossip is encrypted, and the progress of a change from or to mode"
                + " Disabled.")
        @Nullable EncryptionStatus encryption,
    @JsonPropertyDescription(
            "Ready: most agents are alive in the cluster, or with spec.spectate a member"
                + " answers. Converged: all sampled agents, or with spec.spectate all members, see"
                + " the same cluster. KeyringSynced: all members have the keys and encrypt with the"
                + " primary one. Degraded: there is a problem, which the message describes."
                + HasConditions.PROGRESS)
        @Size(max = 16)
        List<Condition> conditions)
    implements HasConditions {

  /** The maximum number of members that a status lists. */
  public static final int MAX_LISTED = 50;

  public SerfClusterStatus {
    members = ImmutableCopies.of(members);
    seeds = ImmutableCopies.of(seeds);
    conditions = ImmutableCopies.of(conditions);
  }

  public static SerfClusterStatus empty() {
    return new SerfClusterStatus(
        null, null, null, null, null, List.of(), null, List.of(), null, null, null, List.of());
  }
}
