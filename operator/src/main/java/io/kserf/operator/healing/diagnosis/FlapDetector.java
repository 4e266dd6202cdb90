package io.kserf.operator.healing.diagnosis;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.operator.healing.diagnosis.NodeHealthEvaluator.Finding;
import java.time.Duration;
import java.time.Instant;

/**
 * Decides whether one node flaps, by counting each failure of its machine once. A failure ends when
 * the node is up. A machine may also answer probes and fall silent again before its member is back,
 * which is a new failure. Not thread-safe.
 */
final class FlapDetector {
  /** A node flaps if it fails twice within this time. A crash of its agent alone does not count. */
  private static final Duration WINDOW = Duration.ofMinutes(10);

  private boolean isFailureCounted;
  private Instant lastProbeAnswer = Instant.MIN;
  private Instant lastFailure = Instant.MIN;
  private Instant previousFailure = Instant.MIN;

  void onUp() {
    isFailureCounted = false;
  }

  /**
   * Is called with each diagnosis while the node's member is failed, once its Lease has been read.
   */
  void onMemberFailed(
      NodeSnapshot node, Finding finding, NodeHealthEvaluator evaluator, Instant now) {
    if (finding.diagnosis() == Diagnosis.AGENT_DOWN && node.portAnswers()) {
      lastProbeAnswer = now;
    }
    // A brief outage of a machine whose agent has crashed is not a failure of the node.
    boolean isPortSilent =
        evaluator.isPortSilentFor(node, NodeHealthEvaluator.requiredSilence(node));
    boolean hasFailed =
        finding.isSilent() && (finding.diagnosis() == Diagnosis.NODE_DOWN || isPortSilent);
    boolean isSilentAgain = isPortSilent && lastProbeAnswer.isAfter(lastFailure);
    if (hasFailed && (!isFailureCounted || isSilentAgain)) {
      isFailureCounted = true;
      previousFailure = lastFailure;
      lastFailure = now;
    }
  }

  boolean isFlapping(Instant now) {
    return previousFailure.plus(WINDOW).isAfter(lastFailure)
        && lastFailure.plus(WINDOW).isAfter(now);
  }
}
