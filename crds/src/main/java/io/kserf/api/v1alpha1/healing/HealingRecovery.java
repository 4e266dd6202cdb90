package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.CelRules;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Objects;

/** When the steps of a healing are undone. */
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record HealingRecovery(
    @JsonPropertyDescription(
            "How long the node must be back before the steps are undone." + " Default: 1m.")
        @Default("1m")
        @Size(max = 18)
        @ValidationRule(
            value = CelRules.IS_DURATION + " && duration(self) <= duration('24h')",
            message = "recovery.stableFor takes a duration such as 30s or 5m, at most 24h")
        String stableFor) {

  public static final HealingRecovery DEFAULT = new HealingRecovery("1m");

  public HealingRecovery {
    stableFor = Objects.requireNonNullElse(stableFor, "1m");
  }
}
