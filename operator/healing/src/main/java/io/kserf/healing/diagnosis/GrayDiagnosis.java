package io.kserf.healing.diagnosis;

import io.kserf.api.v1alpha1.healing.GrayFailures;
import io.kserf.healing.evidence.Evidence;
import io.kserf.healing.evidence.GrayFailure;
import io.kserf.healing.evidence.ReportedCondition;
import io.kserf.healing.evidence.Timings;
import io.kserf.operator.common.resources.ClusterNode;
import java.time.Instant;
import java.util.Optional;

/**
 * When a node works only in part. A dead node has silent pods and keeps its conditions, so each
 * fault counts only together with a sign of life. Pure.
 */
final class GrayDiagnosis {
  /** A kubelet puts this into its condition Ready during a graceful shutdown. */
  private static final String SHUTTING_DOWN = "node is shutting down";

  private GrayDiagnosis() {}

  /**
   * Returns the node's most serious fault. A fault of its pods comes first, and a fault of its
   * clients or of a path last.
   */
  static Optional<GrayFailure> of(Evidence node, GrayFailures settings, Instant now) {
    if (!settings.enabled() || node.insufficientData().isPresent()) {
      return Optional.empty();
    }
    if (isKubeletHung(node, now)) {
      var message =
          "the agent of %s answers, but its kubelet has stopped reporting to the API server";
      return Optional.of(
          GrayFailure.of(GrayFailure.Kind.KUBELET_HUNG, message.formatted(node.name())));
    }
    var probed = probedFault(node, now);
    if (probed.isPresent() && probed.get().breaksPods()) {
      return probed;
    }
    var reported = reportedFault(node, settings, now);
    return reported.isPresent() ? reported : probed;
  }

  /** After an outage, the kubelet needs longer to come back than the agent. */
  private static boolean isKubeletHung(Evidence node, Instant now) {
    return agentWorks(node)
        && !node.isReady()
        && now.isAfter(node.memberSince().plus(Timings.RECONNECT_TIME))
        && node.hasMissed(NodeDiagnosis.RENEWALS_WITHOUT_AGENT);
  }

  private static Optional<GrayFailure> probedFault(Evidence node, Instant now) {
    var silentFrom = node.podNetwork().hostSilentFrom();
    boolean hostWorks =
        silentFrom.isPresent()
            && (now.isBefore(silentFrom.get()) || node.keepsRenewingSince(silentFrom.get(), now));
    return agentWorks(node) || hostWorks ? node.podNetwork().failure() : Optional.empty();
  }

  /** Returns the fault that the kubelet or a monitor reports in the Node's conditions. */
  private static Optional<GrayFailure> reportedFault(
      Evidence node, GrayFailures settings, Instant now) {
    boolean isAlive = agentWorks(node) || node.keepsRenewingSince(node.memberSince(), now);
    if (!isAlive || ClusterNode.isUnheardOf(node.node())) {
      return Optional.empty();
    }
    // A fault that was found before, possibly by another operator, is never taken for routine.
    boolean isKnown =
        node.healedFor().isPresent()
            || !ReportedCondition.of(node.node(), ReportedCondition.DEGRADED).isAbsent();
    if (!node.isReady() && (isKnown || !isExpectedToBeNotReady(node))) {
      var message = "the kubelet of %s is running, but reports that the node is not Ready";
      return Optional.of(
          GrayFailure.of(GrayFailure.Kind.NOT_READY, message.formatted(node.name())));
    }
    for (var unhealthy : settings.nodeConditions()) {
      var condition = ReportedCondition.of(node.node(), unhealthy.type());
      if (condition.matches(unhealthy)
          && (isKnown || !node.startupConditions().contains(condition.type()))) {
        var message =
            "%s has the condition %s=%s"
                .formatted(node.name(), condition.type(), condition.status());
        return Optional.of(GrayFailure.of(GrayFailure.Kind.NODE_CONDITION, message));
      }
    }
    return Optional.empty();
  }

  /** Whether the node is starting, is shutting down, or is cordoned, as for an upgrade. */
  private static boolean isExpectedToBeNotReady(Evidence node) {
    var ready = ReportedCondition.of(node.node(), "Ready");
    return node.startupConditions().contains(ready.type())
        || ready.message().contains(SHUTTING_DOWN)
        || Boolean.TRUE.equals(node.node().getSpec().getUnschedulable());
  }

  private static boolean agentWorks(Evidence node) {
    return node.member() == Evidence.MemberState.ALIVE && node.agentAnswers();
  }
}
