package io.kserf.healing.permission;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeExemptionTest {
  private static final Duration LATELY = Duration.ofSeconds(10);

  private static NodeBuilder node() {
    return new NodeBuilder()
        .withNewMetadata()
        .withName("n1")
        .endMetadata()
        .withNewSpec()
        .endSpec()
        .withNewStatus()
        .endStatus();
  }

  private static Node tainted(String key) {
    return node().editSpec().addNewTaint("NoSchedule", key, null, "").endSpec().build();
  }

  private static NodeBuilder with(NodeBuilder node, String condition, String status) {
    return node.editStatus()
        .addNewCondition()
        .withType(condition)
        .withStatus(status)
        .endCondition()
        .endStatus();
  }

  private static Node annotated(String name) {
    return node().editMetadata().withAnnotations(Map.of(name, "")).endMetadata().build();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "medik8s.io/drain",
        "kubevirt.io/drain",
        "aws-node-termination-handler/scheduled-maintenance"
      })
  void aNodeThatAnotherToolHasTaintedIsExemptAndStaysCordoned(String key) {
    var node = tainted(key);

    assertThat(NodeExemption.of(node, LATELY)).get().asString().contains("taint " + key);
    assertThat(NodeExemption.requiringCordon(node)).isPresent();
  }

  /** If the tool cancels, it removes only its taint, and the node would stay cordoned. */
  @ParameterizedTest
  @ValueSource(strings = {"ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupted"})
  void aToolThatOnlyTaintsANodeNeedsNoCordon(String key) {
    assertThat(NodeExemption.of(tainted(key), LATELY)).isPresent();
    assertThat(NodeExemption.requiringCordon(tainted(key))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = "MaintenanceInProgress")
  void aNodeUnderMaintenanceIsLeftAloneWhileItsConditionIsTrue(String type) {
    assertThat(NodeExemption.of(with(node(), type, "True").build(), LATELY))
        .get()
        .asString()
        .contains("condition " + type);
    assertThat(NodeExemption.of(with(node(), type, "False").build(), LATELY)).isEmpty();
    assertThat(NodeExemption.of(with(node(), type, "Unknown").build(), LATELY)).isEmpty();
  }

  @Test
  void aNodeWhoseMaintenanceIsOnlyPlannedIsHealed() {
    var planned = with(node(), "MaintenancePlanned", "True").build();

    assertThat(NodeExemption.of(planned, LATELY)).isEmpty();
    assertThat(NodeExemption.requiringCordon(planned)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DrainInProgress", "Drained"})
  void aDrainedNodeIsExemptOnlyWhileItIsCordoned(String type) {
    var drained = with(node(), type, "True");
    assertThat(NodeExemption.of(drained.build(), LATELY)).isEmpty();

    var cordoned = drained.editSpec().withUnschedulable(true).endSpec().build();
    assertThat(NodeExemption.of(cordoned, LATELY)).get().asString().contains("condition " + type);
  }

  @ParameterizedTest
  @CsvSource({
    "2026-01-01T11:00:00Z, 2026-01-01T12:00:00Z, false",
    "2026-01-01T11:00:00Z, , false",
    "2026-01-01T13:00:00Z, 2026-01-01T12:00:00Z, true"
  })
  void underAHealingsOwnCordonOnlyALaterDrainCounts(
      String drainedAt, String cordonedAt, boolean counts) {
    var node =
        node()
            .editMetadata()
            .addToAnnotations(NodeExemption.APPLIED_STEPS_PREFIX + "uid", "cordon")
            .endMetadata()
            .editSpec()
            .withUnschedulable(true)
            .addNewTaint("NoSchedule", "node.kubernetes.io/unschedulable", cordonedAt, "")
            .endSpec()
            .editStatus()
            .addNewCondition()
            .withType("Drained")
            .withStatus("True")
            .withLastTransitionTime(drainedAt)
            .endCondition()
            .endStatus()
            .build();

    assertThat(NodeExemption.of(node, LATELY).isPresent()).isEqualTo(counts);
    assertThat(NodeExemption.requiringCordon(node).isPresent()).isEqualTo(counts);
  }

  /**
   * The kubelet reports at shutdown that it drains the node, and the condition stays while the
   * machine is off.
   */
  @Test
  void aMachineThatWasShutDownIsHealed() {
    var down =
        with(with(node(), "DrainInProgress", "True"), "GracefulNodeShutdownInProgress", "True");
    down.editSpec().withUnschedulable(true).endSpec();

    assertThat(NodeExemption.of(down.build(), LATELY)).isEmpty();
  }

  @Test
  void nodesThatAreExcludedFromRemediationAreExempt() {
    var label = "remediation.medik8s.io/exclude-from-remediation";
    var excluded = node().editMetadata().withLabels(Map.of(label, "true")).endMetadata().build();
    var not = node().editMetadata().withLabels(Map.of(label, "false")).endMetadata().build();

    assertThat(NodeExemption.of(excluded, LATELY)).get().asString().contains(label);
    assertThat(NodeExemption.requiringCordon(excluded)).isEmpty();
    assertThat(NodeExemption.of(not, LATELY)).isEmpty();
    assertThat(NodeExemption.of(annotated("cluster.x-k8s.io/skip-remediation"), LATELY))
        .isPresent();
  }

  @Test
  void aMachineThatDoesNotComeBackFromItsRebootIsHealedInTheEnd() {
    var rebooting = annotated("weave.works/kured-reboot-in-progress");

    assertThat(NodeExemption.of(rebooting, LATELY)).isPresent();
    assertThat(NodeExemption.of(rebooting, Duration.ofHours(1))).isEmpty();
  }

  /** Some tools remove their taint only when Kserf's condition or taint is gone. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable",
        "node.kubernetes.io/unreachable",
        "node.kubernetes.io/unschedulable",
        "example.com/gpu"
      })
  void otherTaintsForbidNothing(String key) {
    assertThat(NodeExemption.of(tainted(key), LATELY)).isEmpty();
    assertThat(NodeExemption.requiringCordon(tainted(key))).isEmpty();
  }
}
