package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** Selects an external issuer for the certificates of the agents and the operator. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record AgentTls(
    @JsonPropertyDescription(
            "A cert-manager issuer with its own certificate authority, such as CA, Vault"
                + " or Venafi, but not ACME. The operator requests two certificates from it:"
                + " CLUSTER-agent-tls and CLUSTER-operator-tls. The previous certificates stay"
                + " in use until the new ones are ready.")
        @Required
        IssuerRef issuerRef) {}
