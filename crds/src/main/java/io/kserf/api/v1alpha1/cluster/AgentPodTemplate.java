package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Additions to the pods of the agents. The admission policy kserf-pod-templates allows them only to
 * users who could create such a pod themselves.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record AgentPodTemplate(
    @JsonPropertyDescription("Labels of the pods. The operator's own labels take precedence.")
        @Size(max = 32)
        Map<String, @Size(max = 63) String> labels,
    @JsonPropertyDescription(
            "Annotations of the pods. The operator's own annotations take precedence.")
        @Size(max = 32)
        Map<String, @Size(max = 4096) String> annotations,
    @JsonPropertyDescription("Environment variables of the agent, which its handlers inherit.")
        @Size(max = 32)
        List<Variable> env,
    @JsonPropertyDescription(
            "ConfigMaps and Secrets that are mounted in the agent's container. Their files are read-only and executable.")
        @Size(max = 16)
        List<Volume> volumes) {
  public AgentPodTemplate {
    labels = ImmutableCopies.of(labels);
    annotations = ImmutableCopies.of(annotations);
    env = ImmutableCopies.of(env);
    volumes = ImmutableCopies.of(volumes);
  }

  /** An environment variable. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Variable(
      @JsonPropertyDescription("The name of the variable.")
          @Required
          @Size(min = 1, max = 128)
          @ValidationRule(
              value = "!(self in ['KSERF_NODE_NAME', 'KSERF_HOST_IP'])",
              message = "the operator sets KSERF_NODE_NAME and KSERF_HOST_IP itself")
          String name,
      @JsonPropertyDescription("The value of the variable. Pass a secret in a volume instead.")
          @Required
          @Size(max = 4096)
          String value) {}

  /** A ConfigMap or Secret in the namespace of the SerfCluster. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  @ValidationRule(
      value = "has(self.configMapName) != has(self.secretName)",
      message = "a volume has exactly one of configMapName and secretName")
  public record Volume(
      @JsonPropertyDescription("The directory that gets a file for each key.")
          @Required
          @Size(max = 256)
          @ValidationRule(
              value =
                  "self.matches('^(/[-_A-Za-z0-9][-_.A-Za-z0-9]*)+$') && !self.matches('^/(tmp|(etc|opt)(/kserf(/.*)?)?)$')",
              message =
                  "mountPath takes an absolute path that hides none of /etc/kserf, /opt/kserf and /tmp, such as /opt/handlers")
          String mountPath,
      @JsonPropertyDescription("The name of a ConfigMap.") @Size(min = 1, max = 253)
          @Nullable String configMapName,
      @JsonPropertyDescription("The name of a Secret.") @Size(min = 1, max = 253)
          @Nullable String secretName) {}
}
