package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirementBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorTermBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.kserf.api.v1alpha1.healing.HealingJob;
import io.kserf.healing.actions.steps.HookRequest;
import io.kserf.operator.common.resources.ResourceNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the Job of a step. Pure. */
public final class JobFactory {
  /** Has the same value for all Jobs of one step or fence. */
  static final String STEP_LABEL = "healing.kserf.io/step";

  private static final Duration KEPT_FOR = Duration.ofDays(1);

  private JobFactory() {}

  public static Job of(HealingJob job, HookRequest request) {
    var template = job.template();

    return new JobBuilder()
        .withNewMetadata()
        .withName("heal-" + request.key())
        .withNamespace(request.namespace())
        .withLabels(
            Map.of(
                ResourceNames.MANAGED_BY_LABEL, ResourceNames.MANAGER, STEP_LABEL, request.owner()))
        .withAnnotations(Map.of("kserf.io/node", request.node()))
        .endMetadata()
        .withNewSpec()
        .withActiveDeadlineSeconds(request.timeout().toSeconds())
        .withTtlSecondsAfterFinished((int) KEPT_FOR.toSeconds())
        .withNewTemplateLike(template)
        .withSpec(spec(template.getSpec(), request))
        .endTemplate()
        .endSpec()
        .build();
  }

  /**
   * @param pod null if the template cannot be parsed. The template is then sent unchanged, and the
   *     API server reports the error
   */
  private static @Nullable PodSpec spec(@Nullable PodSpec pod, HookRequest request) {
    return pod == null ? null : avoidingNode(request.node(), withVariables(pod, request));
  }

  /**
   * Puts the variables first in each container's environment, so that the container's own variables
   * can refer to them.
   */
  private static PodSpec withVariables(PodSpec pod, HookRequest request) {
    var variables =
        request.variables().entrySet().stream()
            .map(
                variable ->
                    new EnvVarBuilder().withName(variable.getKey()).withValue(variable.getValue()))
            .map(EnvVarBuilder::build)
            .toList();
    var changed = new PodSpecBuilder(pod).build();
    changed.getContainers().forEach(container -> addVariables(container, variables));
    changed.getInitContainers().forEach(container -> addVariables(container, variables));
    return changed;
  }

  private static void addVariables(Container container, List<EnvVar> variables) {
    var names = variables.stream().map(EnvVar::getName).toList();
    var all = new ArrayList<>(variables);
    container.getEnv().stream().filter(own -> !names.contains(own.getName())).forEach(all::add);
    container.setEnv(all);
  }

  /** Excludes the failed node: just after the failure, Kubernetes may still schedule pods to it. */
  private static PodSpec avoidingNode(String node, PodSpec pod) {
    var notOnNode =
        new NodeSelectorRequirementBuilder()
            .withKey("metadata.name")
            .withOperator("NotIn")
            .withValues(node)
            .build();
    var selector =
        new PodSpecBuilder(pod)
            .editOrNewAffinity()
            .editOrNewNodeAffinity()
            .editOrNewRequiredDuringSchedulingIgnoredDuringExecution();
    var terms = selector.buildNodeSelectorTerms();
    return selector
        .withNodeSelectorTerms(
            terms.isEmpty()
                ? List.of(new NodeSelectorTermBuilder().withMatchFields(notOnNode).build())
                : terms.stream()
                    .map(term -> new NodeSelectorTermBuilder(term).addToMatchFields(notOnNode))
                    .map(NodeSelectorTermBuilder::build)
                    .toList())
        .endRequiredDuringSchedulingIgnoredDuringExecution()
        .endNodeAffinity()
        .endAffinity()
        .build();
  }
}
