package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The number of members by status. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MemberCounts(
    @JsonPropertyDescription("Members that are alive.") int alive,
    @JsonPropertyDescription("Members that are leaving.") int leaving,
    @JsonPropertyDescription("Members that have failed. Agents still try to reconnect to them.")
        int failed,
    @JsonPropertyDescription("Members that left gracefully, or were removed with force-leave.")
        int left,
    @JsonPropertyDescription("All members.") int total,
    @JsonPropertyDescription("Members that are not agents of this SerfCluster.") int external) {}
