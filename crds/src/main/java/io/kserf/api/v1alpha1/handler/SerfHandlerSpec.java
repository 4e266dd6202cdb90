package io.kserf.api.v1alpha1.handler;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.kserf.api.v1alpha1.common.CelRules;
import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.common.EventFilter;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.kserf.api.v1alpha1.common.LabelSelector;
import io.kserf.api.v1alpha1.common.SecretRef;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The events to deliver, and the pods that receive them. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "has(self.events) || has(self.configMaps)",
    message = "a SerfHandler needs events, configMaps or both")
@RecordBuilder
public record SerfHandlerSpec(
    @JsonPropertyDescription("The cluster whose events are delivered.") @Required
        ClusterRef clusterRef,
    @JsonPropertyDescription("The events and queries to deliver.")
        @Size(min = 1, max = 16)
        // A request to an agent repeats the names for each pod, and its size is limited.
        @ValidationRule(
            value = "self.map(event, has(event.name) ? bytes(event.name).size() : 0).sum() <= 1024",
            message =
                "the names in events may have 1024 bytes together: omit the name to receive all events of a type")
        List<EventFilter> events,
    @JsonPropertyDescription(
            "The names of ConfigMaps in this namespace that the pods mount as volumes. When one changes, the operator makes the kubelets refresh the volumes, and then calls the pods. Kubernetes does not report when a file has arrived, so the call is repeated at growing intervals.")
        @Size(min = 1, max = 4)
        @ValidationRule(
            value = "self.all(name, name.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'))",
            message = "each element of configMaps is the name of a ConfigMap, without a namespace")
        List<@Size(max = 253) String> configMaps,
    @JsonPropertyDescription(
            "Selects the pods in this namespace that receive the events while they are ready. An empty selector selects all pods.")
        @Required
        @ValidationRule(
            value =
                "!has(self.matchExpressions) || self.matchExpressions.map(term, has(term.values) ? size(term.values) : 0).sum() <= 64",
            message =
                "the expressions of podSelector may have 64 values together: give the pods a common label")
        LabelSelector podSelector,
    @JsonPropertyDescription("The request that each pod receives.") @Required Http http) {

  public SerfHandlerSpec {
    events = ImmutableCopies.of(events);
    configMaps = ImmutableCopies.of(configMaps);
  }

  /** An HTTP POST to a pod. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Http(
      @JsonPropertyDescription("The port of the pods: the name of a container port, or a number.")
          @Required
          @ValidationRule(
              value =
                  "type(self) == int ? self >= 1 && self <= 65535 : size(self) <= 15 && self.matches('[a-z]')",
              message =
                  "http.port takes a number from 1 to 65535, or the name of a container port: write a number without quotes")
          IntOrString port,
      @JsonPropertyDescription(
              "The path of the request, with an optional query string. Default: /.")
          @Default("/")
          @Size(max = 256)
          @ValidationRule(
              value = "self.matches('^/([-A-Za-z0-9._~!$&()*+,;=:@/?]|%[0-9A-Fa-f]{2})*$')",
              message =
                  "http.path starts with a slash, such as /-/reload, and characters that are not allowed in a URL must be percent-encoded")
          String path,
      @JsonPropertyDescription(
              "How long a pod may take for one event, including retries, at most 5m. Later events for the same pod wait in the meantime. Default: 10s.")
          @Default("10s")
          @Size(max = 16)
          @ValidationRule(
              value =
                  CelRules.IS_DURATION
                      + " && duration(self) > duration('0s') && duration(self) <= duration('5m')",
              message = "http.timeout takes a duration such as 10s or 2m, more than 0s, at most 5m")
          String timeout,
      @JsonPropertyDescription(
              "A Secret in this namespace whose key hmac, of 32 to 512 bytes, signs every request as the Standard Webhooks specification defines. Requests are not signed if it is not set.")
          @Nullable SecretRef signingSecretRef) {

    public Http {
      path = Objects.requireNonNullElse(path, "/");
      timeout = Objects.requireNonNullElse(timeout, "10s");
    }
  }
}
