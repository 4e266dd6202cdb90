package io.kserf.api.v1alpha1.common;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A reference from a cluster-scoped resource to a SerfCluster. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record NamespacedClusterRef(
    @JsonPropertyDescription("The SerfCluster's namespace.") @Required @Size(min = 1, max = 63)
        String namespace,
    @JsonPropertyDescription("Name of the SerfCluster.") @Required @Size(min = 1, max = 63)
        String name) {}
