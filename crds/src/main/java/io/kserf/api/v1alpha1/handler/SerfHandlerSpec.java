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

/** The pods that receive events or are reloaded. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "has(self.events) || has(self.reload)",
    message = "a SerfHandler needs events, reload or both")
@ValidationRule(
    value = "has(self.events) == has(self.http)",
    message = "events and http need each other; the request for a reload is in reload.http")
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
            "Tells each pod once to reload when the kubelet has changed its files. The SerfCluster needs spec.reloader.enabled.")
        @Nullable Reload reload,
    @JsonPropertyDescription(
            "Selects the pods in this namespace that are reloaded, and that receive the events while they are ready. An empty selector selects all pods.")
        @Required
        @ValidationRule(
            value =
                "!has(self.matchExpressions) || self.matchExpressions.map(term, has(term.values) ? size(term.values) : 0).sum() <= 64",
            message =
                "the expressions of podSelector may have 64 values together: give the pods a common label")
        LabelSelector podSelector,
    @JsonPropertyDescription("The request with which each pod receives the events.")
        @Nullable Http http) {
  static final String IS_PORT =
      "type(self) == int ? self >= 1 && self <= 65535 : size(self) <= 15 && self.matches('[a-z]')";
  static final String PORT_MESSAGE =
      "http.port takes a number from 1 to 65535, or the name of a container port: write a number without quotes";
  static final String IS_PATH =
      "self.matches('^/([-A-Za-z0-9._~!$&()*+,;=:@/?]|%[0-9A-Fa-f]{2})*$')";
  static final String PATH_MESSAGE =
      "http.path starts with a slash, such as /-/reload, and characters that are not allowed in a URL must be percent-encoded";

  public SerfHandlerSpec {
    events = ImmutableCopies.of(events);
  }

  /** An HTTP POST to a pod. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Http(
      @JsonPropertyDescription("The port of the pods: the name of a container port, or a number.")
          @Required
          @ValidationRule(value = IS_PORT, message = PORT_MESSAGE)
          IntOrString port,
      @JsonPropertyDescription(
              "The path of the request, with an optional query string. Default: /.")
          @Default("/")
          @Size(max = 256)
          @ValidationRule(value = IS_PATH, message = PATH_MESSAGE)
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
