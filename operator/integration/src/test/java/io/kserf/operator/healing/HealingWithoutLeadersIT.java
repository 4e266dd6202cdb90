package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.HealingFixture.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.api.v1alpha1.healing.StepState;
import io.kserf.operator.fixtures.HangingWebhook;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.fixtures.RunningOperator;
import io.kserf.operator.leadership.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The node that dies ran the leading operator, the controller-manager, or an admission webhook. */
class HealingWithoutLeadersIT {
  @RegisterExtension final HealingFixture healing = new HealingFixture();

  /** The role of an operator whose leader runs on node d. */
  private final class Standby implements Leadership {
    volatile boolean leads;

    @Override
    public boolean leads() {
      return leads;
    }

    @Override
    public boolean isExclusive() {
      return leads;
    }

    @Override
    public Optional<String> nodeOfOtherLeader() {
      return Optional.of(healing.full("d")).filter(_ -> !leads);
    }
  }

  @Test
  @OwnOperator
  void aStandbyMarksOnlyThePodsOfTheLeadersNodeAndHealsOnceItLeads() {
    healing.policy(
        "heal", QUICK.replace("maxUnhealthy: 1", "maxUnhealthy: 2") + ", steps: [{cordon: {}}]");
    readyPod("beside-leader", "d");
    readyPod("elsewhere", "c");
    healing.stopOperator();
    var role = new Standby();
    var fixture = healing.fixture;
    try (var standby =
        RunningOperator.start(fixture.api::newOperatorClient, fixture.namespace, role)) {
      healing.die("c");
      healing.die("d");

      await().atMost(SOON).until(() -> !isReady("beside-leader"));
      assertThat(isReady("elsewhere")).isTrue();
      assertThat(healing.healings()).isEmpty();
      assertThat(healing.status("heal").notReadyNodes()).isEmpty();
      assertThat(fixture.status().members().failed()).isZero();

      role.leads = true;
      standby.lead();
      healing.awaitSteps("heal", StepState.DONE);
      await().atMost(SOON).until(() -> !isReady("elsewhere"));
    }
  }

  @Test
  @OwnOperator
  void aPausedLeaderSendsNothingUntilItContinues() {
    healing.stopOperator();
    var role = new Standby();
    role.leads = true;
    var fixture = healing.fixture;
    try (var _ = RunningOperator.start(fixture.api::newOperatorClient, fixture.namespace, role)) {
      fixture.event("before", "");
      await().atMost(SOON).until(() -> healing.events().size() == 1);

      role.leads = false;
      fixture.event("meanwhile", "");
      await().during(Duration.ofSeconds(3)).atMost(SOON).until(() -> healing.events().size() == 1);

      role.leads = true;
      await().atMost(SOON).until(() -> healing.events().size() == 2);
    }
  }

  /** This API server has no controller-manager. */
  @Test
  void theOperatorWritesTheEndpointsOfALostControlPlaneNode() {
    var api = healing.fixture.api;
    api.kubectl("label", "node", healing.full("d"), "node-role.kubernetes.io/control-plane=");
    healing.policy("heal", QUICK);
    var pods = List.of(readyPod("stays", "a"), readyPod("lost", "d"));
    service("web", false, pods);
    service("peers", true, pods);

    healing.die("d");
    healing.awaitPolicy("heal", status -> !status.notReadyNodes().isEmpty());
    assertThat(endpoints("web")).containsExactly(true, false);
    assertThat(endpoints("peers")).containsExactly(true, true);

    healing.comeBack("d");
    healing.patchStatus(
        "node/" + healing.full("d"), "{conditions: [{type: Ready, status: 'True'}]}");
    await().atMost(SOON).until(() -> endpoints("web").equals(List.of(true, true)));
  }

  @Test
  void podsThatAWebhookOnTheLostNodeProtectsAreNotReportedAsMarked() {
    healing.policy("heal", QUICK);
    var pod = readyPod("web", "d");
    var example =
        pod.edit()
            .withNewMetadata()
            .withNamespace(healing.fixture.namespace)
            .withName("example")
            .endMetadata()
            .build();
    var scope =
        "namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}"
            .formatted(healing.fixture.namespace);
    try (var _ = new HangingWebhook(healing.fixture, example, scope, "timeoutSeconds: 2")) {
      healing.die("d");

      var status = healing.awaitCondition("heal", "NodesReported", "WriteFailed");

      assertThat(status.condition("NodesReported").orElseThrow().message())
          .contains("1 pods cannot be marked", "failed calling webhook");
      assertThat(status.notReadyNodes()).isEmpty();
      assertThat(healing.eventNotes("PodsNotReady")).isEmpty();
    }
    await().atMost(SOON).until(() -> !isReady("web"));
  }

  private Pod readyPod(String name, String node) {
    healing.fixture.api.apply(
        """
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: default, namespace: %2$s}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: %1$s, namespace: %2$s, labels: {kserf.io/interchangeable: "true"}}
        spec: {nodeName: %3$s, containers: [{name: a, image: a}]}
        """
            .formatted(name, healing.fixture.namespace, healing.full(node)));
    healing.patchStatus(
        "pod/" + name,
        "{conditions: [{type: ContainersReady, status: 'True'}, {type: Ready, status: 'True'}]}");
    return pod(name);
  }

  private Pod pod(String name) {
    return healing
        .fixture
        .client
        .pods()
        .inNamespace(healing.fixture.namespace)
        .withName(name)
        .get();
  }

  private boolean isReady(String pod) {
    return Readiness.isPodReady(pod(pod));
  }

  /** A Service with the slice that the controller-manager would have written. */
  private void service(String name, boolean publishesNotReady, List<Pod> pods) {
    var endpoints =
        pods.stream()
            .map(
                pod ->
                    "{addresses: [10.1.0.%d], conditions: {ready: true}, targetRef: {kind: Pod, uid: %s}}"
                        .formatted(pods.indexOf(pod) + 1, pod.getMetadata().getUid()))
            .toList();
    healing.fixture.api.apply(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: %1$s, namespace: %2$s}
        spec: {clusterIP: None, publishNotReadyAddresses: %3$s}
        ---
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata:
          name: %1$s
          namespace: %2$s
          labels:
            kubernetes.io/service-name: %1$s
            endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
        addressType: IPv4
        endpoints: %4$s
        """
            .formatted(name, healing.fixture.namespace, publishesNotReady, endpoints));
  }

  private List<Boolean> endpoints(String service) {
    var slices =
        healing
            .fixture
            .client
            .resources(EndpointSlice.class)
            .inNamespace(healing.fixture.namespace);
    return slices.withName(service).get().getEndpoints().stream()
        .map(endpoint -> endpoint.getConditions().getReady())
        .toList();
  }
}
