package io.kserf.api.v1alpha1.handler;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.kserf.api.v1alpha1.common.CelRules;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.kserf.api.v1alpha1.messages.KeyRef;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The files to watch, and how a pod is told to reload them. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "has(self.configMaps) || has(self.secrets)",
    message = "reload needs configMaps, secrets or both")
@ValidationRule(
    value = "has(self.http) != has(self.signal)",
    message = "reload needs either http or signal")
public record Reload(
    @JsonPropertyDescription(
            "The names of ConfigMaps in this namespace that the pods mount as volumes, or in projected volumes.")
        @Size(min = 1, max = 4)
        @ValidationRule(
            value = Reload.ARE_NAMES,
            message = "each element of configMaps is the name of a ConfigMap, without a namespace")
        List<@Size(max = 253) String> configMaps,
    @JsonPropertyDescription(
            "The names of Secrets in this namespace that the pods mount. The operator does not watch Secrets, so a change takes effect when the first kubelet has written it, usually within 90 s.")
        @Size(min = 1, max = 4)
        @ValidationRule(
            value = Reload.ARE_NAMES,
            message = "each element of secrets is the name of a Secret, without a namespace")
        List<@Size(max = 253) String> secrets,
    @JsonPropertyDescription("Reloads a pod with an HTTP request.") @Nullable Request http,
    @JsonPropertyDescription(
            "Reloads a pod with a signal. The SerfCluster needs spec.reloader.signals.")
        @Nullable Signal signal,
    @JsonPropertyDescription(
            "How long the first pod must keep running and stay ready after its reload, before the other pods are told. Raise it if an invalid file takes longer to show. Default: 500ms.")
        @Default("500ms")
        @Size(max = 16)
        @ValidationRule(
            value = CelRules.IS_DURATION + " && duration(self) <= duration('1h')",
            message = "minReadyTime takes a duration such as 500ms or 30s, at most 1h")
        String minReadyTime) {
  static final String ARE_NAMES =
      "self.all(name, name.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'))";

  public Reload {
    configMaps = ImmutableCopies.of(configMaps);
    secrets = ImmutableCopies.of(secrets);
    minReadyTime = Objects.requireNonNullElse(minReadyTime, "500ms");
  }

  /** An HTTP request to a pod. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Request(
      @JsonPropertyDescription("The port of the pods: the name of a container port, or a number.")
          @Required
          @ValidationRule(value = SerfHandlerSpec.IS_PORT, message = SerfHandlerSpec.PORT_MESSAGE)
          IntOrString port,
      @JsonPropertyDescription(
              "The path of the request, with an optional query string. Default: /.")
          @Default("/")
          @Size(max = 256)
          @ValidationRule(value = SerfHandlerSpec.IS_PATH, message = SerfHandlerSpec.PATH_MESSAGE)
          String path,
      @JsonPropertyDescription("The method of the request. Default: POST.") @Default("POST")
          Method method,
      @JsonPropertyDescription(
              "CloudEvent sends an event of the type io.kserf.reload, and Empty sends nothing. A GET request never has a body. Default: CloudEvent.")
          @Default("CloudEvent")
          Body body,
      @JsonPropertyDescription("A header whose value comes from a Secret, such as Authorization.")
          @Nullable Header header,
      @JsonPropertyDescription("If set, the request uses HTTPS.") @Nullable Tls tls,
      @JsonPropertyDescription("How long a pod may take to answer, at most 1m. Default: 10s.")
          @Default("10s")
          @Size(max = 16)
          @ValidationRule(
              value =
                  CelRules.IS_DURATION
                      + " && duration(self) >= duration('1ms') && duration(self) <= duration('1m')",
              message =
                  "reload.http.timeout takes a duration such as 10s, more than 0s, at most 1m")
          String timeout) {
    public Request {
      path = Objects.requireNonNullElse(path, "/");
      method = Objects.requireNonNullElse(method, Method.POST);
      body = Objects.requireNonNullElse(body, Body.CLOUD_EVENT);
      timeout = Objects.requireNonNullElse(timeout, "10s");
    }
  }

  /** The method of a request. */
  public enum Method {
    POST,
    PUT,
    PATCH,
    GET
  }

  /** The body of a request. */
  public enum Body {
    @JsonProperty("CloudEvent")
    CLOUD_EVENT,
    @JsonProperty("Empty")
    EMPTY
  }

  /** A header of a request. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Header(
      @JsonPropertyDescription("The name of the header.")
          @Required
          @Size(max = 64)
          @Pattern("^[A-Za-z0-9_-]+$")
          String name,
      @JsonPropertyDescription(
              "The key of a Secret in this namespace that holds the whole value, such as Bearer TOKEN.")
          @Required
          KeyRef secretKeyRef) {}

  /** How a pod's certificate is verified. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Tls(
      @JsonPropertyDescription(
              "The name that the certificate must have. Default: the pod's IP address.")
          @Size(max = 253)
          @Pattern("^[A-Za-z0-9.-]+$")
          @Nullable String serverName,
      @JsonPropertyDescription(
              "The key of a Secret in this namespace that holds the trusted authorities as PEM. Default: the public authorities.")
          @Nullable KeyRef caSecretKeyRef,
      @JsonPropertyDescription(
              "If true, any certificate is accepted, even an expired one that the reload is meant to replace. The request does not leave the node. Default: false.")
          @Default("false")
          boolean insecureSkipVerify) {}

  /** A signal to one process of a pod. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @JsonIgnoreProperties(ignoreUnknown = true)
  @ValidationRule(
      value = "has(self.container) || has(self.program)",
      message = "signal needs container, program or both")
  public record Signal(
      @JsonPropertyDescription(
              "The signal. There is no default, because the signal that reloads one server stops another.")
          @Required
          SignalName name,
      @JsonPropertyDescription(
              "The container of the process. Default: the containers that mount the files.")
          @Size(min = 1, max = 63)
          @Nullable String container,
      @JsonPropertyDescription(
              "The name of the process, as ps -o comm shows it. The oldest such process gets the signal. Default: the container's first process.")
          @Size(min = 1, max = 63)
          @Nullable String program) {}

  /** The signals that servers use for a reload. */
  public enum SignalName {
    SIGHUP,
    SIGUSR1,
    SIGUSR2
  }
}
