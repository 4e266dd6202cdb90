package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.LabelSelector;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The namespaces that may use a SerfCluster. Modelled on {@code allowedRoutes} of Gateway API. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "(self.from == 'Selector') == has(self.selector)",
    message = "this field takes a selector if from is Selector, and no selector otherwise")
public record AllowedNamespaces(
    @JsonPropertyDescription(
            "Same allows only the namespace of the SerfCluster, All allows every namespace, and Selector also allows the namespaces that match the selector. Default: Same.")
        @Default("Same")
        From from,
    @JsonPropertyDescription(
            "Selects namespaces by their labels. The label kubernetes.io/metadata.name has the name of a namespace.")
        @Nullable LabelSelector selector) {
  public static final AllowedNamespaces SAME = new AllowedNamespaces(From.SAME, null);

  public AllowedNamespaces {
    from = Objects.requireNonNullElse(from, From.SAME);
  }

  /** Which other namespaces are allowed. */
  public enum From {
    @JsonProperty("Same")
    SAME,
    @JsonProperty("All")
    ALL,
    @JsonProperty("Selector")
    SELECTOR
  }
}
