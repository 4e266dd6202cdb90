package io.kserf.api.v1alpha1.messages;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The source of a payload, which is read when the message is sent. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "has(self.configMapKeyRef) != has(self.secretKeyRef)",
    message = "payloadFrom needs one of configMapKeyRef and secretKeyRef, and not both")
public record PayloadFrom(
    @JsonPropertyDescription("A key of a ConfigMap in the same namespace.")
        @Nullable KeyRef configMapKeyRef,
    @JsonPropertyDescription(
            "A key of a Secret in the same namespace. Every member of the cluster can"
                + " read the payload, and so can its handlers.")
        @Nullable KeyRef secretKeyRef) {}
