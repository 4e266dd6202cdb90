package io.kserf.operator.healing.fence;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.diagnosis.NodeMonitor;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the policy of a fence has concluded about its node.
 *
 * @param observedAt when the evidence was collected
 * @param waitingSince since when the node has been away while the policy was free to act; empty if
 *     the node shows a sign of life
 * @param block why the policy forbids steps that cannot be undone; empty if it allows them
 * @param allowsRelease whether a machine that is off already may be released
 * @param policy the current spec of the policy
 * @param verifiedSecrets see the policy's {@code status.verifiedSecrets}
 */
public record FenceEvidence(
    NodeHealth node,
    Instant observedAt,
    Optional<Instant> waitingSince,
    Optional<String> block,
    boolean allowsRelease,
    SerfHealingPolicySpec policy,
    List<String> verifiedSecrets) {

  int maxFenced() {
    return policy.limits().maxFenced();
  }

  /** Whether a probe would show that the machine is back, unless the policy does without probes. */
  boolean isProbed() {
    return node.isProbed() || policy.evidence().probePort() == 0;
  }

  /** Whether the node is down by evidence that has not expired. */
  boolean isDown(Instant now) {
    return node.diagnosis() == Diagnosis.NODE_DOWN && NodeMonitor.isRecent(observedAt, now);
  }
}
