package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.CelRules;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;

/** The evidence that a node is down. All of it must agree: one sign of life outweighs the rest. */
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "self.probePort != 0 || !has(self.addressTags) || size(self.addressTags) == 0",
    message =
        "evidence.addressTags needs a probePort other than 0: otherwise no node could ever be healed")
@RecordBuilder
public record HealingEvidence(
    @JsonPropertyDescription(
            "How many other agents must report that the member has failed, at least one"
                + " of them from another zone if there is one. The operator asks up to five"
                + " agents, and none may disagree. Default: 2.")
        @Default("2")
        @Min(1)
        @Max(4)
        Integer minObservers,
    @JsonPropertyDescription(
            "A TCP port of the node, by default the kubelet's. Other agents must get no answer from it, not even a"
                + " refused connection. If it is 0, or has never answered before, the node's Lease"
                + " must be overdue instead. Default: 10250.")
        @Default("10250")
        @Min(0)
        @Max(65535)
        Integer probePort,
    @JsonPropertyDescription(
            "Member tags whose values are additional IP addresses of the node, such as on a"
                + " storage network. The node is down only if probePort has answered at these addresses"
                + " before, and is now silent at all of them. An overdue Lease is not enough.")
        @Size(max = 4)
        List<@Size(min = 1, max = 317) String> addressTags,
    @JsonPropertyDescription(
            "How long a node may be silent after its agent has left the cluster, as it does when the machine shuts down. The same time applies to nodes without an agent. Default: 5m.")
        @Default("5m")
        @Size(max = 18)
        @ValidationRule(
            value = CelRules.IS_DURATION + " && duration(self) <= duration('24h')",
            message = "evidence.rebootTimeout takes a duration such as 5m or 20m, at most 24h")
        String rebootTimeout) {
  private static final int KUBELET_PORT = 10250;

  public static final HealingEvidence DEFAULT =
      new HealingEvidence(2, KUBELET_PORT, List.of(), "5m");

  public HealingEvidence {
    minObservers = Objects.requireNonNullElse(minObservers, 2);

    probePort = Objects.requireNonNullElse(probePort, KUBELET_PORT);
    addressTags = addressTags == null ? List.of() : List.copyOf(addressTags);
    rebootTimeout = Objects.requireNonNullElse(rebootTimeout, "5m");
  }
}
