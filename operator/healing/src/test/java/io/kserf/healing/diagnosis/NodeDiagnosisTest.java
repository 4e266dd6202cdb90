package io.kserf.healing.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.healing.Healings;
import io.kserf.healing.evidence.Evidence;
import io.kserf.healing.evidence.Evidence.MemberState;
import io.kserf.healing.evidence.Evidence.PeerReport;
import io.kserf.healing.evidence.EvidenceBuilder;
import io.kserf.operator.common.agents.PortProbeResult;
import io.kserf.operator.common.resources.ClusterNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeDiagnosisTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final PeerReport FAILED = new PeerReport("b", MemberState.FAILED);

  private final NodeHealthBuilder previous =
      NodeHealthBuilder.builder(NodeHealth.unknown(node("True"), NOW));

  /** A node that has just lost its power. */
  private static EvidenceBuilder dead() {
    return EvidenceBuilder.builder()
        .node(node("True"))
        .address("10.0.0.1")
        .confirmedAt(Optional.of(NOW))
        .leaseReadAt(Optional.of(NOW))
        .hasOtherZones(true)
        .member(MemberState.FAILED)
        .memberSince(NOW)
        .peerReports(List.of(FAILED, FAILED))
        .lease(renewed(8))
        .port(probed(0, 3))
        .podNetwork(
            new Evidence.PodNetwork(
                Optional.empty(), Optional.empty(), Optional.empty(), NOW, false));
  }

  private static Node node(String ready) {
    var node = Healings.alive("n1", NOW).node();
    node.getMetadata().getLabels().put(ClusterNode.ZONE_LABEL, "a");
    node.getStatus().getConditions().add(new NodeCondition(null, null, null, null, ready, "Ready"));
    return node;
  }

  private static Optional<Evidence.Lease> renewed(int secondsAgo) {
    return Optional.of(
        new Evidence.Lease(NOW.minusSeconds(secondsAgo), true, Duration.ofSeconds(10)));
  }

  private static Optional<Evidence.Port> probed(int answered, int silentSeconds) {
    return Optional.of(
        new Evidence.Port(
            new PortProbeResult(10250, 2, answered), Duration.ofSeconds(silentSeconds)));
  }

  private Finding finding(String evidence, EvidenceBuilder node) {
    var policy = Healings.policy("evidence: " + evidence).getSpec();
    return NodeDiagnosis.diagnose(previous.member(node.member()).build(), node.build(), policy, NOW)
        .finding();
  }

  private Diagnosis diagnosis(EvidenceBuilder node) {
    return finding("{}", node).diagnosis();
  }

  @Test
  void theLongerThePortIsSilentTheMoreMayBeDone() {
    assertThat(finding("{}", dead().port(probed(0, 1))))
        .matches(Finding::isSilent)
        .returns(Diagnosis.UNCONFIRMED, Finding::diagnosis);
    assertThat(finding("{}", dead()))
        .returns(Diagnosis.NODE_DOWN, Finding::diagnosis)
        .returns(false, Finding::isLeaseOverdue);
  }

  @Test
  void afterAFalseAlarmThePortMustBeSilentForLonger() {
    previous.lastFalseAlarm(Optional.of(NOW));
    assertThat(diagnosis(dead())).isEqualTo(Diagnosis.UNCONFIRMED);
    assertThat(diagnosis(dead().port(probed(0, 7)))).isEqualTo(Diagnosis.NODE_DOWN);
  }

  @Test
  void afterAFalseAlarmAnOverdueLeaseDoesNotReplaceProbesThatWork() {
    previous.lastFalseAlarm(Optional.of(NOW));
    var node = dead().memberSince(NOW.minusSeconds(13)).lease(renewed(15));

    assertThat(diagnosis(node.port(probed(0, 3)))).isEqualTo(Diagnosis.UNCONFIRMED);
    assertThat(diagnosis(node.port(Optional.empty()))).isEqualTo(Diagnosis.NODE_DOWN);
  }

  @Test
  void anAgentThatFallsSilentWithOthersCountsAsUnreachableButKeepsItsTraffic() {
    assertThat(finding("{}", dead().member(MemberState.ALIVE).fellSilentWithOthers(true)))
        .returns(Diagnosis.UNREACHABLE, Finding::diagnosis)
        .returns(false, Finding::isSilent);
  }

  @Test
  void afterAGapInTheObservationTheLeaseIsNotOverdueUntilARenewalIsMissed() {
    var firstSeen = new Evidence.Lease(NOW.minusSeconds(8), false, Duration.ofSeconds(10));

    assertThat(
            finding("{}", dead().port(probed(0, 60)).lease(Optional.of(firstSeen)))
                .isLeaseOverdue())
        .isFalse();
  }

  @Test
  void oneSignOfLifeOutweighsAllOtherEvidence() {
    assertThat(diagnosis(dead().agentAnswers(true))).isEqualTo(Diagnosis.PARTITIONED);
    assertThat(
            diagnosis(
                dead()
                    .peerReports(List.of(FAILED, FAILED, new PeerReport("c", MemberState.ALIVE)))))
        .isEqualTo(Diagnosis.PARTITIONED);
    assertThat(diagnosis(dead().port(probed(1, 0)))).isEqualTo(Diagnosis.PARTITIONED);
    assertThat(diagnosis(dead().port(probed(2, 0)))).isEqualTo(Diagnosis.AGENT_DOWN);
    assertThat(diagnosis(dead().memberSince(NOW.minusSeconds(20)).port(probed(0, 18))))
        .isEqualTo(Diagnosis.AGENT_DOWN);
  }

  @Test
  void aRenewalBeforeThePortFellSilentIsNoSignOfLife() {
    assertThat(diagnosis(dead().memberSince(NOW.minusSeconds(20)))).isEqualTo(Diagnosis.NODE_DOWN);
  }

  @Test
  void enoughAgentsMustAgreeAndNotOnlyThoseOfTheNodesZone() {
    var neighbour = new PeerReport("a", MemberState.FAILED);

    assertThat(diagnosis(dead().peerReports(List.of(FAILED)))).isEqualTo(Diagnosis.UNCONFIRMED);
    assertThat(diagnosis(dead().peerReports(List.of(neighbour, neighbour))))
        .isEqualTo(Diagnosis.UNCONFIRMED);
  }

  @Test
  void anOverdueLeaseReplacesThePortButNotASecondNetwork() {
    assertThat(diagnosis(dead().port(Optional.empty()))).isEqualTo(Diagnosis.UNCONFIRMED);
    var overdue = dead().port(Optional.empty()).lease(renewed(14));
    assertThat(diagnosis(overdue)).isEqualTo(Diagnosis.UNCONFIRMED);
    assertThat(diagnosis(overdue.memberSince(NOW.minusSeconds(3)))).isEqualTo(Diagnosis.NODE_DOWN);
    assertThat(finding("{addressTags: [storage]}", overdue).diagnosis())
        .isEqualTo(Diagnosis.UNCONFIRMED);
  }

  @Test
  void aLeaseThatWasNotReadIsNotOverdue() {
    var node = dead().memberSince(NOW.minusSeconds(50)).port(Optional.empty()).lease(renewed(60));

    assertThat(diagnosis(node)).isEqualTo(Diagnosis.NODE_DOWN);
    assertThat(diagnosis(node.leaseReadAt(Optional.empty()))).isEqualTo(Diagnosis.UNCONFIRMED);
  }

  @Test
  void aNodeWhoseKernelAnswersIsDownOnceKubernetesHasGivenItUp() {
    var hung = dead().port(probed(2, 0)).lease(renewed(60));

    assertThat(diagnosis(hung)).isEqualTo(Diagnosis.AGENT_DOWN);
    assertThat(diagnosis(hung.node(node("Unknown")))).isEqualTo(Diagnosis.NODE_DOWN);
  }

  @Test
  void aNodeWhoseMemberHasLeftLosesItsTrafficOnlyWhenItsMachineIsSilent() {
    var left = new PeerReport("b", MemberState.ABSENT);
    var node = dead().member(MemberState.ABSENT).peerReports(List.of(left, left));

    assertThat(finding("{}", node.port(probed(0, 1))))
        .matches(Finding::isSilent)
        .returns(Diagnosis.REBOOTING, Finding::diagnosis);
    assertThat(finding("{}", node.port(probed(2, 0))).isSilent()).isFalse();
    assertThat(finding("{}", node.port(probed(0, 9))).isSilent())
        .as("it has renewed since")
        .isFalse();
  }

  @Test
  void aNodeThatHasShutDownHasTimeToReboot() {
    var off = dead().member(MemberState.ABSENT).peerReports(List.of()).port(Optional.empty());
    assertThat(diagnosis(off)).isEqualTo(Diagnosis.HEALTHY);

    off.lease(renewed(60)).node(node("Unknown"));
    previous.awaySince(Optional.of(NOW.minusSeconds(299)));
    assertThat(diagnosis(off)).isEqualTo(Diagnosis.REBOOTING);
    previous.awaySince(Optional.of(NOW.minusSeconds(300)));
    assertThat(diagnosis(off)).isEqualTo(Diagnosis.NODE_DOWN);
  }

  @Test
  void aReportThatAMemberHasLeftAllowsMarksButNoSteps() {
    var left = new PeerReport("b", MemberState.ABSENT);
    var node = dead().peerReports(List.of(FAILED, FAILED, left));

    assertThat(finding("{}", node))
        .matches(Finding::isSilent)
        .returns(Diagnosis.UNCONFIRMED, Finding::diagnosis);
  }

  @Test
  void anUnreachableNodeKeepsItsTrafficWhileOneAgentReachesItsMember() {
    var alive = new PeerReport("b", MemberState.ALIVE);
    var node = dead().member(MemberState.UNREACHABLE).peerReports(List.of(FAILED, FAILED, alive));

    assertThat(finding("{}", node).isSilent()).isFalse();
  }

  @Test
  void aNodeThatReturnsLateFromItsRebootIsNotDownOnceItsPortAnswers() {
    previous.awaySince(Optional.of(NOW.minusSeconds(400)));
    var node =
        dead()
            .member(MemberState.ABSENT)
            .lease(renewed(400))
            .node(node("Unknown"))
            .port(probed(2, 0));

    assertThat(finding("{addressTags: [storage]}", node).diagnosis())
        .isEqualTo(Diagnosis.UNCONFIRMED);
    assertThat(diagnosis(node.wasSilentRecently(true))).isEqualTo(Diagnosis.REBOOTING);
  }
}
