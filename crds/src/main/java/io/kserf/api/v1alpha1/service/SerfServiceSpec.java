package io.kserf.api.v1alpha1.service;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.kserf.api.v1alpha1.common.MemberSelector;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The desired endpoints. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value =
        "(has(self.serviceName) ? self.serviceName : '') == (has(oldSelf.serviceName) ? oldSelf.serviceName : '')",
    message = "spec.serviceName cannot change: create another SerfService")
@RecordBuilder
public record SerfServiceSpec(
    @JsonPropertyDescription("The cluster whose members are the endpoints.") @Required
        ClusterRef clusterRef,
    @JsonPropertyDescription(
            "Which members are endpoints while they are alive. If empty, all members are selected.")
        @Default("{}")
        MemberSelector memberSelector,
    @JsonPropertyDescription(
            "The name of the Service in this namespace. Defaults to the name of this object. If"
                + " the Service does not exist, the operator creates it. An existing Service must"
                + " have no selector: with one, Kubernetes would manage its endpoints.")
        @Size(max = 63)
        @ValidationRule(
            value = "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",
            message =
                "serviceName names a Service: lower case letters, digits and '-', starting with a"
                    + " letter")
        @Nullable String serviceName,
    @JsonPropertyDescription(
            "The ports of the Service. For an existing Service, use its port names and"
                + " protocols.")
        @Required
        @Size(min = 1, max = 10)
        @ValidationRule(
            value =
                "self.all(a, self.exists_one(b, a.port == b.port"
                    + " && (has(a.protocol) && a.protocol != 'TCP'"
                    + " ? has(b.protocol) && a.protocol == b.protocol"
                    + " : !has(b.protocol) || b.protocol == 'TCP')))",
            message =
                "two ports of a Service need different numbers or protocols: leave one out, or give it"
                    + " another port (portFromTag still leads to the port of each member)")
        List<EndpointPort> ports) {

  public SerfServiceSpec {
    memberSelector = Objects.requireNonNullElse(memberSelector, MemberSelector.ALL);
    ports = ImmutableCopies.of(ports);
  }
}
