package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.CelRules;
import java.util.Objects;

/** How the cluster is notified before a node is cordoned. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record HealingAnnouncement(
    @JsonPropertyDescription(
            "How long the operator waits between the user event drain and the step"
                + " cordon, so that handlers can react. Default: 1s.")
        @Default("1s")
        @Size(max = 18)
        @ValidationRule(
            value = CelRules.IS_DURATION + " && duration(self) <= duration('10m')",
            message = "announce.delay takes a duration such as 1s or 30s, at most 10m")
        String delay) {

  public static final HealingAnnouncement DEFAULT = new HealingAnnouncement("1s");

  public HealingAnnouncement {
    delay = Objects.requireNonNullElse(delay, "1s");
  }
}
