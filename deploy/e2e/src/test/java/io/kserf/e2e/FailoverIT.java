package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The pods of a StatefulSet move to another node when their node loses power, one of them with its
 * disk. Kubernetes alone never moves them. The lost node also runs the leading operator.
 */
@ExtendWith(OnCluster.class)
@Order(6)
final class FailoverIT {
  private static final Path RESOURCES = Repository.path("deploy/e2e/failover.yaml");

  private final Fleet fleet;
  private String node;

  FailoverIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @BeforeEach
  void theNodeUsesItsDisk() throws IOException {
    fleet.cluster.requireDisks();
    node = fleet.nodeOfLeadingOperator();
    var resources = Files.createTempFile("failover", ".yaml");
    Files.writeString(resources, Files.readString(RESOURCES).replace("NODE]", node + "]"));
    fleet.kubectl("apply", "-f", resources.toString());
    Files.delete(resources);
    fleet.times.until(
        "failover.yaml applied, the node uses its disk",
        () ->
            fleet.isSettled()
                && isReadyOn(node, "database-0")
                && isReadyOn(node, "diskless-0")
                && !disks().isEmpty());
  }

  /** The volume is deleted only after its claim, and the claim only after the pod. */
  @AfterEach
  void deleteAll() {
    fleet.kubectl("delete", "--ignore-not-found", "--wait=false", "-f", RESOURCES.toString());
    fleet.kubectl("delete", "--ignore-not-found", "--wait=false", "pvc", "data-database-0");
  }

  @Test
  void podsAndTheirDisksMoveWhenTheMachineIsOff() {
    fleet.times.note("leaders before the cut of " + node, fleet.leaders().toString());
    var cut = Instant.now();
    var loss = fleet.times.after("power cut, with a policy that releases the node");
    fleet.cluster.cutPower(node);
    loss.expect("SerfCluster: Failed", () -> fleet.isUnhealthy(node))
        .expect("machine off, pods released", this::isOutOfService)
        .expect("pod scheduled elsewhere", () -> isScheduledElsewhere("diskless-0"))
        .expect("pod ready elsewhere", () -> isReadyElsewhere("diskless-0"))
        .expect("pod with a disk ready elsewhere", () -> isReadyElsewhere("database-0"))
        .await();
    assertThat(isOutOfService()).isTrue();

    var end = fleet.times.after("power back");
    fleet.cluster.boot(node);
    end.expect("the node gets pods again", () -> disks().isEmpty() && !isOutOfService())
        .expect("the healing has ended", () -> healing().outcome() == HealingOutcome.RECOVERED)
        .await();
    assertThat(healing().steps().getLast().detail())
        .as("outOfService reports a machine that has not rebooted")
        .isNull();
    fleet.awaitRecovery(node, cut);
  }

  private SerfHealingStatus healing() {
    return fleet
        .api
        .resources(SerfHealing.class)
        .withField("spec.policy.name", "failover")
        .withField("spec.node.name", node)
        .list()
        .getItems()
        .getFirst()
        .getStatus();
  }

  private boolean isScheduledElsewhere(String name) {
    var pod = fleet.api.pods().inNamespace(Fleet.NAMESPACE).withName(name).get();
    return pod != null
        && pod.getSpec().getNodeName() != null
        && !pod.getSpec().getNodeName().equals(node);
  }

  /** The program that uses the disk exits if a line that it wrote is missing. */
  private boolean isReadyElsewhere(String pod) {
    return fleet.nodes().stream()
        .filter(other -> !other.equals(node))
        .anyMatch(other -> isReadyOn(other, pod));
  }

  private boolean isReadyOn(String where, String name) {
    var pod = fleet.api.pods().inNamespace(Fleet.NAMESPACE).withName(name).get();
    return pod != null
        && where.equals(pod.getSpec().getNodeName())
        && pod.getMetadata().getDeletionTimestamp() == null
        && Readiness.isPodReady(pod);
  }

  private List<String> disks() {
    var disks = node().getStatus().getVolumesInUse();
    return disks == null ? List.of() : disks;
  }

  private boolean isOutOfService() {
    return node().getSpec().getTaints().stream()
        .anyMatch(taint -> taint.getKey().equals("node.kubernetes.io/out-of-service"));
  }

  private Node node() {
    return fleet.api.nodes().withName(node).get();
  }
}
