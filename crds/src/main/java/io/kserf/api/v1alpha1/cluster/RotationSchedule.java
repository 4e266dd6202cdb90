package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.CelRules;

/** How often the operator rotates a key that it generated. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RotationSchedule(
    @JsonPropertyDescription(
            "Time from the start of one rotation to the start of the next, such as 720h."
                + " At least 1h.")
        @Required
        @Size(max = 18)
        @ValidationRule(
            value = CelRules.IS_DURATION + " && duration(self) >= duration('1h')",
            message =
                "rotation.interval takes a duration of at least 1h, such as 24h or 720h: a rotation"
                    + " takes minutes and involves every member")
        String interval) {}
