package io.kserf.healing.diagnosis;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.healing.evidence.Evidence;
import io.kserf.healing.evidence.Evidence.MemberState;
import io.kserf.healing.evidence.GrayFailure;
import io.kserf.healing.evidence.KnownNode;
import io.kserf.healing.evidence.Timings;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.util.Instants;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A selected Node with the result of {@link NodeDiagnosis#diagnose}. Its durations are those that
 * this process has observed without interruption. A new operator starts again from zero, because
 * the node may have been back while no operator was running.
 *
 * @param node the Node from the operator's watch
 * @param address the address of the node's member, or of the Node if it has no member
 * @param lastHeartbeat when the kubelet was last seen to renew its Lease; empty if it was not, or
 *     if the node is healthy
 * @param confirmedAt see {@link Evidence#confirmedAt}
 * @param awaySince since when the node has shown no sign of life; empty if it shows one
 * @param upSince since when the node has been up, as {@link Recovery} defines it; empty if it is
 *     not
 * @param isProbed whether a recent probe of the machine counts
 * @param portAnswers whether that probe was answered, as it is by a machine that hangs
 * @param isFlapping whether the machine has failed more than once recently
 * @param grayFailure the fault of a node that is alive, or of a path to it
 * @param grayFinding what the healing of a degraded node goes by; empty if that is {@code finding}
 * @param lastFalseAlarm when the machine last answered although its member was lost
 */
@RecordBuilder
public record NodeHealth(
    Node node,
    String address,
    MemberState member,
    Finding finding,
    Optional<Instant> lastHeartbeat,
    Optional<Instant> confirmedAt,
    Optional<Instant> awaySince,
    Optional<Instant> upSince,
    boolean isProbed,
    boolean portAnswers,
    boolean isFlapping,
    Optional<GrayFailure> grayFailure,
    Optional<Finding> grayFinding,
    Recovery.GrayPeriod grayPeriod,
    Optional<Instant> lastFalseAlarm,
    Failures failures)
    implements KnownNode {

  /** Returns the health of a Node before its first diagnosis. */
  public static NodeHealth unknown(Node node, Instant now) {
    return NodeHealthBuilder.builder()
        .node(node)
        .address("")
        .member(MemberState.ABSENT)
        .finding(Finding.of(Diagnosis.INSUFFICIENT_DATA, "it has not been examined yet"))
        .grayPeriod(Recovery.GrayPeriod.startingAt(now))
        .failures(Failures.NONE)
        .build();
  }

  @Override
  public boolean isAway() {
    return awaySince.isPresent();
  }

  @Override
  public boolean isUp() {
    return upSince.isPresent();
  }

  /** Whether the evidence has not expired. */
  public boolean hasRecentEvidence(Instant now) {
    return Timings.isRecent(confirmedAt.orElse(null), now);
  }

  /** Whether the node is down by evidence that has not expired. */
  public boolean isDown(Instant now) {
    return diagnosis() == Diagnosis.NODE_DOWN && hasRecentEvidence(now);
  }

  /**
   * Whether the evidence was collected at least {@code delay} after {@code start}. A delay is
   * measured in this way, because the node may have come back since then.
   */
  public boolean wasConfirmedAfter(Optional<Instant> start, Duration delay) {
    return confirmedAt.isPresent() && Instants.hasLasted(start, delay, confirmedAt.get());
  }

  public boolean isControlPlane() {
    return ClusterNode.isControlPlane(node);
  }

  public Diagnosis diagnosis() {
    return finding.diagnosis();
  }

  /**
   * Whether the node counts towards the limits. A node whose agent alone has failed is healthy. A
   * new operator cannot tell that from a hung machine at first, so it relies on Kubernetes.
   */
  public boolean mayBeDown() {
    return switch (diagnosis()) {
      case HEALTHY, AGENT_DOWN ->
          member.isLost()
              ? !ClusterNode.isReady(node)
              : member == MemberState.ABSENT && ClusterNode.isUnheardOf(node);
      case INSUFFICIENT_DATA -> member.isLost();
      case UNREACHABLE, UNCONFIRMED, REBOOTING, PARTITIONED, DEGRADED, NODE_DOWN -> true;
    };
  }

  /** Whether the node has shown no sign of life for at least this long. */
  public boolean isAwayFor(Duration duration, Instant now) {
    return Instants.hasLasted(awaySince, duration, now);
  }

  public boolean isUnhealthy() {
    return mayBeDown() || isDegraded();
  }

  @Override
  public Optional<GrayFailure> degradation() {
    return grayFailure.filter(GrayFailure::degradesNode);
  }

  /** See {@link GrayFailure.Kind#harmsOnlyClients}. */
  public boolean harmsOnlyClients() {
    return degradation().filter(it -> it.kind().harmsOnlyClients()).isPresent();
  }

  /** Whether the node's pods may be unable to serve although they are ready. */
  public boolean hasUnreliablePods() {
    return mayBeDown() || grayFailure.filter(GrayFailure::breaksPods).isPresent();
  }

  /** See {@link GrayFailure#silentAddresses}. */
  public List<String> silentAddresses() {
    return grayFailure.map(GrayFailure::silentAddresses).orElse(List.of());
  }

  /**
   * Selects the part of the diagnosis that applies to a healing with this trigger. For {@code
   * DEGRADED}, the node is away while it is degraded, and up only when that has ended. For all
   * other purposes, a degraded node is up.
   */
  public NodeHealth forHealingOf(Diagnosis trigger) {
    if (trigger != Diagnosis.DEGRADED) {
      return this;
    }
    return NodeHealthBuilder.builder(this)
        .finding(grayFinding.orElse(finding))
        .awaySince(isDegraded() ? Optional.of(grayPeriod.since()) : awaySince)
        .upSince(grayPeriod.recoveredSince())
        .build();
  }
}
