package io.kserf.healing.permission;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.Taint;
import io.kserf.api.v1alpha1.healing.BlockedBy;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingSpecBuilder;
import io.kserf.healing.Healings;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.diagnosis.NodeHealthBuilder;
import io.kserf.healing.evidence.Evidence.MemberState;
import io.kserf.healing.permission.Permission.Held;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PermissionsTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

  private final Permissions permissions = Healings.permissionsAt(NOW);
  private final NodeHealth down = Healings.lost("n0", Diagnosis.NODE_DOWN, NOW);
  private final List<NodeHealth> nodes = new ArrayList<>(List.of(down));
  private final List<SerfHealing> healings = new ArrayList<>();

  private HealingBudget budget(String limits) {
    return new HealingBudget(
        Healings.policy("limits: " + limits), nodes.size(), nodes, healings, NOW);
  }

  private Optional<BlockedBy> blocker(String limits) {
    return permissions.permit(new Action.StartHealing(budget(limits), down)) instanceof Held held
        ? Optional.of(held.reason().blockedBy())
        : Optional.empty();
  }

  @Test
  void aPercentageIsRoundedUp() {
    IntStream.range(1, 6).forEach(i -> nodes.add(Healings.alive("n" + i, NOW)));

    assertThat(budget("{maxUnhealthy: 20%}").maxUnhealthy()).isEqualTo(2);
  }

  @Test
  void anUnreachableNodeCountsButACrashedAgentDoesNot() {
    nodes.add(Healings.lost("n1", Diagnosis.AGENT_DOWN, NOW));
    assertThat(blocker("{maxUnhealthy: 1}")).isEmpty();

    nodes.add(Healings.lost("n2", Diagnosis.UNREACHABLE, NOW));
    assertThat(blocker("{maxUnhealthy: 1}")).hasValue(BlockedBy.STORM);
  }

  @Test
  void aNodeThatIsNotReadyCountsIfItsMemberHasFailedButNotWhileItJoins() {
    var joining = NodeHealthBuilder.builder(Healings.alive("n1", NOW)).member(MemberState.ABSENT);
    nodes.add(notReady(joining.build()));
    assertThat(blocker("{maxUnhealthy: 1}")).isEmpty();

    nodes.add(notReady(Healings.lost("n2", Diagnosis.AGENT_DOWN, NOW)));
    assertThat(blocker("{maxUnhealthy: 1}")).hasValue(BlockedBy.STORM);
  }

  static Stream<Consumer<Node>> intendedAbsences() {
    return Stream.of(
        node -> node.getMetadata().setDeletionTimestamp(NOW.toString()),
        node -> node.getMetadata().setAnnotations(Map.of("kserf.io/paused", "true")),
        node ->
            node.getSpec()
                .setTaints(
                    List.of(new Taint("NoSchedule", "ToBeDeletedByClusterAutoscaler", null, "1"))));
  }

  @ParameterizedTest
  @MethodSource("intendedAbsences")
  void aNodeThatIsAwayOnPurposeCountsNeitherAsUnhealthyNorTowardsTheTotal(Consumer<Node> mark) {
    IntStream.range(1, 5).forEach(i -> nodes.add(Healings.alive("n" + i, NOW)));
    nodes.add(Healings.lost("n5", Diagnosis.NODE_DOWN, NOW));
    mark.accept(nodes.getLast().node());

    assertThat(budget("{}").summary())
        .isEqualTo(
            "1 of 5 nodes are unhealthy, and the limit is 1; nodes that are cordoned or away on purpose: 1");
    assertThat(blocker("{maxUnhealthyPerZone: 1}")).isEmpty();
  }

  @Test
  void aNodeThatIsOnlyExcludedFromHealingCounts() {
    nodes.add(Healings.lost("n1", Diagnosis.NODE_DOWN, NOW));
    nodes
        .getLast()
        .node()
        .getMetadata()
        .setAnnotations(Map.of("cluster.x-k8s.io/skip-remediation", ""));

    assertThat(blocker("{maxUnhealthy: 1}")).hasValue(BlockedBy.STORM);
  }

  @Test
  void aCordonedNodeCountsOnlyAgainstTheHealingOfCordonedNodes() {
    nodes.add(Healings.lost("n1", Diagnosis.NODE_DOWN, NOW));
    nodes.getLast().node().getSpec().setUnschedulable(true);
    assertThat(blocker("{maxUnhealthy: 1, maxUnhealthyPerZone: 1}")).isEmpty();

    down.node().getSpec().setUnschedulable(true);
    assertThat(blocker("{maxUnhealthy: 1}")).hasValue(BlockedBy.STORM);
    assertThat(blocker("{maxUnhealthy: 2, maxUnhealthyPerZone: 1}")).hasValue(BlockedBy.ZONE_LIMIT);
  }

  @Test
  void noStepActsOnAMachineThatWasCordonedAndShutDown() {
    var policy =
        Healings.policy(
            "steps: [{taint: {}}, {fence: {}}, {after: 0s, job: {}}, {deleteMachine: {}}]");
    down.node().getSpec().setUnschedulable(true);
    var left = NodeHealthBuilder.builder(down).member(MemberState.ABSENT).build();
    var verdict = Healings.verdict(policy, left, Permission.ALLOWED, left.awaySince(), NOW);

    assertThat(IntStream.range(0, 4))
        .map(
            step ->
                permissions.allows(
                    new Action.RunStep(Healings.of(policy, "n0", NOW), step, verdict)))
        .containsExactly(true, true, false, false);
  }

  private static NodeHealth notReady(NodeHealth health) {
    var ready = new NodeConditionBuilder().withType("Ready").withStatus("False").build();
    health.node().getStatus().setConditions(List.of(ready));
    return health;
  }

  @Test
  void aNodeThatIsBackCountsUntilItsHealingIsOver() {
    nodes.add(Healings.alive("n1", NOW));
    healings.add(Healings.of(Healings.policy("{}"), "n1", NOW));

    assertThat(blocker("{maxUnhealthy: 1}")).hasValue(BlockedBy.STORM);
  }

  @Test
  void theLimitOfAZoneCountsOnlyThatZone() {
    var other = Healings.lost("n1", Diagnosis.NODE_DOWN, NOW);
    nodes.add(other);
    assertThat(blocker("{maxUnhealthy: 5, maxUnhealthyPerZone: 1}")).hasValue(BlockedBy.ZONE_LIMIT);

    other.node().getMetadata().setLabels(Map.of("topology.kubernetes.io/zone", "b"));
    assertThat(blocker("{maxUnhealthy: 5, maxUnhealthyPerZone: 1}")).isEmpty();
  }

  @Test
  void theStartRateCountsTheLastMinute() {
    healings.add(Healings.of(Healings.policy("{}"), "n1", NOW.minusSeconds(61)));
    assertThat(blocker("{maxStartsPerMinute: 1}")).isEmpty();

    healings.add(Healings.of(Healings.policy("{}"), "n2", NOW.minusSeconds(59)));
    assertThat(blocker("{maxStartsPerMinute: 1}")).hasValue(BlockedBy.START_RATE);
  }

  @Test
  void theCooldownHoldsOnlyDelayedHooksAndStepsThatCannotBeUndone() {
    var budget = budget("{cooldown: 5m}");
    var policy =
        Healings.policy(
            "steps: [{taint: {}}, {cordon: {}}, {event: {name: lost}}, {evict: {}}, {taint: {effect: NoExecute}}, {after: 0s, webhook: {url: 'https://a'}}, {webhook: {url: 'https://a'}}]");
    var cooldown =
        (Held)
            permissions.permit(
                new Action.ContinueHealing(budget, down, Optional.of(NOW.minusSeconds(299))));
    var healing = Healings.of(policy, "n0", NOW);
    var verdict = Healings.verdict(policy, down, cooldown, down.awaySince(), NOW);

    assertThat(cooldown.message()).endsWith("until 2026-01-01T12:00:01Z");
    assertThat(IntStream.range(0, 7))
        .map(
            step -> permissions.permit(new Action.RunStep(healing, step, verdict)).equals(cooldown))
        .containsExactly(false, false, false, true, true, true, false);
    assertThat(
            permissions.allows(
                new Action.ContinueHealing(budget, down, Optional.of(NOW.minusSeconds(300)))))
        .isTrue();
  }

  @Test
  void aControlPlaneNodeWaitsForAnotherEvenOfAnotherPolicy() {
    var otherPolicy = Healings.policy("{}");
    otherPolicy.getMetadata().setUid("other");
    var other = Healings.of(otherPolicy, "n1", NOW);
    other.setSpec(SerfHealingSpecBuilder.builder(other.getSpec()).controlPlane(true).build());
    healings.add(other);
    assertThat(blocker("{}")).isEmpty();

    down.node().getMetadata().setLabels(Map.of("node-role.kubernetes.io/control-plane", ""));
    assertThat(blocker("{}")).hasValue(BlockedBy.CONTROL_PLANE);

    other.getMetadata().setLabels(Map.of(SerfHealing.FINISHED_LABEL, "true"));
    assertThat(blocker("{}")).as("a finished healing, restored without its status").isEmpty();
  }
}
