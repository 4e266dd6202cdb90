package io.kserf.operator.healing;

import static io.kserf.operator.healing.Subjects.RULES;
import static io.kserf.operator.healing.Subjects.ago;
import static io.kserf.operator.healing.Subjects.answering;
import static io.kserf.operator.healing.Subjects.dead;
import static io.kserf.operator.healing.Subjects.peerReports;
import static io.kserf.operator.healing.Subjects.renewed;
import static io.kserf.operator.healing.Subjects.since;
import static io.kserf.operator.healing.Subjects.snapshot;
import static io.kserf.operator.healing.Subjects.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.ObservedMemberStatus;
import io.kserf.operator.agentclient.PortProbeResult;
import io.kserf.operator.healing.Diagnosis.Kind;
import io.kserf.operator.healing.NodeSnapshot.PeerReport;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeHealthEvaluatorTest {
  private static Diagnosis diagnose(NodeSnapshot node) {
    return diagnose(snapshot(node), node);
  }

  private static Diagnosis diagnose(ClusterSnapshot snapshot, NodeSnapshot node) {
    return new NodeHealthEvaluator(snapshot, RULES).diagnose(node);
  }

  /** With a policy that requires a silent port instead of an overdue Lease. */
  private static Diagnosis diagnoseByPort(NodeSnapshot node, int agents, int answered) {
    var portProbeResult = new PortProbeResult(10250, agents, answered);
    return diagnoseByPort(
        NodeSnapshotBuilder.builder(node).portProbe(Optional.of(portProbeResult)).build());
  }

  private static Diagnosis diagnoseByPort(NodeSnapshot node) {
    var settings = PolicySettingsBuilder.builder(RULES).requiresStaleLease(false).build();
    return new NodeHealthEvaluator(snapshot(node), settings).diagnose(node);
  }

  @Test
  void aNodeIsDownWhenAllEvidenceSaysSo() {
    var diagnosis = diagnose(dead(1));

    assertThat(diagnosis.kind()).isEqualTo(Kind.NODE_DOWN);
    assertThat(diagnosis.reason()).contains("5 of 5 agents say failed").contains("overdue");
  }

  /** https://github.com/metallb/metallb/issues/589 */
  @Test
  void oneReportThatANodeIsReachableOutweighsAllOthers() {
    var peerReports = new ArrayList<>(dead(1).peerReports());
    peerReports.set(2, new PeerReport("n9", "b", ObservedMemberStatus.ALIVE, false));

    assertThat(diagnose(with(dead(1), peerReports)).kind()).isEqualTo(Kind.PARTITIONED);
    assertThat(diagnose(answering(dead(1))).kind()).isEqualTo(Kind.PARTITIONED);
  }

  @Test
  void ifTheKubeletRenewsItsLeaseOnlyTheAgentIsDown() {
    var diagnosis = diagnose(renewed(dead(1), 5));

    assertThat(diagnosis.kind()).isEqualTo(Kind.AGENT_DOWN);
  }

  @Test
  void aMachineWhosePortIsSilentIsGoneBeforeItsLeaseIsOverdue() {
    var justDead = renewed(since(dead(1), 11), 12);

    assertThat(diagnoseByPort(justDead, 4, 0).kind()).isEqualTo(Kind.NODE_DOWN);
    assertThat(diagnoseByPort(justDead, 4, 0).reason())
        .contains("port 10250 is silent for 4 of 4 agents");
    assertThat(diagnoseByPort(justDead, 2, 0).kind())
        .as("too few agents probe it")
        .isEqualTo(Kind.UNCONFIRMED);
    assertThat(diagnoseByPort(renewed(justDead, 5), 4, 0).kind())
        .as("its kubelet lives all the same")
        .isEqualTo(Kind.AGENT_DOWN);
  }

  @Test
  void anOverdueLeaseDoesNotReplaceTheProbeOfFurtherAddresses() {
    var settings = PolicySettingsBuilder.builder(RULES).requiresSilentPort(true).build();
    var unknown = dead(1);
    var silent =
        NodeSnapshotBuilder.builder(unknown)
            .portProbe(Optional.of(new PortProbeResult(10250, 4, 0)))
            .build();
    var evaluator = new NodeHealthEvaluator(snapshot(unknown), settings);

    assertThat(evaluator.diagnose(unknown).kind()).isEqualTo(Kind.UNCONFIRMED);
    assertThat(evaluator.diagnose(unknown).reason()).contains("evidence.addressTags");
    assertThat(evaluator.diagnose(silent).kind()).isEqualTo(Kind.NODE_DOWN);
  }

  @Test
  void aMachineThatAnswersHasOnlyLostItsAgent() {
    assertThat(diagnoseByPort(dead(1), 4, 4).kind()).isEqualTo(Kind.AGENT_DOWN);
    assertThat(diagnoseByPort(dead(1), 4, 1).kind()).isEqualTo(Kind.PARTITIONED);
    assertThat(diagnoseByPort(answering(dead(1)), 4, 4).kind()).isEqualTo(Kind.PARTITIONED);
  }

  @Test
  void withoutReportsOfThePortTheLeaseDecides() {
    assertThat(diagnoseByPort(renewed(since(dead(1), 11), 12)).kind()).isEqualTo(Kind.UNCONFIRMED);
    assertThat(diagnoseByPort(dead(1)).kind()).isEqualTo(Kind.NODE_DOWN);
  }

  @Test
  void aKubeletThatOutlivedItsAgentMayDieLater() {
    assertThat(diagnose(renewed(since(dead(1), 300), 42)).kind()).isEqualTo(Kind.AGENT_DOWN);
    assertThat(diagnose(renewed(since(dead(1), 300), 45)).kind()).isEqualTo(Kind.NODE_DOWN);
  }

  @Test
  void aLeaseThatWasNeverSeenRenewedIsNoSignOfLife() {
    var looked = new NodeSnapshot.Lease(ago(5), false, Subjects.RENEWAL);
    var dead = NodeSnapshotBuilder.builder(since(dead(1), 300)).lease(Optional.of(looked)).build();

    assertThat(diagnose(dead).kind()).as("not yet").isEqualTo(Kind.UNCONFIRMED);

    var longAgo = new NodeSnapshot.Lease(ago(15), false, Subjects.RENEWAL);
    var confirmed = NodeSnapshotBuilder.builder(dead).lease(Optional.of(longAgo)).build();
    assertThat(diagnose(confirmed).kind()).isEqualTo(Kind.NODE_DOWN);
  }

  @Test
  void aRenewalInTheSecondOfTheFailureProvesNothing() {
    var diagnosis = diagnose(renewed(since(dead(1), 16), 15));

    assertThat(diagnosis.kind()).isEqualTo(Kind.NODE_DOWN);
  }

  @Test
  void anAliveMemberIsHealthyEvenWithoutTheApiServer() {
    assertThat(diagnose(snapshot(Optional.empty(), 10), Subjects.alive(1)).kind())
        .isEqualTo(Kind.HEALTHY);
  }

  @Test
  void aLeaseThatIsNotDueConfirmsNothingYet() {
    var diagnosis = diagnose(since(renewed(dead(1), 12), 11));

    assertThat(diagnosis.kind()).isEqualTo(Kind.UNCONFIRMED);
    assertThat(diagnosis.reason()).contains("not overdue yet");
  }

  /** It may have been renewed since. The Leases were read a second ago. */
  @Test
  void aLeaseThatWasReadBeforeItWasDueConfirmsNothing() {
    assertThat(diagnose(since(renewed(dead(1), 14), 11)).kind()).isEqualTo(Kind.UNCONFIRMED);
    assertThat(diagnose(since(renewed(dead(1), 15), 11)).kind()).isEqualTo(Kind.NODE_DOWN);
  }

  @Test
  void missingEvidenceConfirmsNothing() {
    var dead = dead(1);
    var withoutLease = NodeSnapshotBuilder.builder(dead).lease(Optional.empty()).build();

    assertThat(diagnose(withoutLease).kind()).isEqualTo(Kind.UNCONFIRMED);
    assertThat(diagnose(with(dead, peerReports(1, ObservedMemberStatus.FAILED, 2))).kind())
        .isEqualTo(Kind.UNCONFIRMED);
  }

  @Test
  void agentsOfItsOwnZoneAloneDoNotConfirm() {
    var near =
        dead(1).peerReports().stream()
            .map(of -> new PeerReport(of.observer(), dead(1).zone(), of.status(), false))
            .toList();

    var diagnosis = diagnose(with(dead(1), near));

    assertThat(diagnosis.kind()).isEqualTo(Kind.UNCONFIRMED);
    assertThat(diagnosis.reason()).contains("all are in its own zone");
  }

  /** https://github.com/metallb/metallb/issues/615 */
  @Test
  void anOperatorWithTooFewAnswersDiagnosesNothing() {
    assertThat(diagnose(snapshot(Optional.of(ago(1)), 5, dead(1)), dead(1)).kind())
        .isEqualTo(Kind.INSUFFICIENT_DATA);
    assertThat(diagnose(snapshot(Optional.of(ago(30)), 10, dead(1)), dead(1)).kind())
        .isEqualTo(Kind.INSUFFICIENT_DATA);
    assertThat(diagnose(snapshot(Optional.empty(), 10, dead(1)), dead(1)).kind())
        .isEqualTo(Kind.INSUFFICIENT_DATA);
  }

  @Test
  void aMemberThatHasJustFailedOrHasLeftIsLeftAlone() {
    assertThat(diagnose(since(dead(1), 3)).kind()).isEqualTo(Kind.PENDING);
    assertThat(diagnose(Subjects.alive(1)).kind()).isEqualTo(Kind.HEALTHY);
  }
}
