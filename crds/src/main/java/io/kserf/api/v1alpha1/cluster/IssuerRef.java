package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Objects;

/** A reference to a cert-manager issuer. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record IssuerRef(
    @JsonPropertyDescription("Name of the issuer.") @Required @Size(min = 1, max = 253) String name,
    @JsonPropertyDescription(
            "Kind of the issuer: Issuer (in the same namespace), ClusterIssuer, or the"
                + " kind of an external issuer. Default: Issuer.")
        @Default("Issuer")
        @Size(min = 1, max = 63)
        String kind,
    @JsonPropertyDescription("API group of the issuer's kind. Default: cert-manager.io.")
        @Default("cert-manager.io")
        @Size(min = 1, max = 253)
        String group) {
  public IssuerRef {
    kind = Objects.requireNonNullElse(kind, "Issuer");
    group = Objects.requireNonNullElse(group, "cert-manager.io");
  }
}
