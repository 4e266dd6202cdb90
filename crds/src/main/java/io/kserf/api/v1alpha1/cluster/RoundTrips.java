package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** Round trips between the members of a cluster, estimated from network coordinates. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RoundTrips(
    @JsonPropertyDescription(
            "Median round-trip time between two members, such as 0.42ms. Changes of less than"
                + " 25% or 0.1 ms are not written.")
        @Required
        String p50,
    @JsonPropertyDescription("99th percentile of the round-trip times between two members.")
        @Required
        String p99) {}
