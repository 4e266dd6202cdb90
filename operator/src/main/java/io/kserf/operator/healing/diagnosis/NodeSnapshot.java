package io.kserf.operator.healing.diagnosis;

import io.kserf.operator.agents.PortProbeResult;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The evidence about one Node at one moment. All evidence is newer than the Node and comes from its
 * machine.
 *
 * @param member the state that most agents report
 * @param memberSince when the operator first saw the member in this state
 * @param peerReports the reports of the other agents that answer the operator and list the member
 * @param hasOtherZones whether any selected node is in another zone
 * @param agentAnswers whether the node's own agent answers the operator
 * @param agentAnsweredRecently whether the agent answered so recently that the kubelet may still be
 *     reconnecting
 * @param lease the Lease that the kubelet renews; empty if there is none
 * @param isReady false if the node's Ready condition is False or Unknown
 * @param port the latest probe of the machine; empty if there is no valid probe
 * @param wasSilentRecently whether a recent probe got no answer
 * @param awayFor how long the node had shown no sign of life at the previous diagnosis
 * @param hadFalseAlarm whether the machine has recently answered although its member was lost
 * @param fellSilentWithOthers whether the agent does not answer the operator while other members
 *     are lost, and gossip may be late or mistaken about it
 */
@RecordBuilder
public record NodeSnapshot(
    String zone,
    MemberState member,
    Instant memberSince,
    List<PeerReport> peerReports,
    boolean hasOtherZones,
    boolean agentAnswers,
    boolean agentAnsweredRecently,
    Optional<Lease> lease,
    boolean isReady,
    Optional<Port> port,
    boolean wasSilentRecently,
    Duration awayFor,
    boolean hadFalseAlarm,
    boolean fellSilentWithOthers) {

  boolean portAnswers() {
    return port.filter(it -> it.result().answered() > 0).isPresent();
  }

  /** The state of a node's member. */
  public enum MemberState {
    ALIVE,
    UNREACHABLE,
    FAILED,
    /** The member has left, or the node never had a member. */
    ABSENT;

    boolean isLost() {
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
    boolean renewedAfter(Instant when) {
      return seenRenewed && lastRenewal.isAfter(when);
    }
  }

  /**
   * @param silentFor how long no probe has been answered; zero if the latest was answered
   */
  public record Port(PortProbeResult result, Duration silentFor) {}
}
