package io.kserf.healing.actions.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.permission.NodeExemption;
import io.kserf.operator.common.resources.Problem;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PolicyLogTest {
  private static final String SPEC =
      "{steps: [{cordon: {}}, {after: 20s, evict: {}}], recovery: {stableFor: 5s}}";

  private PolicyWorld world = new PolicyWorld(SPEC);

  private String log() {
    return String.join("\n", world.log.lines());
  }

  @Test
  void aHealthyClusterLogsNothingEvenIfAnAgentOrTheOperatorRestarts() {
    world.runFor(60);
    world.setMember("n1", ObservedMemberStatus.LEFT, false);
    world.silentAgents.add("n1");
    world.runFor(5);
    world.restore("n1");
    world.restartOperator();
    world.runFor(60);

    assertThat(world.log.lines()).isEmpty();
  }

  @Test
  void anIncidentWithAStormIsToldInOrder() {
    world.lose("n1");
    world.runFor(5);
    world.lose("n2");
    world.runFor(30);
    world.restore("n2");
    world.runFor(60);
    world.restore("n1");
    world.runFor(10);

    assertThat(log())
        .containsSubsequence(
            "node n1 is Unreachable: 4 of 4 agents",
            "node n1: pods marked not ready",
            "node n1 is NodeDown: 4 of 4 agents report its member as failed; none of 3 agents can reach its port",
            "node n1: step cordon is Done; the node is NodeDown",
            "all healings are held (Storm): 2 of 5 nodes are unhealthy, and the limit is 1",
            "node n1: step evict is held (Storm)",
            "node n2: its healing is held (Storm)",
            "node n2 is Healthy",
            "healings are allowed again",
            "node n1: step evict is held (Waiting)",
            "so 50 s are left",
            "node n1: step evict is Done",
            "node n1 is Healthy",
            "node n1: step cordon is Reverted",
            "node n1: Recovered")
        .containsOnlyOnce("node n2: its healing is held");
  }

  @Test
  void aQuickStepLogsItsRefusalsButNotItsProgress() {
    world.outcomes.add(new StepOutcome.Running("being sent"));
    world.outcomes.addAll(Collections.nCopies(2, new StepOutcome.Retry("forbidden")));
    world.lose("n1");
    world.runFor(10);

    assertThat(log())
        .doesNotContain("being sent")
        .containsOnlyOnce("forbidden")
        .containsOnlyOnce("step cordon is Done");
  }

  @Test
  void aFenceThatCannotBeCreatedIsLoggedByItsHealing() {
    world = new PolicyWorld("steps: [{after: 30s, fence: {}}]");
    world.outcomes.addAll(Collections.nCopies(3, new StepOutcome.Retry("forbidden")));
    world.lose("n1");
    world.runFor(10);

    assertThat(log()).containsOnlyOnce("step fence is Running (forbidden)");
  }

  @Test
  void aStateThatLastsIsNotRepeated() {
    world.lose("n1", "n2");
    world.runFor(30);
    var before = world.log.lines();
    world.runFor(300);

    assertThat(world.log.lines()).isEqualTo(before);
  }

  @Test
  void aPauseExplainsWhyNothingHappens() {
    world.edit(
        "n1", it -> it.getMetadata().getAnnotations().put(NodeExemption.PAUSED_ANNOTATION, "true"));
    world.lose("n1");
    world.runFor(10);

    assertThat(log())
        .contains(
            "node n1: its pods, connections and conditions are left alone: paused by the annotation",
            "node n1: its healing is held (Paused)");
  }

  @Test
  void anOperatorWithoutAMajoritySaysSoOnce() {
    world.lose("n1", "n2", "n3");
    world.runFor(30);

    assertThat(log())
        .containsOnlyOnce("no node is diagnosed, because the operator reaches 2 of 5 agents")
        .doesNotContain("node n5");
  }

  @Test
  void aLeaseThatCannotBeReadIsReportedInTheLogAndInTheStatus() {
    world.answersLeaseReads = false;
    world.lose("n1");
    world.runFor(15);
    var status =
        new PolicyStatusFactory(world.policy, world.now)
            .of(world.result(), Optional.empty(), List.of(), List.of(), List.of());

    assertThat(log()).contains("node n1: its healing is held (OutdatedEvidence)");
    assertThat(status.condition("HealingAllowed").orElseThrow())
        .returns(Condition.Status.FALSE, Condition::status)
        .matches(it -> it.message().contains("Leases"));
  }

  @Tag("scale")
  @Test
  void aStormAmongFiveThousandNodesLogsABoundedAmount() {
    world = new PolicyWorld(SPEC, 5_000);
    world.lose(IntStream.rangeClosed(3_001, 5_000).mapToObj(i -> "n" + i).toArray(String[]::new));
    world.runFor(80);

    assertThat(world.log.lines()).hasSizeLessThan(300);
    assertThat(log())
        .containsOnlyOnce("all healings are held (Storm): 2000 of 5000")
        .contains(
            "further lines about held actions were left out in the last minute (Storm: 1970)",
            "is NodeDown");
  }

  @Test
  void aProblemOfThePolicyIsLoggedOnceIfItLasts() {
    var conditions = new PolicyConditionLog(world.log, world.policy, () -> world.now);
    var status =
        new PolicyStatusFactory(world.policy, world.now)
            .notReady(Problem.temporary("Connecting", "no agent answers"));
    conditions.update(status);
    assertThat(world.log.lines()).isEmpty();

    world.runFor(60);
    conditions.update(status);
    conditions.update(status);
    assertThat(world.log.lines())
        .containsExactly("SerfHealingPolicy heal: Ready is False (Connecting): no agent answers");
  }

  @Test
  void slowReadsOfLeasesAreLogged() {
    world.lose("n1");
    world.runFor(1);
    world.tick = Duration.ofSeconds(3);
    world.runFor(9);
    world.tick = Duration.ofMillis(500);
    world.runFor(3);

    assertThat(log())
        .containsSubsequence("fails or takes over 2 s", "the reads of Leases no longer hold");
  }
}
