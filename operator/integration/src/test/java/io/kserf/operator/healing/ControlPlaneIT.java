package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.HealingFixture.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.api.v1alpha1.healing.BlockedBy;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.fixtures.OwnOperator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Two operators, each with its own namespace and cluster, on one Kubernetes cluster. */
@ResourceLock("control-plane")
@OwnOperator
@Tag("full")
class ControlPlaneIT {
  private static final String POLICY = QUICK + ", steps: [{cordon: {}}]";

  @RegisterExtension final HealingFixture one = new HealingFixture("one-");
  @RegisterExtension final HealingFixture other = new HealingFixture("other-");

  @Test
  void twoPoliciesNeverHealTwoControlPlaneNodesAtOnce() {
    var both = List.of(one, other);
    for (var cluster : both) {
      cluster.fixture.api.kubectl(
          "label", "node", cluster.full("d"), "node-role.kubernetes.io/control-plane=");
      cluster.policy("heal", POLICY);
    }

    both.forEach(cluster -> cluster.die("d"));

    await().atMost(SOON).until(() -> isCordoned(one) || isCordoned(other));
    var first = isCordoned(one) ? one : other;
    var second = first.equals(one) ? other : one;
    await().atMost(SOON).until(() -> waitsForTheControlPlane(second));
    assertThat(isCordoned(second)).isFalse();

    first.comeBack("d");
    second.awaitSteps("heal", StepPhase.DONE);
    assertThat(isCordoned(first)).isFalse();
  }

  private static boolean isCordoned(HealingFixture cluster) {
    return Boolean.TRUE.equals(cluster.node("d").getSpec().getUnschedulable());
  }

  /** If both policies have created a healing at the same time, one of the healings waits. */
  private static boolean waitsForTheControlPlane(HealingFixture cluster) {
    return cluster.status("heal").pendingNodes().stream()
            .anyMatch(node -> node.blockedBy() == BlockedBy.CONTROL_PLANE)
        || cluster
            .healing("heal")
            .map(SerfHealing::getStatus)
            .filter(status -> status.blockedBy() == BlockedBy.CONTROL_PLANE)
            .isPresent();
  }
}
