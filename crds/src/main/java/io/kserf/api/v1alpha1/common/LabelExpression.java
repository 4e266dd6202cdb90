package io.kserf.api.v1alpha1.common;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** One requirement on an object's labels. */
@ValidationRule(
    value =
        "self.operator in ['In', 'NotIn'] ? has(self.values) && size(self.values) > 0"
            + " : !has(self.values) || size(self.values) == 0",
    message = "operators In and NotIn need values, Exists and DoesNotExist take none")
@ValidationRule(
    value =
        "self.key.matches('"
            + LabelSelector.KEY
            + "') && (!has(self.values) || self.values.all(value, value.matches('"
            + LabelSelector.VALUE
            + "')))",
    message = "this label is not valid: " + LabelSelector.ADVICE)
@JsonIgnoreProperties(ignoreUnknown = true)
public record LabelExpression(
    @JsonPropertyDescription("The label's key.") @Required @Size(min = 1, max = 317) String key,
    @JsonPropertyDescription("The operator, as in Kubernetes label selectors.") @Required
        Operator operator,
    @JsonPropertyDescription("Values for In and NotIn.") @Size(max = 64)
        List<@Size(max = 63) String> values) {

  public LabelExpression {
    values = ImmutableCopies.of(values);
  }

  /** The operators of a Kubernetes label selector. */
  public enum Operator {
    @JsonProperty("In")
    IN,
    @JsonProperty("NotIn")
    NOT_IN,
    @JsonProperty("Exists")
    EXISTS,
    @JsonProperty("DoesNotExist")
    DOES_NOT_EXIST
  }
}
