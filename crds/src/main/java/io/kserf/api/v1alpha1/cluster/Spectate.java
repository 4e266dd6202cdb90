package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.kserf.api.v1alpha1.common.SecretRef;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where the operator finds a cluster that it follows without joining it. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record Spectate(
    @JsonPropertyDescription(
            "The members that the operator contacts first, and from which it discovers the"
                + " others. List several members, or a DNS name that resolves to several, because one"
                + " of them must answer when the operator starts. Each is HOST or HOST:PORT, with"
                + " IPv6 addresses in brackets and port 7946 if not set. Consul's port is 8301,"
                + " Nomad's 4648.")
        @Required
        @Size(min = 1, max = 32)
        @ValidationRule(
            value = "self.all(seed, seed.matches('" + Seeds.ADDRESS + "'))",
            message =
                "spectate.seeds takes HOST or HOST:PORT, such as 10.1.2.3:8301 or"
                    + " consul.example.com:8301, IPv6 in brackets")
        List<@Size(min = 1, max = 259) String> seeds,
    @JsonPropertyDescription(
            "The Secret whose key keyring.json is a JSON list of up to 8 base64 keys of 16, 24"
                + " or 32 bytes, the primary key first. The operator picks up changes. Omit this"
                + " field if gossip is not encrypted.")
        @Nullable SecretRef secretRef,
    @JsonPropertyDescription("The label of the cluster's gossip, if it has one.")
        @Size(min = 1, max = 255)
        @Nullable String label) {

  public Spectate {
    seeds = ImmutableCopies.of(seeds);
  }
}
