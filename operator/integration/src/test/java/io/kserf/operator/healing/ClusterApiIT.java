package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.StepPhase;
import java.util.Locale;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Healing of nodes that are Cluster API's Machines, at a real API server. */
@Order(2)
@Tag("full")
class ClusterApiIT {
  @RegisterExtension final HealingFixture healing = new HealingFixture();

  @Test
  void aMachineThatIsReplacedIsDeletedUnlessItIsExemptFromThat() {
    var api = healing.fixture.api;
    defineClusterApi("Machine");
    defineClusterApi("Cluster");
    api.apply(
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: Machine
        metadata:
          name: m-d
          namespace: %1$s
          annotations: {cluster.x-k8s.io/skip-remediation: ""}
          ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: s, uid: u}]
        spec: {clusterName: east}
        ---
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: Cluster
        metadata: {name: east, namespace: %1$s}
        spec: {paused: true}
        """
            .formatted(healing.fixture.namespace));
    nameMachine();
    healing.policy("heal", QUICK + ", steps: [{after: 0s, deleteMachine: {}}]");

    healing.die("d");

    healing.awaitStepMessage("heal", "has annotation cluster.x-k8s.io/skip-remediation");
    patch("machine/m-d", "metadata: {annotations: null}");
    healing.awaitStepMessage("heal", "spec.paused of Cluster east is true");
    patch("cluster/east", "spec: {paused: false}");
    healing.awaitSteps("heal", StepPhase.DONE);
    assertThat(api.kubectl("get", "machines", "-n", healing.fixture.namespace, "-o", "name"))
        .isEmpty();
    healing.fixture.client.nodes().withName(healing.full("d")).delete();
    healing.awaitEnd("heal", HealingOutcome.NODE_GONE);
  }

  @Test
  void aNodeStaysCordonedWhileClusterApiDeletesItsMachine() {
    var api = healing.fixture.api;
    defineClusterApi("Machine");
    api.apply(
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: Machine
        metadata: {name: m-d, namespace: %s, finalizers: [example.org/drained]}
        """
            .formatted(healing.fixture.namespace));
    nameMachine();
    healing.policy("heal", QUICK + ", steps: [{cordon: {}}]");
    healing.die("d");
    healing.awaitSteps("heal", StepPhase.DONE);

    api.kubectl("delete", "machine", "m-d", "-n", healing.fixture.namespace, "--wait=false");
    healing.comeBack("d");

    var steps = healing.awaitEnd("heal", HealingOutcome.RECOVERED).steps();
    assertThat(steps.getFirst().message())
        .contains("the node stays cordoned: Machine m-d is being deleted");
    assertThat(healing.node("d").getSpec().getUnschedulable()).isTrue();
    patch("machine/m-d", "metadata: {finalizers: null}");
  }

  private void nameMachine() {
    healing.fixture.api.kubectl(
        "annotate",
        "node",
        healing.full("d"),
        "cluster.x-k8s.io/machine=m-d",
        "cluster.x-k8s.io/cluster-namespace=" + healing.fixture.namespace);
  }

  private void defineClusterApi(String kind) {
    var plural = kind.toLowerCase(Locale.ROOT) + "s";
    healing.fixture.api.apply(
        """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: %1$s.cluster.x-k8s.io, annotations: {api-approved.kubernetes.io: unapproved}}
        spec:
          group: cluster.x-k8s.io
          names: {kind: %2$s, plural: %1$s}
          scope: Namespaced
          versions:
            - name: v1beta2
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
        """
            .formatted(plural, kind),
        "--server-side"); // Both tests may create it at the same time.
    healing.fixture.api.awaitServed(plural + ".cluster.x-k8s.io");
  }

  private void patch(String object, String change) {
    healing.fixture.api.kubectl(
        "patch", object, "-n", healing.fixture.namespace, "--type=merge", "-p", change);
  }
}
