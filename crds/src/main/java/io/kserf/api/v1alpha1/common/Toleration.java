package io.kserf.api.v1alpha1.common;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** A taint that the agents tolerate. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "has(self.key) || (has(self.operator) && self.operator == 'Exists')",
    message = "a toleration without a key tolerates every taint and must say operator: Exists")
@ValidationRule(
    value = "!has(self.value) || !has(self.operator) || self.operator == 'Equal'",
    message = "operator Exists takes no value: leave value out, or use operator: Equal")
@ValidationRule(
    value = "!has(self.tolerationSeconds) || (has(self.effect) && self.effect == 'NoExecute')",
    message =
        "tolerationSeconds requires effect: NoExecute: set that effect, or remove tolerationSeconds")
@ValidationRule(
    value =
        "(!has(self.key) || self.key == '' || self.key.matches('"
            + LabelSelector.KEY
            + "')) && (!has(self.value) || self.value.matches('"
            + LabelSelector.VALUE
            + "'))",
    message = "nodes have no such taint: " + LabelSelector.ADVICE)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Toleration(
    @JsonPropertyDescription(
            "The taint's key. An empty key with operator Exists matches every taint.")
        @Size(max = 317)
        @Nullable String key,
    @JsonPropertyDescription("Equal compares the value, Exists does not. Defaults to Equal.")
        @Nullable Operator operator,
    @JsonPropertyDescription("The taint's value, for operator Equal.") @Size(max = 63)
        @Nullable String value,
    @JsonPropertyDescription("The taint's effect. If not set, all effects match.")
        @Nullable Effect effect,
    @JsonPropertyDescription(
            "How many seconds an agent stays on a node that gets a matching NoExecute taint. If"
                + " not set, the agent stays indefinitely.")
        @Min(0)
        @Nullable Long tolerationSeconds) {

  /** Tolerates every taint, because an agent must outlive the failure that it reports. */
  public static final Toleration EVERYTHING =
      new Toleration(null, Operator.EXISTS, null, null, null);

  /** How a toleration matches a taint. */
  public enum Operator {
    @JsonProperty("Equal")
    EQUAL,
    @JsonProperty("Exists")
    EXISTS
  }

  /** What a taint does to pods that do not tolerate it. */
  public enum Effect {
    @JsonProperty("NoSchedule")
    NO_SCHEDULE("NoSchedule"),
    @JsonProperty("PreferNoSchedule")
    PREFER_NO_SCHEDULE("PreferNoSchedule"),
    @JsonProperty("NoExecute")
    NO_EXECUTE("NoExecute");

    private final String text;

    Effect(String text) {
      this.text = text;
    }

    /** The name of the effect in the Kubernetes API. */
    public String text() {
      return text;
    }
  }
}
