package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.kserf.api.v1alpha1.common.CelRules;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Limits on how many nodes are healed, and how often. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record HealingLimits(
    @JsonPropertyDescription(
            "How many of the selected nodes may be unhealthy at once: a number, or a"
                + " percentage of them, rounded up. A node is unhealthy if it is unreachable, may be down,"
                + " or is being healed. A node does not count if only its agent has crashed, or if it is paused, under maintenance or being removed. A node that others have cordoned counts only against other cordoned nodes. Above the limit"
                + " there is a storm: no healing starts or continues. Default: 20%.")
        @Default("20%")
        @ValidationRule(
            value =
                "type(self) == string ? self.matches('^([1-9][0-9]?|100)%$') : self >= 1 && self <= 5000",
            message =
                "limits.maxUnhealthy takes a number from 1, or a percentage such as 20%: with 0 nothing would ever be healed. To record healings without executing them, set mode: Observe")
        IntOrString maxUnhealthy,
    @JsonPropertyDescription(
            "How many nodes of one zone may be unhealthy at once. No limit if not set.")
        @Min(1)
        @Max(5000)
        @Nullable Integer maxUnhealthyPerZone,
    @JsonPropertyDescription("How many healings may start within one minute. Default: 60.")
        @Default("60")
        @Min(1)
        @Max(5000)
        Integer maxStartsPerMinute,
    @JsonPropertyDescription(
            "After a healing that was deleted, or has run a step other than a fence that cannot be undone, all steps that cannot be undone wait for this long on the same node. A job or webhook counts as such a step if it has after. The steps before them do not wait. Default: 5m.")
        @Default("5m")
        @Size(max = 18)
        @ValidationRule(
            value = CelRules.IS_DURATION + " && duration(self) <= duration('24h')",
            message = "limits.cooldown takes a duration such as 30s or 5m, at most 24h")
        String cooldown,
    @JsonPropertyDescription(
            "A fence of this policy turns a machine off only while fewer machines than this are fenced, by all policies together. A machine counts until its node is back, or for 15 minutes after it was turned on. Machines that were off already do not count. Default: 1.")
        @Default("1")
        @Min(1)
        @Max(5000)
        Integer maxFenced) {

  public static final HealingLimits DEFAULT =
      new HealingLimits(new IntOrString("20%"), null, 60, "5m", 1);

  public HealingLimits {
    maxUnhealthy = Objects.requireNonNullElse(maxUnhealthy, new IntOrString("20%"));
    maxStartsPerMinute = Objects.requireNonNullElse(maxStartsPerMinute, 60);
    cooldown = Objects.requireNonNullElse(cooldown, "5m");
    maxFenced = Objects.requireNonNullElse(maxFenced, 1);
  }
}
