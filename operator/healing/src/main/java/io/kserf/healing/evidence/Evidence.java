package io.kserf.healing.evidence;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.operator.common.agents.PortProbeResult;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.ResourceNames;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The evidence about one Node at one moment. All evidence is newer than the Node and comes from its
 * machine.
 *
 * @param node the Node from the operator's watch
 * @param address the member's address; empty if no agent lists a member of this Node
 * @param confirmedAt when all evidence was last current. For a suspect node, that is when the API
 *     server last answered a request for its Lease; empty if it never has
 * @param gapEnd when the observation has resumed, if it was interrupted since the previous evidence
 * @param insufficientData why the agents' reports do not count; empty if they do
 * @param member the state that most agents report
 * @param memberSince when the operator first saw the member in this state
 * @param peerReports the reports of the other agents that answer the operator and list the member
 * @param hasOtherZones whether any selected node is in another zone
 * @param agentAnswers whether the node's own agent answers the operator
 * @param agentAnsweredRecently whether the agent answered so recently that the kubelet may still be
 *     reconnecting
 * @param lease the Lease that the kubelet renews; empty if there is none
 * @param leaseReadAt when the last answered read of the Lease was requested; empty if there is
 *     none, or if most kubelets do not reach the API server
 * @param port the latest probe of the machine; empty if there is no valid probe
 * @param wasSilentRecently whether a recent probe got no answer
 * @param fellSilentWithOthers whether the agent does not answer the operator while other members
 *     are lost, and gossip may be late or mistaken about it
 * @param kubeletIgnoresRequests whether the kubelet has just accepted a connection without
 *     answering
 * @param healedFor the cause of the node's healing, if it is being healed as a degraded node
 * @param startupConditions the types of the conditions that have shown a fault ever since the node
 *     recently joined or came back
 */
@RecordBuilder
public record Evidence(
    Node node,
    String address,
    Optional<Instant> confirmedAt,
    Optional<Instant> gapEnd,
    Optional<String> insufficientData,
    MemberState member,
    Instant memberSince,
    List<PeerReport> peerReports,
    boolean hasOtherZones,
    boolean agentAnswers,
    boolean agentAnsweredRecently,
    Optional<Lease> lease,
    Optional<Instant> leaseReadAt,
    Optional<Port> port,
    boolean wasSilentRecently,
    boolean fellSilentWithOthers,
    boolean kubeletIgnoresRequests,
    Optional<GrayFailure.Kind> healedFor,
    Set<String> startupConditions,
    PodNetwork podNetwork) {

  public String name() {
    return ResourceNames.nameOf(node);
  }

  /** False if the node's Ready condition is False or Unknown. */
  public boolean isReady() {
    return ClusterNode.isReady(node);
  }

  public boolean portAnswers() {
    return port.isPresent() && !port.get().isSilent();
  }

  /**
   * Whether the kubelet has renewed its Lease after this time. A renewal that may have been under
   * way at that time does not count.
   */
  public boolean hasRenewedSince(Instant time) {
    return lease.isPresent() && lease.get().renewedAfter(time.plus(Timings.WATCH_LATENCY));
  }

  /** Whether the kubelet has renewed its Lease after this time, and has missed no renewal since. */
  public boolean keepsRenewingSince(Instant time, Instant now) {
    return hasRenewedSince(time) && !lease.orElseThrow().isLate(now);
  }

  /** A renewal is missing only if the Lease was read after the renewal was due. */
  public boolean hasMissed(int renewals) {
    return lease.isPresent()
        && leaseReadAt.isPresent()
        && leaseReadAt.get().isAfter(lease.get().dueAt(renewals));
  }

  /** The state of a node's member. */
  public enum MemberState {
    ALIVE,
    UNREACHABLE,
    FAILED,
    /** The member has left, or the node never had a member. */
    ABSENT;

    public boolean isLost() {
      return this == UNREACHABLE || this == FAILED;
    }
  }

  /**
   * What one agent reports about a member.
   *
   * @param zone where the agent runs; empty if its node has none
   */
  public record PeerReport(String zone, MemberState state) {}

  /**
   * A node's Lease as the operator has seen it. Times are by the operator's clock, because a node's
   * clock may be wrong.
   *
   * @param lastRenewal when the last renewal was seen, or when the Lease was first read if no
   *     renewal was seen
   * @param seenRenewed whether a renewal was ever seen
   * @param interval the time between two renewals
   */
  public record Lease(Instant lastRenewal, boolean seenRenewed, Duration interval) {
    /** When this many renewals have been missed. */
    public Instant dueAt(int renewals) {
      return lastRenewal.plus(interval.multipliedBy(renewals)).plus(Timings.LEASE_SLACK);
    }

    boolean isLate(Instant now) {
      return now.isAfter(dueAt(1));
    }

    public boolean renewedAfter(Instant when) {
      return seenRenewed && lastRenewal.isAfter(when);
    }
  }

  /**
   * @param silentFor how long no probe has been answered; zero if the latest was answered
   */
  public record Port(PortProbeResult result, Duration silentFor) {
    public boolean isSilent() {
      return result.answered() == 0;
    }
  }

  /**
   * What the probes of the node's canary have shown.
   *
   * @param failure the result of an investigation. A dead node has silent pods too
   * @param hostSilentFrom from when the host counts as silent, which is in the future while it
   *     answers; empty if the node is not under investigation
   * @param lastAnswer when a canary of the node last answered. If the node is being healed, only
   *     the kind of probe that has shown its fault counts
   * @param unsuspiciousSince since when a fault would have been investigated, and the canary has
   *     not been missed twice in a row
   * @param isStandby whether this operator investigates nothing, because it does not lead
   */
  public record PodNetwork(
      Optional<GrayFailure> failure,
      Optional<Instant> hostSilentFrom,
      Optional<Instant> lastAnswer,
      Instant unsuspiciousSince,
      boolean isStandby) {}
}
