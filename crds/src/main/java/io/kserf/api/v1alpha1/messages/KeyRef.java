package io.kserf.api.v1alpha1.messages;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A key of a ConfigMap or Secret in the same namespace. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record KeyRef(
    @JsonPropertyDescription("Name of the object.") @Required @Size(min = 1, max = 253) String name,
    @JsonPropertyDescription("Key in its data.") @Required @Size(min = 1, max = 253) String key) {}
