package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.kserf.api.v1alpha1.common.CelRules;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Objects;

/** How agents are replaced, one zone at a time, when their image or settings change. */
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record AgentUpdate(
    @JsonPropertyDescription(
            "How many agents the operator may replace at the same time: a number, or a"
                + " percentage of all agents, rounded up. These agents are always in the same zone"
                + " (node label topology.kubernetes.io/zone). Default: 10%.")
        @Default("10%")
        @ValidationRule(
            value =
                "type(self) == string ? self.matches('^([1-9][0-9]?|100)%$') : self >= 1 && self <= 5000",
            message = "update.maxUnavailable takes a number from 1, or a percentage such as 10%")
        IntOrString maxUnavailable,
    @JsonPropertyDescription(
            "How long a replaced agent may take to become ready and alive in the cluster. After"
                + " that, the Degraded condition names its node. The update continues when the agent"
                + " is back or the settings change. Default: 5m.")
        @Default("5m")
        @Size(max = 18)
        @ValidationRule(
            value = CelRules.IS_DURATION + " && duration(self) >= duration('1s')",
            message = "update.timeout takes a duration of at least 1s, such as 90s or 5m")
        String timeout) {

  public static final AgentUpdate DEFAULT = new AgentUpdate(new IntOrString("10%"), "5m");

  public AgentUpdate {
    maxUnavailable = Objects.requireNonNullElse(maxUnavailable, new IntOrString("10%"));
    timeout = Objects.requireNonNullElse(timeout, "5m");
  }
}
