package io.kserf.api.v1alpha1.common;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;

/** Kubernetes' label selector. All requirements must hold; an empty selector matches everything. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record LabelSelector(
    @JsonPropertyDescription("Labels that an object must have, with these values.")
        @Size(max = 32)
        @ValidationRule(
            value =
                "self.all(key, key.matches('"
                    + LabelSelector.KEY
                    + "') && self[key].matches('"
                    + LabelSelector.VALUE
                    + "'))",
            message = "this label is not valid: " + LabelSelector.ADVICE)
        Map<String, @Size(max = 63) String> matchLabels,
    @JsonPropertyDescription("Further requirements on an object's labels; all must hold.")
        @Size(max = 16)
        List<LabelExpression> matchExpressions) {

  /** A CEL regular expression for the key of a label or taint. */
  static final String KEY =
      "^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$";

  /** A CEL regular expression for the value of a label or taint. */
  static final String VALUE = "^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$";

  static final String ADVICE =
      "keys are like topology.kubernetes.io/zone, and values have letters, digits, '-', '_' and '.'";

  /** Every node that runs Linux. */
  public static final LabelSelector LINUX =
      new LabelSelector(Map.of("kubernetes.io/os", "linux"), List.of());

  public LabelSelector {
    matchLabels = ImmutableCopies.of(matchLabels);
    matchExpressions = ImmutableCopies.of(matchExpressions);
  }

  /** Whether an object with these labels is selected. */
  public boolean matches(Map<String, String> labels) {
    return labels.entrySet().containsAll(matchLabels.entrySet())
        && matchExpressions.stream().allMatch(expression -> holds(expression, labels));
  }

  private static boolean holds(LabelExpression expression, Map<String, String> labels) {
    var value = labels.get(expression.key());
    return switch (expression.operator()) {
      case IN -> value != null && expression.values().contains(value);
      case NOT_IN -> value == null || !expression.values().contains(value);
      case EXISTS -> value != null;
      case DOES_NOT_EXIST -> value == null;
    };
  }
}
