package io.kserf.api.v1alpha1.members;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Versions of a protocol that a member supports. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ProtocolVersions(
    @JsonPropertyDescription("Lowest supported version.") int min,
    @JsonPropertyDescription("Highest supported version.") int max,
    @JsonPropertyDescription("Version in use.") int current) {}
