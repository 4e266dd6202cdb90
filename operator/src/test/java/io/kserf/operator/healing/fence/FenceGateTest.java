package io.kserf.operator.healing.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.WaitingFor;
import io.kserf.api.v1alpha1.healing.SerfFenceStatusBuilder;
import io.kserf.operator.healing.Healings;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.diagnosis.NodeHealthBuilder;
import io.kserf.operator.healing.diagnosis.NodeHealthEvaluator.Finding;
import io.kserf.operator.healing.fence.FenceEffect.Quorum;
import io.kserf.operator.kubernetes.leadership.Leadership;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FenceGateTest {
  private static final Instant NOW = FenceWorld.START;
  private static final String METHODS = "methods: [%s]".formatted(FenceWorld.REDFISH);

  private SerfFence fence = requested("n1", METHODS);
  private NodeHealth health = Healings.lost("n1", Diagnosis.NODE_DOWN, NOW.minusSeconds(60));
  private Instant waitingSince = NOW.minusSeconds(60);
  private Instant observedAt = NOW;
  private Optional<String> block = Optional.empty();
  private Quorum quorum = new Quorum(3, 2);
  private List<SerfFence> fences = List.of();
  private Leadership leadership = Leadership.SOLE;

  private static SerfFence requested(String node, String settings) {
    var fence = FenceWorld.fence(node + "-fence-1", node, "{%s}".formatted(settings));
    fence.setStatus(SerfFenceStatusBuilder.builder().phase(Phase.REQUESTED).build());
    return fence;
  }

  private FenceGate gate() {
    var policy = Healings.policy("{}").getSpec();
    var evidence =
        new FenceEvidence(
            health, observedAt, Optional.of(waitingSince), block, true, policy, List.of());
    return new FenceGate(
        fence, evidence, health.node(), quorum, Optional.empty(), fences, leadership, NOW);
  }

  private Optional<WaitingFor> obstacle() {
    return gate().check(Optional.empty()).map(FenceGate.Obstacle::waitingFor);
  }

  @Test
  void theDelayMustHavePassedWhenTheEvidenceWasCollected() {
    waitingSince = NOW.minusSeconds(30);
    assertThat(obstacle()).isEmpty();
    observedAt = NOW.minusSeconds(1);
    assertThat(obstacle()).contains(WaitingFor.DELAY);
  }

  @Test
  void theNodeMustBeDownByRecentEvidenceAndItsLeaseMustBeOverdue() {
    observedAt = NOW.minusSeconds(5);
    assertThat(obstacle()).contains(WaitingFor.EVIDENCE);
    observedAt = NOW;
    health =
        NodeHealthBuilder.builder(health)
            .finding(new Finding(Diagnosis.NODE_DOWN, "", true, false))
            .build();
    assertThat(obstacle()).contains(WaitingFor.EVIDENCE);
    health = Healings.lost("n1", Diagnosis.AGENT_DOWN, NOW);
    assertThat(obstacle()).contains(WaitingFor.EVIDENCE);
  }

  @Test
  void aBlockOfThePolicyOrACordonOfAUserClosesTheGate() {
    block = Optional.of("a storm");
    assertThat(obstacle()).contains(WaitingFor.LIMIT);
    block = Optional.empty();
    health.node().getSpec().setUnschedulable(true);
    assertThat(obstacle()).contains(WaitingFor.LIMIT);
  }

  @Test
  void aControlPlaneNodeNeedsPermissionAndAMajorityWithoutIt() {
    health.node().getMetadata().getLabels().put("node-role.kubernetes.io/control-plane", "");
    assertThat(obstacle()).contains(WaitingFor.USER);
    fence = requested("n1", METHODS + ", allowControlPlane: true");
    assertThat(obstacle()).isEmpty();
    quorum = new Quorum(4, 2);
    assertThat(obstacle()).contains(WaitingFor.EVIDENCE);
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
    assertThat(obstacle()).contains(WaitingFor.USER);
  }

  @Test
  void anotherFenceContendsForTheLimitOnceItHasItsFinalizer() {
    var other = requested("n2", METHODS);
    fences = List.of(fence, other);
    fence.getMetadata().setFinalizers(List.of(Fences.FINALIZER));
    assertThat(gate().isContended()).isFalse();
    other.getMetadata().setFinalizers(List.of(Fences.FINALIZER));
    assertThat(gate().isContended()).isTrue();
  }
}
