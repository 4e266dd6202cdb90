package io.kserf.operator.cluster.status;

import static io.kserf.operator.agents.membership.Views.alive;
import static io.kserf.operator.agents.membership.Views.failed;
import static io.kserf.operator.agents.membership.Views.left;
import static io.kserf.operator.cluster.members.SampleMembers.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.cluster.AgentCounts;
import io.kserf.api.v1alpha1.cluster.MemberCounts;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpec;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpecBuilder;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatusBuilder;
import io.kserf.api.v1alpha1.cluster.Spectate;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberBuilder;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.cluster.members.SampleMembers;
import io.kserf.operator.cluster.plan.AgentPlan;
import io.kserf.operator.cluster.plan.KeyringPlanExecutor;
import io.kserf.operator.cluster.plan.Observed;
import io.kserf.operator.cluster.workload.AgentCredentials;
import io.kserf.operator.cluster.workload.PodTemplateRevision;
import io.kserf.operator.common.agents.AgentTimeouts;
import io.kserf.operator.common.agents.MemberObservation;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.kubernetes.OperatorSettings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterStatusFactoryTest {
  private static final OperatorSettings SETTINGS =
      new OperatorSettings(
          "image",
          "1.2.3",
          "test",
          Duration.ofSeconds(15),
          Duration.ofMinutes(2),
          Duration.ofMinutes(10),
          Set.of(),
          AgentTimeouts.DEFAULT);

  @Test
  void aHealthyClusterIsReadyConvergedAndNotDegraded() {
    var status = status(healthy());

    assertThat(status.memberCounts()).isEqualTo(new MemberCounts(2, 0, 0, 0, 2, 0));
    assertThat(status.agents()).isEqualTo(new AgentCounts(2, 2));
    assertThat(status.reason()).isNull();
    assertThat(status.members()).extracting(ObservedMember::name).containsExactly("a", "b");
    assertThat(status.membersTruncated()).isNull();
    assertThat(status.seeds()).containsExactly("a:9747", "b:9747");
    assertThat(status.keys().primary()).startsWith("sha256:");
    assertThat(status.observedGeneration()).isEqualTo(3);
    assertThat(says(status, "Ready"))
        .isEqualTo("True MostAgentsAlive: 2 of 2 agents are alive in the cluster");
    assertThat(says(status, "Reconciling")).startsWith("False UpToDate");
    assertThat(says(status, "Converged"))
        .isEqualTo("True Converged: the 2 sampled agents see the same cluster");
    assertThat(says(status, "Degraded")).startsWith("False AsExpected");
  }

  @Test
  void anExternalClusterHasNoConditionsOfAgentsAlsoIfItCannotBeReconciled() {
    var external = new Spectate(List.of("consul:8301"), null, null);
    var cluster =
        SampleMembers.cluster(
            SerfClusterSpecBuilder.builder(SerfClusterSpec.defaults()).spectate(external).build());

    var status =
        ClusterStatusFactory.failed(cluster, Problem.permanent("Forbidden", "no right"), NOON);

    assertThat(status.conditions())
        .extracting(Condition::type)
        .containsExactly("Ready", "Reconciling", "Stalled", "Degraded");
    assertThat(status.reason()).isEqualTo("Forbidden");
  }

  @Test
  void aFailedAgentMakesTheClusterDegradedAndMostOfItStaysReady() {
    var observed =
        Observed.nodes("a", "b", "c")
            .sees("a", alive("a"), alive("b"), failed("c"))
            .sees("b", alive("a"), alive("b"), failed("c"))
            .silent("c", 2, "connection refused");

    var status = status(observed);

    assertThat(says(status, "Ready")).startsWith("True").contains("2 of 3");
    assertThat(says(status, "Degraded"))
        .isEqualTo("True AgentFailed: the agent on node c has failed (connection refused)");
    assertThat(status.reason()).isEqualTo("AgentFailed");
    assertThat(status.members()).extracting(ObservedMember::name).containsExactly("c", "a", "b");
  }

  @Test
  void theReasonAlsoNamesProblemsThatDoNotMakeTheClusterDegraded() {
    assertThat(status(Observed.nodes()).reason()).isEqualTo("NoNodes");
  }

  @Test
  void aFailedExternalMemberMakesTheClusterDegraded() {
    var status = status(Observed.nodes("a").sees("a", alive("a"), failed("vm")));

    assertThat(says(status, "Degraded"))
        .startsWith("True MemberFailed: external members have failed: vm;");
  }

  @Test
  void aLargeClusterListsOnlyMembersThatAreNotAliveOrAreExternal() {
    var nodes = IntStream.range(0, 60).mapToObj(i -> "n" + i).toArray(String[]::new);
    var members =
        Stream.concat(
                Stream.of(nodes).map(node -> node.equals("n7") ? failed(node) : alive(node)),
                Stream.of(alive("vm")))
            .toArray(MemberObservation[]::new);

    var status = status(Observed.nodes(nodes).sees("n0", members));

    assertThat(status.members()).extracting(ObservedMember::name).containsExactly("n7", "vm");
    assertThat(status.membersTruncated()).isTrue();
  }

  @Test
  void withoutAMajorityOfAgentsTheClusterIsNotReady() {
    var observed = Observed.nodes("a", "b").sees("a", alive("a"), failed("b"));

    assertThat(says(status(observed), "Ready"))
        .isEqualTo(
            "False TooFewAgentsAlive: 1 of 2 agents are alive in the cluster, and a majority is needed");
  }

  @Test
  void whereAgentsSeeDifferentThingsItHasNotConverged() {
    var observed =
        Observed.nodes("a", "b")
            .sees("a", alive("a"), alive("b"), alive("vm"))
            .sees("b", alive("a"), alive("b"), failed("vm"));

    assertThat(says(status(observed), "Converged"))
        .isEqualTo("False ViewsDiffer: the 2 sampled agents disagree about vm");
  }

  @Test
  void anAgentThatHangsIsNamedAfterAWhile() {
    var patient = healthy().node("c", Map.of()).silent("c", 5, "no answer within 2 s");
    var impatient = healthy().node("c", Map.of()).silent("c", 9, "no answer within 2 s");

    assertThat(says(status(patient), "Degraded")).startsWith("False");
    assertThat(says(status(impatient), "Degraded"))
        .isEqualTo(
            "True AgentUnreachable: the agent on node c does not answer the operator: no answer within 2 s");
  }

  @Test
  void ifKubernetesCreatesNoPodsTheConditionSaysWhereToLook() {
    var observed = Observed.nodes("a", "b").withoutPod("a").withoutPod("b");

    assertThat(says(status(observed), "Degraded"))
        .startsWith("True NoPods")
        .contains("DaemonSet fleet-agent has no pods");
    assertThat(says(status(observed.watchedFor(3)), "Degraded")).startsWith("False");
  }

  @Test
  void anAgentThatStoppedIsReportedWithItsLastMessage() {
    var observed = healthy().stopped("b", "no such profile");

    assertThat(says(status(observed), "Degraded"))
        .isEqualTo("True AgentStopped: the agent on node b stopped: no such profile");
  }

  @Test
  void anAgentWhosePortIsTakenIsReportedWithTheRemedy() {
    assertThat(says(status(healthy().stopped("b", "bind: address already in use")), "Degraded"))
        .startsWith("True PortInUse: the agent on node b cannot use its port: bind")
        .contains("or change spec.ports");
  }

  @Test
  void failedAgentCommandsAreReported() {
    var observed = healthy().cannot("a cannot join 10.9.9.9:7946: no route to host");

    assertThat(says(status(observed), "Degraded")).contains("a cannot join 10.9.9.9:7946");
  }

  @Test
  void takenPortsMakeItNotReadyAndSayWhatToDo() {
    var observed = healthy().clash(Problem.permanent("PortsTaken", "change spec.ports"));

    assertThat(says(status(observed), "Ready")).isEqualTo("False PortsTaken: change spec.ports");
  }

  @Test
  void aLostKeyringMakesItNotReadyAndItsFingerprintIsKept() {
    var lost =
        new AgentCredentials(
            "t", Optional.empty(), Optional.of(Problem.permanent("KeyringLost", "!")));
    var before = status(healthy());

    var status = status(healthy().of(with(before)).with(lost));

    assertThat(says(status, "Ready")).startsWith("False KeyringLost");
    assertThat(status.keys()).isEqualTo(before.keys());
  }

  @Test
  void withoutNodesItSaysWhyNothingRuns() {
    assertThat(says(status(Observed.nodes()), "Ready"))
        .startsWith("False NoNodes: no node matches");
  }

  @Test
  void anOperatorThatHasJustStartedKeepsTheConditions() {
    var before = status(healthy());
    var starting = Observed.nodes("a", "b").of(with(before)).watchedFor(1);

    assertThat(status(starting).condition("Ready")).isEqualTo(before.condition("Ready"));
    assertThat(status(starting).condition("Converged")).isEqualTo(before.condition("Converged"));
  }

  @Test
  void ifNoAgentAnswersForAWhileItIsNotReadyAndSaysWhy() {
    var observed = Observed.nodes("a").silent("a", 60, "connection refused");

    assertThat(says(status(observed), "Ready"))
        .isEqualTo(
            "False NoReachableAgent: none of 1 agents answers the operator, such as a: connection refused"
                + "; also check whether a NetworkPolicy blocks the operator's egress");
    assertThat(says(status(observed), "Converged")).startsWith("Unknown");
  }

  @Test
  void aRolloutIsProgress() {
    assertThat(says(status(healthy().old("b")), "Reconciling"))
        .isEqualTo(
            "True RollingOut: 1 of 2 agents run with the latest settings; updating nodes without a zone");
    assertThat(says(status(healthy().withoutPod("b")), "Reconciling"))
        .isEqualTo("True RollingOut: 1 of 2 agents run with the latest settings");
    assertThat(says(status(healthy().template(new PodTemplateRevision(false, ""))), "Reconciling"))
        .startsWith("True RollingOut: waiting");
  }

  @Test
  void readyIsAboutTheLastSpecThatWasCarriedOut() {
    var cluster = with(status(healthy()));
    cluster.getMetadata().setGeneration(4L);

    var seen = status(healthy().of(cluster));
    assertThat(seen.observedGeneration()).isEqualTo(4);
    assertThat(says(seen, "Reconciling")).startsWith("True Applying");
    assertThat(readyGeneration(seen)).isEqualTo(3);

    cluster.setStatus(seen);
    var updating = status(healthy().of(cluster).old("b"));
    assertThat(says(updating, "Ready")).startsWith("True");
    assertThat(readyGeneration(updating)).isEqualTo(3);

    cluster.setStatus(updating);
    assertThat(readyGeneration(status(healthy().of(cluster)))).isEqualTo(4);
  }

  @Test
  void anAgentWithoutItsTagsIsProgress() {
    var cluster = SampleMembers.cluster(SampleMembers.tagged(Map.of("role", "db")));

    assertThat(says(status(healthy().of(cluster)), "Reconciling")).startsWith("True ChangingTags");
  }

  private static long readyGeneration(SerfClusterStatus status) {
    return status.condition("Ready").orElseThrow().observedGeneration();
  }

  @Test
  void aTransitionTimeIsThatOfTheLastTransition() {
    var earlier = Instant.parse("2025-12-31T00:00:00Z");
    var before = with(statusSince(earlier, Condition.Status.TRUE));
    var other = with(statusSince(earlier, Condition.Status.FALSE));

    assertThat(status(healthy().of(before)).condition("Ready").orElseThrow().lastTransitionTime())
        .isEqualTo(earlier);
    assertThat(status(healthy().of(other)).condition("Ready").orElseThrow().lastTransitionTime())
        .isEqualTo(NOON);
  }

  @Test
  void longListsAreTruncatedAndMarkedSo() {
    var many =
        Stream.concat(
                Stream.of(alive("a"), failed("z")),
                IntStream.range(0, 60).mapToObj(i -> left("vm-%02d".formatted(i))))
            .toArray(MemberObservation[]::new);

    var status = status(Observed.nodes("a").sees("a", many));

    assertThat(status.members()).hasSize(50);
    assertThat(status.members().getFirst().status()).isEqualTo(ObservedMemberStatus.FAILED);
    assertThat(status.membersTruncated()).isTrue();
    assertThat(status.memberCounts().external()).isEqualTo(61);
  }

  @Test
  void aChangeThatHasNotReachedAllAgentsYetIsNoDisagreement() {
    var before = status(healthy());
    var observed =
        healthy().of(with(before)).node("c", Map.of()).sees("c", alive("a"), failed("b"));

    assertThat(says(status(observed.disputesLast(false)), "Converged"))
        .isEqualTo("True Converged: the 2 sampled agents see the same cluster");
    assertThat(says(status(observed.disputesLast(true)), "Converged"))
        .startsWith("False ViewsDiffer");
  }

  @Test
  void aStatusFitsInto64KilobytesWhateverTagsMembersHave() {
    // Tags take 512 bytes on the wire; a control character takes six in JSON.
    var tags = Map.of("\u0001".repeat(255), "\u0001".repeat(250));
    var members =
        IntStream.range(0, 200)
            .mapToObj(
                i ->
                    ObservedMemberBuilder.builder(
                            SampleMembers.member(
                                "m%03d".formatted(i) + "x".repeat(124),
                                i % 2 == 0
                                    ? ObservedMemberStatus.FAILED
                                    : ObservedMemberStatus.ALIVE,
                                NOON,
                                true))
                        .tags(tags)
                        .build())
            .toArray(ObservedMember[]::new);

    var status = status(Observed.nodes("a").known(members));

    assertThat(new KubernetesSerialization().asJson(status).getBytes(StandardCharsets.UTF_8))
        .hasSizeLessThan(64 << 10);
    assertThat(status.members()).isNotEmpty();
    assertThat(status.membersTruncated()).isTrue();
  }

  @Test
  void theSameObservationGivesTheSameStatus() {
    var before = status(healthy());

    assertThat(status(healthy().of(with(before)).known(members(before)))).isEqualTo(before);
  }

  private static ObservedMember[] members(SerfClusterStatus status) {
    assertThat(status.memberCounts().alive()).isEqualTo(2);
    return healthy().now().mergeMembers().members().toArray(ObservedMember[]::new);
  }

  private static Observed healthy() {
    return Observed.nodes("a", "b")
        .sees("a", alive("a"), alive("b"))
        .sees("b", alive("a"), alive("b"));
  }

  private static SerfClusterStatus statusSince(Instant since, Condition.Status ready) {
    return SerfClusterStatusBuilder.builder(SerfClusterStatus.empty())
        .observedGeneration(3L)
        .conditions(List.of(new Condition("Ready", ready, 3L, since, "Why", "why")))
        .build();
  }

  private static SerfCluster with(SerfClusterStatus status) {
    var cluster = SampleMembers.cluster();
    cluster.setStatus(status);
    return cluster;
  }

  private static SerfClusterStatus status(Observed observed) {
    var now = observed.now();
    var memberList = now.mergeMembers();
    return ClusterStatusFactory.of(
        now,
        AgentPlan.from(now),
        KeyringPlanExecutor.plans(now, memberList, false, SETTINGS),
        memberList);
  }

  private static String says(SerfClusterStatus status, String type) {
    var condition = status.condition(type).orElseThrow();
    var word =
        switch (condition.status()) {
          case TRUE -> "True";
          case FALSE -> "False";
          case UNKNOWN -> "Unknown";
        };
    return word + " " + condition.reason() + ": " + condition.message();
  }
}
