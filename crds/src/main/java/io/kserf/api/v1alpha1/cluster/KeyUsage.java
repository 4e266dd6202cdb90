package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** How many members hold a key. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record KeyUsage(
    @JsonPropertyDescription("A prefix of the key's SHA-256 hash.") @Required String fingerprint,
    @JsonPropertyDescription("How many alive members have the key.") int members) {}
