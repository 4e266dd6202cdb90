package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.BlockedBy;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus.PendingNode;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.StepStatus;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.policy.PolicyController;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.util.Enums;
import io.kserf.operator.kubernetes.EventRecorder;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Records the progress of healing as metrics and as Kubernetes Events. Each Event is also recorded
 * on the node. Thread-safe.
 */
public final class HealingEventRecorder {
  private final EventRecorder eventRecorder;
  private final HealingMetrics metrics = new HealingMetrics();

  public HealingEventRecorder(String instance) {
    eventRecorder = new EventRecorder(instance);
  }

  /** Registers the counters of a policy's steps. */
  public void registerMetrics(List<HealingStep> steps) {
    metrics.register(steps);
  }

  /** Records the differences between the healing's current status and {@code after}. */
  void recordChanges(
      SerfHealing healing, SerfHealingStatus after, Instant now, KubernetesClient client) {
    var before = healing.statusOrEmpty();
    var spec = healing.getSpec();
    if (before.steps().isEmpty()) {
      metrics.count("began", spec.diagnosis().name().toLowerCase(Locale.ROOT));
      record(healing, spec.node(), "HealingStarted", true, spec.evidence(), client);
    }
    for (int i = 0; i < after.steps().size(); i++) {
      if (before.steps().isEmpty()
          || before.steps().get(i).phase() != after.steps().get(i).phase()) {
        recordStep(healing, after.steps().get(i), client);
      }
    }
    metrics.recordTimes(healing, after, now);
    var message = after.condition(Conditions.READY).map(Condition::message).orElse("");
    if (after.blockedBy() != null
        && after.blockedBy() != before.blockedBy()
        && after.blockedBy() != BlockedBy.CONTROL_PLANE) {
      recordBlocked(healing, spec.node(), after.blockedBy(), message, client);
    }
    if (after.outcome() != null && before.outcome() == null) {
      metrics.count("ended", Enums.nameOf(after.outcome()));
      record(healing, spec.node(), Enums.nameOf(after.outcome()), false, message, client);
    }
  }

  private void recordStep(SerfHealing healing, StepStatus step, KubernetesClient client) {
    var reason =
        switch (step.phase()) {
          case PENDING, RUNNING, REVERTING -> "";
          case DONE, ALREADY_PRESENT, DRY_RUN -> "StepCompleted";
          case FAILED -> "StepFailed";
          case REVERTED -> "StepReverted";
        };
    if (!reason.isEmpty()) {
      var state = Enums.nameOf(step.phase());
      metrics.count(state, step.name());
      var text =
          step.name() + ": " + state + (step.message() == null ? "" : " (" + step.message() + ")");
      record(
          healing,
          healing.getSpec().node(),
          reason,
          step.phase() == StepPhase.FAILED,
          text,
          client);
    }
  }

  /** Records the differences between the policy's current status and {@code after}. */
  public void recordChanges(
      SerfHealingPolicy policy,
      SerfHealingPolicyStatus after,
      PolicyController.Result result,
      KubernetesClient client) {
    var before = policy.statusOrEmpty();
    if (before.equals(after)) {
      return;
    }
    var wasMarked = Set.copyOf(before.notReadyNodes());
    var isMarked = Set.copyOf(after.notReadyNodes());
    var names =
        Stream.of(
                wasMarked.stream(),
                isMarked.stream(),
                after.pendingNodes().stream().map(PendingNode::node))
            .flatMap(some -> some);
    for (var health : result.findings().of(names)) {
      var node = SerfHealingSpec.ObjectRef.to(health.node());
      if (isMarked.contains(node.name()) && !wasMarked.contains(node.name())) {
        var verb =
            policy.getSpec().mode() == SerfHealingPolicySpec.Mode.OBSERVE ? "would be" : "are";
        metrics.count("reported", "pods_not_ready");
        record(
            policy,
            node,
            "PodsNotReady",
            true,
            "its pods %s marked not ready if other pods can take their requests".formatted(verb),
            client);
      } else if (wasMarked.contains(node.name()) && !isMarked.contains(node.name())) {
        record(
            policy,
            node,
            "PodsReleased",
            false,
            "the kubelet decides again whether the node's pods are ready",
            client);
      }
      for (var pending : after.pendingNodes()) {
        if (pending.node().equals(node.name())
            && pending.blockedBy() != null
            && !before.pendingNodes().contains(pending)) {
          recordBlocked(policy, node, pending.blockedBy(), pending.message(), client);
        }
      }
    }
  }

  /**
   * Records how many connections to a node were reset, or would have been, and returns the text.
   */
  public String recordResets(
      SerfHealingPolicy policy, NodeHealth node, int connections, KubernetesClient client) {
    var mode = policy.getSpec().mode();
    metrics.countResets(node.name(), mode, connections);
    var text =
        "%d connections to its pods %s reset"
            .formatted(
                connections,
                mode == SerfHealingPolicySpec.Mode.ENFORCE ? "were" : "would have been");
    record(
        policy, SerfHealingSpec.ObjectRef.to(node.node()), "ConnectionsReset", true, text, client);
    return text;
  }

  /** Counts an attempt at a step that has failed and is repeated. */
  void recordRetry(String step) {
    metrics.count("refused", step);
  }

  void recordBlocked(
      HasMetadata about,
      SerfHealingSpec.ObjectRef node,
      BlockedBy rule,
      String message,
      KubernetesClient client) {
    metrics.count("held", Enums.nameOf(rule));
    record(about, node, "HealingBlocked", true, message, client);
  }

  /**
   * @param about a policy or a healing
   */
  public void record(
      HasMetadata about,
      SerfHealingSpec.ObjectRef node,
      String reason,
      boolean isWarning,
      String text,
      KubernetesClient client) {
    eventRecorder.recordWithoutLog(
        about, reason, isWarning, "node %s: %s".formatted(node.name(), text), client);
    eventRecorder.recordWithoutLog(
        new NodeBuilder()
            .withNewMetadata()
            .withName(node.name())
            .withUid(node.uid())
            .endMetadata()
            .build(),
        reason,
        isWarning,
        text,
        client);
  }

  /** Records a warning that is about no single node. */
  public void warn(SerfHealingPolicy policy, String reason, String text, KubernetesClient client) {
    eventRecorder.recordWithoutLog(policy, reason, true, text, client);
  }
}
