package io.kserf.api.v1alpha1.service;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A port of the Service, and the member port that it maps to. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record EndpointPort(
    @JsonPropertyDescription("The port's name.")
        @Required
        @Size(min = 1, max = 63)
        @ValidationRule(
            value = "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
            message = "the name of a port has lower case letters, digits and '-'")
        String name,
    @JsonPropertyDescription(
            "The port of the Service, if the operator creates it, and of members that"
                + " lack the tag portFromTag.")
        @Required
        @Min(1)
        @Max(65535)
        int port,
    @JsonPropertyDescription(
            "Name of the tag that contains a member's own port. Members whose tag is not a port"
                + " number do not become endpoints.")
        @Size(min = 1, max = 128)
        @Nullable String portFromTag,
    @JsonPropertyDescription("The transport protocol. Default: TCP.") Protocol protocol) {

  public EndpointPort {
    protocol = Objects.requireNonNullElse(protocol, Protocol.TCP);
  }

  /** A transport protocol, as named in the Kubernetes API. */
  public enum Protocol {
    TCP,
    UDP,
    SCTP
  }
}
