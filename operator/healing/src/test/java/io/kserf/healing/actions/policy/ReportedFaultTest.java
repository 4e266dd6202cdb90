package io.kserf.healing.actions.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeSystemInfoBuilder;
import io.kserf.healing.Healings;
import io.kserf.healing.evidence.ReportedCondition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that a kubelet or a monitor reports in the conditions of a Node. */
class ReportedFaultTest {
  private static final String POLICY =
      """
      steps: [{cordon: {}}]
      grayFailures:
        enabled: true
        nodeConditions: [{type: KernelDeadlock}, {type: GpuHealthy, status: "False"}]
        steps: [{taint: {key: a}}]
      """;
  private static final String TAINT = "EXECUTE taint a:NoSchedule n5";

  private PolicyWorld world = new PolicyWorld(POLICY);

  private String reason() {
    return ReportedCondition.of(world.node("n5"), ReportedCondition.DEGRADED).reason();
  }

  @ParameterizedTest
  @CsvSource({
    "Ready, False, True, NotReady",
    "KernelDeadlock, True, False, NodeCondition",
    "GpuHealthy, False, True, NodeCondition"
  })
  void theHealingLastsAsLongAsTheConditionAndNeedsNoCanary(
      String type, String faulty, String healthy, String reason) {
    world.podNetwork.removeCanary("n5");
    world.setCondition("n5", type, faulty, "");
    world.runFor(1);
    assertThat(reason()).isEqualTo(reason);
    world.restartOperator();
    world.runFor(20);
    assertThat(world.attempts).containsExactly(TAINT);

    world.silentAgents.add("n5");
    world.runFor(120);
    world.silentAgents.clear();
    world.setCondition("n5", type, healthy, "");
    world.runFor(55);
    assertThat(world.attempts).containsExactly(TAINT);
    world.runFor(10);
    assertThat(world.attempts).containsExactly(TAINT, "UNDO taint a:NoSchedule n5");
    assertThat(reason()).isEmpty();
  }

  @Test
  void aConditionCountsAsSoonAsThePolicyNamesIt() {
    world = new PolicyWorld("grayFailures: {enabled: true}");
    world.setCondition("n5", "KernelDeadlock", "True", "");
    world.runFor(5);
    assertThat(reason()).isEmpty();

    world.policy.setSpec(Healings.policy(POLICY).getSpec());
    world.runFor(1);
    assertThat(reason()).isEqualTo("NodeCondition");
  }

  @ParameterizedTest
  @ValueSource(strings = {"joined", "rebooted", "reconnected"})
  void aNodeHasFifteenMinutesToBecomeReady(String start) {
    switch (start) {
      case "joined" -> world.edit("n5", node -> node.getMetadata().setUid("new"));
      case "rebooted" ->
          world.edit(
              "n5",
              node ->
                  node.getStatus()
                      .setNodeInfo(new NodeSystemInfoBuilder().withBootID("new").build()));
      default -> {
        world.setCondition("n5", "Ready", "Unknown", "");
        world.runFor(1);
      }
    }
    world.setCondition("n5", "Ready", "False", "");
    world.runFor(895);
    assertThat(reason()).isEmpty();
    world.runFor(10);
    assertThat(reason()).isEqualTo("NotReady");
  }

  @Test
  void aConditionOfANewNodeCountsOnceItHasShownNoFault() {
    world.edit(
        "n5",
        node -> {
          node.getMetadata().setUid("new");
          node.getMetadata().setCreationTimestamp(world.now.toString());
        });
    for (var status : List.of("", "Unknown", "False", "True")) {
      world.setCondition("n5", "GpuHealthy", status, "");
      world.runFor(30);
      assertThat(reason()).isEmpty();
    }

    world.setCondition("n5", "GpuHealthy", "False", "");
    world.runFor(1);
    assertThat(reason()).isEqualTo("NodeCondition");
  }

  @Test
  void aValueFromBeforeARebootDoesNotEndTheTimeToStart() {
    world.setCondition("n5", "GpuHealthy", "True", "");
    world.edit(
        "n5",
        node ->
            node.getStatus().setNodeInfo(new NodeSystemInfoBuilder().withBootID("new").build()));
    world.runFor(10);
    world.setCondition("n5", "GpuHealthy", "False", "");
    world.runFor(880);
    assertThat(reason()).isEmpty();
    world.runFor(20);
    assertThat(reason()).isEqualTo("NodeCondition");
  }

  @Test
  void aCordonedNodeMayBeNotReady() {
    world.edit("n5", node -> node.getSpec().setUnschedulable(true));
    world.setCondition("n5", "Ready", "False", "");
    world.runFor(30);
    assertThat(reason()).isEmpty();
  }

  @Test
  void aNodeThatShutsDownIsNotDegraded() {
    world.setCondition(
        "n5", new ReportedCondition("Ready", "False", "KubeletNotReady", "node is shutting down"));
    world.runFor(30);
    assertThat(reason()).isEmpty();
  }

  @Test
  void aConditionOfAllNodesStartsNoHealingAndDoesNotHinderThatOfADeadNode() {
    world.members.keySet().forEach(name -> world.setCondition(name, "KernelDeadlock", "True", ""));
    world.runFor(60);
    world.podNetwork.probesByAgent.clear();
    world.lose("n1");
    world.runFor(5);

    assertThat(world.attempts).containsExactly("EXECUTE cordon n1");
    assertThat(world.result().findings().lostNodes()).containsExactly("n1");
    assertThat(world.podNetwork.probesByAgent).as("the canaries are still probed").isNotEmpty();
  }
}
