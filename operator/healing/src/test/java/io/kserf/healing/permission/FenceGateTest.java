package io.kserf.healing.permission;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.api.v1alpha1.healing.SerfFenceStatusBuilder;
import io.kserf.healing.Healings;
import io.kserf.healing.actions.fence.FenceWorld;
import io.kserf.healing.diagnosis.Finding;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.diagnosis.NodeHealthBuilder;
import io.kserf.healing.evidence.Evidence;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.operator.common.leadership.Leadership;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class FenceGateTest {
  private static final Instant NOW = FenceWorld.START;
  private static final String METHODS = "methods: [%s]".formatted(FenceWorld.REDFISH);

  private SerfFence fence = requested("n1", METHODS);
  private NodeHealth health = Healings.lost("n1", Diagnosis.NODE_DOWN, NOW.minusSeconds(60));
  private Instant waitingSince = NOW.minusSeconds(60);
  private Instant observedAt = NOW;
  private Permission block = Permission.ALLOWED;
  private Quorum quorum = new Quorum(3, 2, List.of());
  private List<SerfFence> fences = List.of();
  private Leadership leadership = Leadership.SOLE;

  private static SerfFence requested(String node, String settings) {
    var fence = FenceWorld.fence(node + "-fence-1", node, "{%s}".formatted(settings));
    fence.setStatus(SerfFenceStatusBuilder.builder().phase(Phase.REQUESTED).build());
    return fence;
  }

  private Permission permit(Function<FenceState, Action> action) {
    var verdict =
        Healings.verdict(
            Healings.policy("{}"), health, block, Optional.of(waitingSince), observedAt);
    var state =
        new FenceState(
            fence, Optional.of(verdict), health.node(), false, false, quorum, null, null, fences);
    return new Permissions(leadership, () -> NOW).permit(action.apply(state));
  }

  private Optional<HoldReason> obstacle() {
    return permit(Action.TurnMachineOff::new) instanceof Held held
        ? Optional.of(held.reason())
        : Optional.empty();
  }

  @Test
  void theDelayMustHavePassedWhenTheEvidenceWasCollected() {
    waitingSince = NOW.minusSeconds(30);
    assertThat(obstacle()).isEmpty();
    observedAt = NOW.minusSeconds(1);
    assertThat(obstacle()).contains(HoldReason.DELAY);
  }

  @Test
  void theNodeMustBeDownByRecentEvidenceAndItsLeaseMustBeOverdue() {
    observedAt = NOW.minusSeconds(5);
    assertThat(obstacle()).contains(HoldReason.OUTDATED_EVIDENCE);
    observedAt = NOW;
    health =
        NodeHealthBuilder.builder(health)
            .finding(new Finding(Diagnosis.NODE_DOWN, "", true, false))
            .build();
    assertThat(obstacle()).contains(HoldReason.LEASE_NOT_OVERDUE);
    health = Healings.lost("n1", Diagnosis.AGENT_DOWN, NOW);
    assertThat(obstacle()).contains(HoldReason.NOT_DOWN);
  }

  @Test
  void aMachineThatHasShutDownKeepsItsTimeToReboot() {
    health = NodeHealthBuilder.builder(health).member(Evidence.MemberState.ABSENT).build();
    assertThat(obstacle()).contains(HoldReason.MAY_BE_BACK);
    health =
        NodeHealthBuilder.builder(health).awaySince(Optional.of(NOW.minusSeconds(300))).build();
    assertThat(obstacle()).isEmpty();
  }

  @Test
  void aBlockOfThePolicyOrACordonOfAUserClosesTheGate() {
    block = new Held(HoldReason.STORM, "");
    assertThat(obstacle()).contains(HoldReason.STORM);
    block = Permission.ALLOWED;
    health.node().getSpec().setUnschedulable(true);
    assertThat(obstacle()).contains(HoldReason.CORDONED);
  }

  @Test
  void aControlPlaneNodeNeedsPermissionAndAMajorityWithoutIt() {
    health.node().getMetadata().getLabels().put("node-role.kubernetes.io/control-plane", "");
    assertThat(obstacle()).contains(HoldReason.NEEDS_USER);
    fence = requested("n1", METHODS + ", allowControlPlane: true");
    assertThat(obstacle()).isEmpty();
    quorum = new Quorum(4, 2, List.of());
    assertThat(obstacle()).contains(HoldReason.QUORUM);
  }

  @Test
  void theLeaderDoesNotTurnOffItsOwnMachine() {
    leadership =
        new Leadership() {
          @Override
          public boolean leads() {
            return true;
          }

          @Override
          public boolean isExclusive() {
            return true;
          }

          @Override
          public Optional<String> nodeOfOtherLeader() {
            return Optional.empty();
          }

          @Override
          public Optional<String> node() {
            return Optional.of("n1");
          }
        };
    assertThat(obstacle()).contains(HoldReason.NEEDS_USER);
  }

  @Test
  void anotherFenceContendsForTheLimitOnceItHasItsFinalizer() {
    var other = requested("n2", METHODS);
    fences = List.of(fence, other);
    fence.getMetadata().setFinalizers(List.of(SerfFence.FINALIZER));
    assertThat(permit(Action.ClaimFence::new)).isEqualTo(Permission.ALLOWED);
    other.getMetadata().setFinalizers(List.of(SerfFence.FINALIZER));
    assertThat(permit(Action.ClaimFence::new)).isInstanceOf(Held.class);
  }
}
