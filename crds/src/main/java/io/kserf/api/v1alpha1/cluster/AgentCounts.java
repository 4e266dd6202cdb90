package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The number of desired and ready agent pods. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record AgentCounts(
    @JsonPropertyDescription("Nodes that should run an agent.") int desired,
    @JsonPropertyDescription("Agents whose pod is ready.") int ready) {}
