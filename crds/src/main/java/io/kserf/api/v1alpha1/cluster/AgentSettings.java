package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.EventFilter;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.kserf.api.v1alpha1.common.SecretRef;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** How the agents run. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record AgentSettings(
    @JsonPropertyDescription(
            "Container image of the agent. Defaults to the image of the operator's release.")
        @Size(min = 1, max = 512)
        @ValidationRule(
            value = "!self.matches('[[:space:]]')",
            message =
                "agent.image must not contain spaces: an example of an image is registry.example.com/kserf-agent:1.0")
        @Nullable String image,
    @JsonPropertyDescription("Secrets for pulling the agent image.") @Size(max = 8)
        List<SecretRef> imagePullSecrets,
    @JsonPropertyDescription(
            "Compute resources of the agent's container. Default: requests of 50m CPU and"
                + " 128Mi memory, and a limit of 256Mi memory.")
        @Default(
            """
            {"requests": {"cpu": "50m", "memory": "128Mi"}, "limits": {"memory": "256Mi"}}""")
        Resources resources,
    @JsonPropertyDescription(
            "Priority class of the agent's pods. Use a high priority: if an agent is evicted or"
                + " cannot be scheduled, its node looks failed. Default: system-node-critical.")
        @Default("system-node-critical")
        @Size(max = 253)
        String priorityClassName,
    @JsonPropertyDescription("The log level of the agents. Default: Info.") @Default("Info")
        LogLevel logLevel,
    @JsonPropertyDescription(
            "Programs that every agent runs in its container on events and queries. The stock image has no shell or other programs: mount them with podTemplate.volumes.")
        @Size(max = 32)
        List<Handler> handlers,
    @JsonPropertyDescription("How agents are replaced when their image or settings change.")
        @Default("{}")
        AgentUpdate update,
    @JsonPropertyDescription(
            "The issuer of the operator's and the agents' certificates. If not set, the"
                + " operator issues them itself, with a certificate authority that is specific to"
                + " this SerfCluster.")
        @Nullable AgentTls tls,
    @JsonPropertyDescription(
            "Additions to the pods of the agents. A change restarts the agents. While it is set, only users who may create pods in this namespace can change the spec.")
        @Nullable AgentPodTemplate podTemplate) {

  public static final AgentSettings DEFAULT =
      new AgentSettings(
          null,
          List.of(),
          Resources.DEFAULT,
          "system-node-critical",
          LogLevel.INFO,
          List.of(),
          AgentUpdate.DEFAULT,
          null,
          null);

  public AgentSettings {
    imagePullSecrets = ImmutableCopies.of(imagePullSecrets);
    resources = Objects.requireNonNullElse(resources, Resources.DEFAULT);
    priorityClassName = Objects.requireNonNullElse(priorityClassName, "system-node-critical");
    logLevel = Objects.requireNonNullElse(logLevel, LogLevel.INFO);
    handlers = ImmutableCopies.of(handlers);
    update = Objects.requireNonNullElse(update, AgentUpdate.DEFAULT);
  }

  /** A program that handles events, with Serf's environment variables and standard input. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Handler(
      @JsonPropertyDescription("The events and queries for which the program runs.")
          @Required
          @Size(min = 1, max = 16)
          List<EventFilter> events,
      @JsonPropertyDescription(
              "The program and its arguments. It gets the payload on standard input, and its output answers a query.")
          @Required
          @Size(min = 1, max = 32)
          List<@Size(min = 1, max = 1024) String> command) {
    public Handler {
      events = ImmutableCopies.of(events);
      command = ImmutableCopies.of(command);
    }
  }
}
