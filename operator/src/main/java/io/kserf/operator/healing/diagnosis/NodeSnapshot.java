package io.kserf.operator.healing.diagnosis;

import io.kserf.operator.agents.PortProbeResult;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The evidence about one Node at one moment. All of it is younger than the Node, and about its
 * machine.
 *
 * @param member as most agents see it
 * @param memberSince when the operator first saw the member in this state
 * @param peerReports of the other agents that answer the operator and list the member
 * @param hasOtherZones whether any selected node is in another zone
 * @param agentAnswers whether its own agent answers the operator
 * @param lease the Lease that its kubelet renews; empty if it has none
 * @param isReady false if its condition Ready is False or Unknown
 * @param port the latest probe of its machine; empty if there is none that counts
 * @param awayFor how long it has shown no sign of life, up to the previous diagnosis
 * @param hadFalseAlarm whether its machine has lately answered although its member was lost
 * @param fellSilentWithOthers whether its agent has just stopped answering the operator, while
 *     other members are lost
 */
@RecordBuilder
public record NodeSnapshot(
    String zone,
    MemberState member,
    Instant memberSince,
    List<PeerReport> peerReports,
    boolean hasOtherZones,
    boolean agentAnswers,
    Optional<Lease> lease,
    boolean isReady,
    Optional<Port> port,
    Duration awayFor,
    boolean hadFalseAlarm,
    boolean fellSilentWithOthers) {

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
   * A node's Lease as the operator has seen it, by the operator's clock: the clocks of nodes may be
   * wrong.
   *
   * @param lastRenewal when its last renewal was seen; if none was, when the Lease was first read
   * @param seenRenewed whether a renewal was ever seen
   * @param interval at which it is renewed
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
