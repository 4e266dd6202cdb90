package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A Job that runs once for each healing, in the namespace of the SerfCluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record HealingJob(
    @JsonPropertyDescription(
            "The Job's pod template, as in spec.template of a Job. Its containers get the"
                + " environment variables KSERF_NODE, KSERF_MEMBER and KSERF_ADDRESS, and run on"
                + " another node. The Jobs of a fence do not get KSERF_ADDRESS, because a kubelet can forge it.")
        @Required
        @SchemaFrom(type = Template.class)
        @JsonDeserialize(converter = TemplateReader.class)
        PodTemplateSpec template)
    implements HealingStep.Action, Fence.Method {

  @Override
  public String title() {
    return "job";
  }

  /**
   * Accepts any template that admission allows, because one malformed template would otherwise make
   * all policies unreadable. The API server reports the error when the Job is created.
   */
  static final class TemplateReader extends StdConverter<JsonNode, PodTemplateSpec> {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    @Override
    public PodTemplateSpec convert(JsonNode json) {
      try {
        return MAPPER.convertValue(json, PodTemplateSpec.class);
      } catch (IllegalArgumentException e) {
        var asItIs = new PodTemplateSpec();
        json.properties()
            .forEach(field -> asItIs.setAdditionalProperty(field.getKey(), field.getValue()));
        return asItIs;
      }
    }
  }

  /** The fields that admission checks; the API server checks the others when the Job is created. */
  @PreserveUnknownFields
  record Template(@JsonPropertyDescription("The pod's spec.") @Required Pod spec) {}

  /** Like {@link Template}, this declares only the fields that admission checks. */
  @PreserveUnknownFields
  @ValidationRule(
      value = "has(self.restartPolicy) && self.restartPolicy in ['Never', 'OnFailure']",
      message =
          "a Job's pod needs restartPolicy: set it to Never, or to OnFailure to restart failed containers")
  record Pod(
      @JsonPropertyDescription("Never or OnFailure.") @Size(max = 16)
          @Nullable String restartPolicy,
      @JsonPropertyDescription("The pod's containers.") @Required @Size(min = 1, max = 16)
          List<Container> containers) {}

  /** Like {@link Template}, this declares only the fields that admission checks. */
  @PreserveUnknownFields
  record Container(
      @JsonPropertyDescription("The container's name.") @Required @Size(max = 63) String name,
      @JsonPropertyDescription("The container's image.") @Required @Size(max = 1024)
          String image) {}
}
