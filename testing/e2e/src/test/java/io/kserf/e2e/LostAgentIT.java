package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * An agent stops while its node keeps running. Kubernetes starts a new agent, which rejoins the
 * cluster.
 */
@ExtendWith(OnCluster.class)
@Order(4)
final class LostAgentIT {
  private final Fleet fleet;
  private Pod lost;

  LostAgentIT(Fleet fleet) {
    this.fleet = fleet;
  }

  /** A native agent can be ready before the pod that it replaces is gone. */
  @BeforeEach
  void chooseOne() {
    lost = fleet.agents().stream().filter(pod -> !pod.isMarkedForDeletion()).toList().getFirst();
  }

  @Test
  @Order(1)
  void aPodThatIsDeletedLeavesAndANewOneTakesItsPlace() {
    fleet.api.resource(lost).delete();

    fleet.times.until(
        "agent's pod deleted, another alive",
        () -> isReady(successor()) && !uid(successor()).equals(uid(lost)) && fleet.isWhole());
  }

  @Test
  @Order(2)
  void aContainerThatIsKilledStartsAgain() {
    var container = container(lost);

    fleet.killContainer(lost);

    fleet.times.until(
        "agent's container killed, alive again",
        () ->
            container(successor()).getRestartCount() > container.getRestartCount()
                && isReady(successor())
                && fleet.isWhole());
    assertThat(uid(successor())).isEqualTo(uid(lost));
  }

  /** The node's current pod, which is the lost pod until a replacement exists. */
  private Pod successor() {
    return fleet.agents().stream()
        .filter(pod -> node().equals(pod.getSpec().getNodeName()))
        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
        .findFirst()
        .orElse(lost);
  }

  private String node() {
    return lost.getSpec().getNodeName();
  }

  private static boolean isReady(Pod pod) {
    var containers = pod.getStatus().getContainerStatuses();
    return !containers.isEmpty() && containers.getFirst().getReady();
  }

  private static String uid(Pod pod) {
    return pod.getMetadata().getUid();
  }

  private static ContainerStatus container(Pod pod) {
    return pod.getStatus().getContainerStatuses().getFirst();
  }
}
