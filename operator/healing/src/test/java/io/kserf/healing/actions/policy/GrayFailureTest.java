package io.kserf.healing.actions.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.BlockedBy;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.healing.Healings;
import io.kserf.healing.evidence.GrayFailure;
import io.kserf.healing.permission.NodeExemption;
import io.kserf.operator.common.resources.ClusterNode;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GrayFailureTest {
  private static final String POLICY =
      "{steps: [{cordon: {}}], grayFailures: {enabled: true, steps: [{taint: {key: a}}, {after: 60s, evict: {}}]}}";
  private static final String TAINT = "EXECUTE taint a:NoSchedule n5";

  private PolicyWorld world = new PolicyWorld(POLICY);

  private void drop(String addresses) {
    world.podNetwork.drops = (_, address) -> address.matches(addresses);
  }

  private List<String> sentences() {
    return world.result().findings().examined().stream()
        .flatMap(node -> node.grayFailure().stream())
        .map(GrayFailure::message)
        .toList();
  }

  private boolean hasCondition(String node) {
    return world.node(node).getStatus().getConditions().stream()
        .anyMatch(it -> it.getType().equals("SerfDegraded"));
  }

  private void assertNothingIsNamedFor(int seconds) {
    for (int i = 0; i < seconds; i++) {
      world.runFor(1);
      assertThat(sentences()).isEmpty();
    }
    assertThat(world.healings).isEmpty();
  }

  @Test
  void aNodeWithUnreachablePodsIsNamedGetsItsOwnStepsAndIsReleased() {
    drop("n5/(canary|pod)");
    world.runFor(10);
    assertThat(sentences()).containsExactly("4 of 4 nodes reach n5, but none reaches its pods");
    assertThat(hasCondition("n5")).isTrue();
    assertThat(world.result().budget().unhealthy()).isOne();
    assertThat(world.attempts).isEmpty();

    world.runFor(50);
    assertThat(world.attempts).containsExactly(TAINT);
    world.runFor(10);
    assertThat(world.attempts).containsExactly(TAINT, "EXECUTE evict n5");

    drop("");
    world.runFor(55);
    assertThat(hasCondition("n5")).isFalse();
    assertThat(world.attempts).hasSize(2);
    world.runFor(10);
    assertThat(world.attempts).endsWith("UNDO taint a:NoSchedule n5");
  }

  @Test
  void modeObserveSetsTheConditionAndRunsNoStep() {
    world = new PolicyWorld(POLICY.replaceFirst("steps", "mode: Observe, steps"));
    drop("n5/.*");
    world.runFor(90);
    assertThat(sentences())
        .containsExactly("n5 is running, but none of 4 nodes can connect to it or to its pods");
    assertThat(hasCondition("n5")).isTrue();
    assertThat(world.attempts).isEmpty();
  }

  @Test
  void aBrokenPathIsNamedAndAvoidedButGetsNoStep() {
    world.podNetwork.drops = (from, to) -> (from + to).matches("(n1n5|n5n1)/.*");
    world.runFor(10);
    assertThat(sentences())
        .containsExactly(
            "n5 cannot reach the pods of n1, but other nodes can",
            "n1 cannot reach the pods of n5, but other nodes can");
    world.runFor(120);
    assertThat(world.health("n5").silentAddresses()).contains("n5/canary");
    assertThat(world.healings).isEmpty();
    assertThat(hasCondition("n5")).isFalse();
  }

  @Test
  void oneObserverThatReachesTheNodeProtectsIt() {
    world.podNetwork.drops = (from, to) -> (from + to).matches("n[123]n5/.*");
    world.runFor(90);
    assertThat(sentences())
        .containsExactly("n1 and n2 and n3 cannot reach the pods of n5, but other nodes can");
    assertThat(world.healings).isEmpty();
  }

  @Test
  void aBadObserverIsNamedInsteadOfTheNodesThatItMisses() {
    world.podNetwork.drops = (from, to) -> from.equals("n1") || to.equals("n5/canary");
    world.runFor(60);
    assertThat(sentences())
        .containsExactly("n1 reaches the pods of none of 4 nodes, but they reach its pods");
    assertThat(world.healings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void heavyLossIsNamedButNotAvoidedAndLightLossIsIgnored(int seed) {
    var random = new SplittableRandom(seed);
    world.podNetwork.drops = (_, _) -> random.nextDouble() < 0.02;
    assertNothingIsNamedFor(300);

    world.podNetwork.drops = (from, to) -> (from + to).contains("n5") && random.nextDouble() < 0.64;
    world.runFor(60);
    assertThat(sentences()).containsExactly("4 of 4 nodes lose many of their packets to n5");
    assertThat(world.health("n5").silentAddresses()).isEmpty();
  }

  @Test
  void lossOnSomePathsDoesNotDegradeTheNode() {
    var random = new SplittableRandom(1);
    world.podNetwork.drops =
        (from, to) -> (from + to).matches("n[123]n5/.*") && random.nextDouble() < 0.64;

    world.runFor(120);

    assertThat(hasCondition("n5")).isFalse();
    assertThat(world.healings).isEmpty();
  }

  @Test
  void twoObserversAreTooFewToBlameOneOfFiveNodes() {
    world.podNetwork.drops = (from, to) -> from.matches("n[13]") || to.startsWith("n5/");

    world.runFor(60);

    assertThat(hasCondition("n5")).isFalse();
    assertThat(world.healings).isEmpty();
  }

  @Test
  void anAnsweringPodOutweighsASilentCanary() {
    drop("n5/canary");
    assertNothingIsNamedFor(30);
  }

  @Test
  void aDeletedCanaryIsNoFailure() {
    world.podNetwork.deletedPods.addAll(List.of("n5/canary", "n5/pod"));
    assertNothingIsNamedFor(30);
  }

  @Test
  void aCanaryThatHasNeverAnsweredIsNoFailure() {
    world = new PolicyWorld("{}");
    drop("n5/(canary|pod)");
    world.policy.setSpec(Healings.policy(POLICY).getSpec());
    assertNothingIsNamedFor(30);
    assertThat(world.result().findings().cluster().podNetwork().unprobed()).containsExactly("n5");

    drop("n[45]/(canary|pod)");
    world.runFor(10);
    assertThat(sentences()).containsExactly("3 of 3 nodes reach n4, but none reaches its pods");
  }

  @Test
  void aFaultOfAllNodesIsOneWarningEvenIfItStartsAndEndsWithOneNode() {
    drop("n5/(canary|pod)");
    world.runFor(10);
    drop(".*/(canary|pod)");
    world.runFor(5);
    assertNothingIsNamedFor(120);
    assertThat(world.result().findings().cluster().podNetwork().widespread()).isPresent();

    drop("n5/(canary|pod)");
    assertNothingIsNamedFor(25);
  }

  @Test
  void aDegradedNodeThatDiesGetsTheOrdinaryStepsInstead() {
    drop("n5/.*");
    world.runFor(25);
    world.lose("n5");
    world.runFor(60);
    assertThat(sentences()).isEmpty();
    assertThat(world.attempts).containsExactly(TAINT, "EXECUTE cordon n5");
  }

  @Test
  void degradedNodesAreHealedOneAtATimeAndThreePerHour() {
    world = new PolicyWorld(POLICY, 30);
    drop("n[67]/.*");
    world.runFor(40);
    assertThat(sentences()).hasSize(2);
    assertThat(world.healings).hasSize(1);

    for (var node : List.of("n8", "n9", "n10")) {
      drop(node + "/.*");
      world.runFor(100);
    }
    assertThat(world.healings).hasSize(3);
    assertThat(world.result().waiting().values())
        .extracting(it -> it.orElseThrow().reason().blockedBy())
        .containsExactly(BlockedBy.DEGRADED_LIMIT);

    world.now = world.now.plusSeconds(3600);
    world.runFor(30);
    assertThat(world.healings).hasSize(4);
  }

  @ParameterizedTest
  @CsvSource({
    "Degraded, false, " + TAINT,
    "NodeDown, true, " + TAINT,
    "NodeDown, false, EXECUTE cordon n5"
  })
  void aHungKubeletGetsTheStepsThatThePolicyChooses(
      String choice, boolean answers, String attempt) {
    world = new PolicyWorld(POLICY.replace("true", "true, hungKubelet: " + choice));
    world.silentKubelets.add("n5");
    world.kubeletsAnswerRequests = answers;
    assertNothingIsNamedFor(50);
    world.setCondition("n5", "Ready", "Unknown", "");
    world.runFor(20);
    assertThat(world.attempts).containsExactly(attempt);
  }

  @ParameterizedTest
  @CsvSource({"missing, false", "missing, true", "isolated, false", "isolated, true"})
  void theHealingOfAHungKubeletEndsWhenTheKubeletReportsAgain(String canary, boolean restarts) {
    world = new PolicyWorld("{}");
    if (canary.equals("missing")) {
      world.podNetwork.removeCanary("n5");
    } else {
      drop("n5/(canary|pod)");
    }
    world.policy.setSpec(Healings.policy(POLICY).getSpec());
    world.silentKubelets.add("n5");
    world.runFor(50);
    world.setCondition("n5", "Ready", "Unknown", "");
    world.runFor(30);

    world.silentKubelets.clear();
    world.setCondition("n5", "Ready", "True", "");
    if (restarts) {
      world.restartOperator();
    }

    world.runFor(55);
    assertThat(world.attempts).containsExactly(TAINT);
    world.runFor(15);
    assertThat(world.attempts).containsExactly(TAINT, "UNDO taint a:NoSchedule n5");
    assertThat(hasCondition("n5")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "silent", "widespread"})
  void aHealingWhoseFaultCanNoLongerBeDiagnosedEndsAfterTenMinutes(String canary) {
    drop("n5/.*");
    world.runFor(25);
    switch (canary) {
      case "missing" -> world.podNetwork.removeCanary("n5");
      case "silent" -> drop("n5/canary");
      default -> drop(".*/(canary|pod)");
    }

    world.runFor(590);
    assertThat(world.attempts).containsExactly(TAINT);
    world.runFor(120);
    assertThat(world.attempts).containsExactly(TAINT, "UNDO taint a:NoSchedule n5");
  }

  @Test
  void aHealingLastsAsLongAsItsFaultIsDiagnosed() {
    drop("n5/.*");
    world.runFor(900);
    world.podNetwork.removeCanary("n5");
    world.runFor(120);
    assertThat(world.attempts).containsExactly(TAINT, "EXECUTE evict n5");
  }

  @Test
  @Tag("scale")
  void among5000NodesABadNodeIsNamedWithin20SecondsAtNoHigherCostPerNode() {
    world = new PolicyWorld(POLICY, 5000);
    assertThat(world.podNetwork.probesByAgent.values())
        .hasSizeLessThanOrEqualTo(55)
        .allMatch(probes -> probes <= 100);

    // Each of these nodes is probed in another round of the sweep.
    drop("n40[0-4][16]/(canary|pod)");
    world.runFor(15);
    assertThat(sentences()).hasSize(10);
  }

  @Test
  void aDegradedNodeDoesNotHoldUpTheHealingOfADeadOne() {
    drop("n5/.*");
    world.runFor(25);
    drop("n[25]/.*");
    world.lose("n2");
    world.runFor(90);
    assertThat(world.attempts).containsExactly(TAINT, "EXECUTE cordon n2");
  }

  @Test
  void missingEvidenceNeitherContinuesNorUndoesTheSteps() {
    drop("n5/.*");
    world.runFor(25);
    world.podNetwork.deletedPods.add("n5/canary");
    world.runFor(120);
    assertThat(world.attempts).containsExactly(TAINT);
  }

  @Test
  void timeInWhichTheOperatorWasFrozenDoesNotCountTowardsARecovery() {
    drop("n5/.*");
    world.runFor(25);
    drop("");
    world.runFor(20);

    world.now = world.now.plusSeconds(120);
    world.runFor(55);
    assertThat(world.attempts).containsExactly(TAINT);
    world.runFor(10);
    assertThat(world.attempts).endsWith("UNDO taint a:NoSchedule n5");
  }

  @Test
  void detachedPodsReturnOnlyWhenTheirNodeIsStable() {
    world = new PolicyWorld("grayFailures: {enabled: true, steps: [{replacePods: {}}]}");
    drop("n5/.*");
    world.runFor(25);

    drop("");
    world.runFor(55);
    assertThat(world.attempts).endsWith("FOLLOW_UP replacePods n5");
    assertThat(world.returningPods).isEmpty();
    world.runFor(10);
    assertThat(world.returningPods).containsExactly("n5");
  }

  @Test
  void neitherAPausedNodeNorASuspendedPolicyGetsTheCondition() {
    world.edit(
        "n5",
        it -> it.getMetadata().setAnnotations(Map.of(NodeExemption.PAUSED_ANNOTATION, "true")));
    drop("n5/.*");
    world.runFor(10);
    assertThat(sentences()).hasSize(1);
    assertThat(hasCondition("n5")).isFalse();

    world.policy.setSpec(
        Healings.policy(POLICY.replaceFirst("steps", "suspend: true, steps")).getSpec());
    world.edit("n5", it -> it.getMetadata().setAnnotations(Map.of()));
    world.runFor(10);
    assertThat(hasCondition("n5")).isFalse();
  }

  @Test
  void aBrokenLinkToASmallZoneIsAPath() {
    world = new PolicyWorld(POLICY, 30);
    Stream.of("n8", "n9")
        .forEach(
            name ->
                world.edit(
                    name, it -> it.getMetadata().getLabels().put(ClusterNode.ZONE_LABEL, "b")));
    world.podNetwork.drops = (from, to) -> from.matches("n[89]") != to.matches("n[89]/.*");
    world.runFor(120);
    assertThat(world.health("n8").grayFailure())
        .map(GrayFailure::kind)
        .contains(GrayFailure.Kind.BROKEN_PATH);
    assertThat(world.healings).isEmpty();
  }

  @Test
  void manyBrokenPathsDoNotHideABadNode() {
    world = new PolicyWorld(POLICY, 100);
    world.podNetwork.drops = (from, to) -> from.equals("n13") && to.matches("n\\d[258]/.*");
    world.runFor(20);
    world.podNetwork.drops = world.podNetwork.drops.or((_, to) -> to.startsWith("n5/"));
    world.runFor(10);
    assertThat(world.health("n5").degradation()).isPresent();
  }

  @Test
  void aNodeThatReachesOnlyTheApiServerStaysDegradedWhileItsMemberFlaps() {
    drop("n5/.*");
    world.silence("n5");
    world.silentKubelets.clear();
    for (int i = 0; i < 5; i++) {
      world.setMember("n5", ObservedMemberStatus.FAILED, false);
      world.runFor(i == 0 ? 6 : 9);
      world.setMember("n5", ObservedMemberStatus.ALIVE, false);
      world.runFor(1);
    }
    assertThat(world.attempts).containsExactly(TAINT);
  }
}
