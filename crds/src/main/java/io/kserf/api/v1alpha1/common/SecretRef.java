package io.kserf.api.v1alpha1.common;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A Secret. The field that refers to the Secret defines its namespace. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record SecretRef(
    @JsonPropertyDescription(
            "The name of the Secret. A SerfHandler reads it from its own namespace, and other kinds from the namespace of the SerfCluster.")
        @Required
        @Size(min = 1, max = 253)
        String name) {}
