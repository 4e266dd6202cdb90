package io.kserf.operator.healing.policy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.resources.TolerationMatcher;
import io.kserf.operator.healing.steps.PreflightCheck;
import io.kserf.operator.kubernetes.BackgroundValue;
import io.kserf.operator.kubernetes.apiserver.RequestTimeout;
import io.kserf.operator.kubernetes.permissions.PermissionCheck;
import io.kserf.operator.kubernetes.watches.SerfClusterLookup;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the prerequisites of one policy: its SerfCluster, the operator's permissions, and the
 * objects that its steps use. The checks run in the background, so that a slow API server does not
 * delay a diagnosis.
 */
final class PolicyChecks {
  private final KubernetesClient client;

  private final BackgroundValue<Optional<Problem>> cluster;
  private final BackgroundValue<List<String>> missingPermissions;
  private final BackgroundValue<List<String>> missingForEndpoints;
  private final BackgroundValue<List<String>> stepProblems;

  PolicyChecks(KubernetesClient client, Clock clock, BackgroundValue.Listener listener) {
    this.client = client;

    cluster = new BackgroundValue<>(clock, listener);
    missingPermissions = new BackgroundValue<>(clock, listener);
    missingForEndpoints = new BackgroundValue<>(clock, listener);
    stepProblems = new BackgroundValue<>(clock, listener);
  }

  /**
   * Returns why the policy cannot be applied, or empty if it can. If a step is refused before the
   * permissions have been checked, the step reports that itself.
   */
  Optional<Problem> problem(SerfHealingPolicy policy) {
    var spec = policy.getSpec();
    var missing =
        missingPermissions
            .get(
                spec,
                () -> new PermissionCheck(client).missingForHealing(spec),
                result -> Duration.ofSeconds(result.isEmpty() ? 30 : 2))
            .orElse(List.of());
    return cluster
        .get(
            spec,
            () -> clusterProblem(spec),
            result -> Duration.ofSeconds(result.isEmpty() ? 10 : 2))
        .orElse(
            Optional.of(Problem.temporary("Checking", "the operator is reading the SerfCluster")))
        .or(
            () ->
                missing.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                        Problem.permanent(
                            "Forbidden",
                            "the operator may not %s: its installation does not include the permissions for healing"
                                .formatted(String.join(", ", missing)))));
  }

  /** The optional permissions for endpoints that the policy would use, and the operator lacks. */
  List<String> missingForEndpoints(SerfHealingPolicy policy) {
    var spec = policy.getSpec();
    if (spec.mode() != SerfHealingPolicySpec.Mode.ENFORCE
        || !spec.traffic().markPodsNotReady().enabled()) {
      return List.of();
    }
    return missingForEndpoints
        .get(
            spec.mode(),
            new PermissionCheck(client)::missingForEndpoints,
            _ -> Duration.ofSeconds(30))
        .orElse(List.of());
  }

  /** One line for each step that would fail; empty until that is known. */
  Optional<List<String>> stepProblems(SerfHealingPolicy policy) {
    return stepProblems.get(
        policy.getSpec().allSteps(),
        () ->
            PreflightCheck.problems(
                policy, RequestTimeout.withTimeout(client, RequestTimeout.LONGEST)),
        _ -> Duration.ofMinutes(1));
  }

  private Optional<Problem> clusterProblem(SerfHealingPolicySpec spec) {
    var ref = spec.clusterRef();
    var found = SerfClusterLookup.find(ref.namespace(), ref.name(), client);
    return found.isEmpty()
        ? Optional.of(SerfClusterLookup.notFound(ref.namespace(), ref.name()))
        : SerfClusterLookup.withoutAgents(
                found.get(), "observe nodes: set spec.clusterRef to another SerfCluster")
            .or(() -> missingToleration(spec, found.get()))
            .or(() -> missingTag(spec, found.get()));
  }

  /** An agent that is evicted by the healing could never report that its node is back. */
  private static Optional<Problem> missingToleration(
      SerfHealingPolicySpec spec, SerfCluster cluster) {
    var tolerations = cluster.getSpec().tolerations();
    return spec.allSteps().stream()
        .flatMap(
            step ->
                Stream.ofNullable(step.fence() != null ? NodeMarks.OUT_OF_SERVICE : step.taint()))
        .filter(
            taint ->
                !TolerationMatcher.tolerates(
                    tolerations, taint.key(), taint.value(), taint.effect().text()))
        .findFirst()
        .map(
            taint ->
                Problem.permanent(
                    "AgentsLackToleration",
                    "the agents of SerfCluster %s do not tolerate taint %s:%s, so a node that is back would not be detected: add it to the cluster's spec.tolerations"
                        .formatted(
                            ResourceNames.nameOf(cluster), taint.key(), taint.effect().text())));
  }

  private static Optional<Problem> missingTag(SerfHealingPolicySpec spec, SerfCluster cluster) {
    return spec.evidence().addressTags().stream()
        .filter(tag -> !cluster.getSpec().nodeLabelsAsTags().contains(tag))
        .findFirst()
        .map(
            tag ->
                Problem.permanent(
                    "AddressTagMissing",
                    "no member has an address in the tag %s, so no node could be healed: add this label to spec.nodeLabelsAsTags of SerfCluster %s"
                        .formatted(tag, ResourceNames.nameOf(cluster))));
  }
}
