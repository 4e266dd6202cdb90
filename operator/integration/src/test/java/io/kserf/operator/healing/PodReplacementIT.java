package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.HealingFixture.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.binaries.LoggedProcess;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kubernetes.ResourceNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The step replacePods with Kubernetes' own controllers for Deployments and garbage collection. The
 * test schedules the pods, and reports their status.
 */
@OwnOperator
@Tag("full")
class PodReplacementIT {
  private static final String STEPS = "steps: [{taint: {}}, {replacePods: {}}]";

  private static ApiServer api;
  private static LoggedProcess controllers;

  private final OperatorFixture operator = new OperatorFixture(api);
  @RegisterExtension final HealingFixture healing = new HealingFixture(operator);

  @BeforeAll
  static void startControlPlane() {
    api = ApiServer.start();
    controllers =
        api.startControllers("deployment", "replicaset", "garbagecollector", "serviceaccount");
  }

  @AfterAll
  static void stopControlPlane() {
    if (api != null) {
      controllers.close();
      api.close();
    }
  }

  @Test
  void deploymentsGetReplacementsAndEndWithTheirOldPodsDespiteACrashOfTheOperator() {
    var before = deploy("web", "", "");
    deploy("deleted", "", "");
    var restarted = deploy("restarted", "", "");
    var skipped = deploySkippedKinds();
    healing.policy("heal", QUICK + ", " + STEPS);

    healing.die("d");

    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);
    assertThat(skipped)
        .allSatisfy(
            pod ->
                assertThat(api.client().resource(pod).get().getMetadata().getLabels())
                    .containsKey("pod-template-hash"));
    runPendingPod("web", "a");
    assertThat(nodesOf("web")).containsExactly("a", "d");

    setReady(runPendingPod("restarted", "a"), Instant.now());
    operator.killOperator();
    kubectl("delete", "deployment/deleted");
    awaitNodes("deleted");
    // Without a deletion cost, the ReplicaSet would delete the pod that has been ready for less
    // time.
    setReady(before, Instant.now());
    setReady(restarted, Instant.EPOCH.plusSeconds(1));
    healing.patchStatus(
        "pod/" + ResourceNames.nameOf(restarted),
        "{containerStatuses: [{name: app, state: {running: {startedAt: '%s'}}}]}"
            .formatted(Instant.now().plusSeconds(1)));
    healing.comeBack("d");
    healing.startOperator();

    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    awaitNodes("restarted", "a");
    awaitNodes("web", "d");
    assertThat(podsOf("web").getFirst().getMetadata())
        .usingRecursiveComparison()
        .ignoringFields("resourceVersion", "managedFields")
        .isEqualTo(before.getMetadata());
  }

  private List<Pod> deploySkippedKinds() {
    var exposed = deploy("exposed", "", "");
    kubectl("expose", "pod", ResourceNames.nameOf(exposed), "--port=80", "--cluster-ip=None");
    kubectl(
        "label",
        "pod",
        ResourceNames.nameOf(deploy("unique", "", "")),
        "kserf.io/interchangeable=false");
    return List.of(
        exposed,
        podsOf("unique").getFirst(),
        deploy("recreate", "type: Recreate", ""),
        deploy("no-surge", "rollingUpdate: {maxSurge: 0%, maxUnavailable: 1}", ""),
        deploy("claim", "", "{name: a, persistentVolumeClaim: {claimName: a}}"),
        deploy(
            "ephemeral",
            "",
            "{name: a, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}}}"));
  }

  @Test
  void detachedPodsFollowTheirDeploymentsBeforeTheStepIsUndone() {
    Stream.of("updated", "stopped", "unschedulable").forEach(name -> deploy(name, "", ""));
    healing.policy("heal", "recovery: {stableFor: 1h}, " + STEPS);
    healing.policy("second", STEPS);
    healing.die("d");
    healing.awaitStepMessage("heal", "replacements were requested");
    healing.awaitStepMessage("second", "replacements were requested");
    // The end of one policy must not cancel the replacements of another.
    kubectl("delete", "shp/" + healing.fixture.policyName("second"));
    await().atMost(SOON).until(() -> healing.healing("second").isEmpty());
    runPendingPod("updated", "a");
    runPendingPod("stopped", "a");
    awaitNodes("unschedulable", "", "d");

    kubectl("set", "image", "deployment/updated", "app=newer");
    kubectl("scale", "deployment/stopped", "--replicas=0");
    runPendingPod("updated", "b");
    awaitNodes("updated", "b");
    awaitNodes("stopped");
    assertThat(nodesOf("unschedulable")).containsExactly("", "d");

    healing.comeBack("d");
    setReady(
        podsOf("unschedulable").stream()
            .filter(pod -> nodeOf(pod).equals("d"))
            .findAny()
            .orElseThrow(),
        Instant.now());
    awaitNodes("unschedulable", "d");

    healing.die("d");
    awaitNodes("unschedulable", "", "d");
  }

  @Test
  void anAdmissionWebhookOnTheLostNodeDelaysTheReplacementButNotTheNextStep() throws IOException {
    var pod = deploy("web", "", "");
    healing.policy("heal", "steps: [{taint: {}}, {replacePods: {}, timeout: 1s}, {cordon: {}}]");
    try (var silent = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"))) {
      api.apply(
          """
          apiVersion: admissionregistration.k8s.io/v1
          kind: ValidatingWebhookConfiguration
          metadata: {name: lost}
          webhooks:
            - name: lost.example.com
              clientConfig: {url: "https://127.0.0.1:%d"}
              namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}
              rules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods]}]
              failurePolicy: Ignore
              sideEffects: None
              admissionReviewVersions: [v1]
          """
              .formatted(silent.getLocalPort(), pod.getMetadata().getNamespace()));

      healing.die("d");

      healing.awaitSteps("heal", StepPhase.DONE, StepPhase.FAILED, StepPhase.DONE);
    }
    awaitNodes("web", "", "d");
  }

  /** Kserf is uninstalled by deleting its policies first. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ifThePolicyOrTheNodeIsDeletedTheReplacementStaysAndTheLostPodGoes(boolean deletesPolicy) {
    deploy("web", "", "");
    healing.policy("heal", "traffic: {markPodsNotReady: {enabled: false}}, " + STEPS);
    healing.die("d");
    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);
    setReady(runPendingPod("web", "a"), Instant.now());

    kubectl(
        "delete",
        deletesPolicy ? "shp/" + healing.fixture.policyName("heal") : "node/" + healing.full("d"));

    awaitNodes("web", "a");
  }

  /** Creates a Deployment, and returns its only pod, which is ready on node d. */
  private Pod deploy(String name, String strategy, String volumes) {
    api.apply(
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: %1$s, namespace: %2$s}
        spec:
          strategy: {%3$s}
          selector: {matchLabels: {app: %1$s}}
          template:
            metadata: {labels: {app: %1$s}}
            spec: {containers: [{name: app, image: app}], volumes: [%4$s]}
        """
            .formatted(name, healing.fixture.namespace, strategy, volumes));
    return runPendingPod(name, "d");
  }

  private Pod runPendingPod(String deployment, String node) {
    var pod =
        await()
            .atMost(SOON)
            .until(
                () -> podsOf(deployment).stream().filter(it -> nodeOf(it).isEmpty()).findAny(),
                Optional::isPresent)
            .orElseThrow();
    var binding =
        new BindingBuilder()
            .withNewMetadata()
            .withName(ResourceNames.nameOf(pod))
            .endMetadata()
            .withNewTarget()
            .withName(healing.full(node))
            .endTarget()
            .build();
    api.client()
        .raw(
            "/api/v1/namespaces/%s/bindings".formatted(healing.fixture.namespace), "POST", binding);
    return setReady(pod, Instant.now().minus(Duration.ofDays(1)));
  }

  private Pod setReady(Pod pod, Instant since) {
    return api.client()
        .resource(pod)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            """
        {"status": {"phase": "Running", "conditions": [
          {"type": "ContainersReady", "status": "True"}, {"type": "Ready", "status": "True", "lastTransitionTime": "%s"}]}}
        """
                .formatted(since));
  }

  private void awaitNodes(String deployment, String... nodes) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(nodesOf(deployment)).as(deployment).containsExactly(nodes));
  }

  private List<String> nodesOf(String deployment) {
    return podsOf(deployment).stream().map(this::nodeOf).sorted().toList();
  }

  /** Returns an empty string for a pod that is not scheduled. */
  private String nodeOf(Pod pod) {
    return Objects.requireNonNullElse(pod.getSpec().getNodeName(), "")
        .replace(healing.full(""), "");
  }

  private List<Pod> podsOf(String deployment) {
    return api
        .client()
        .pods()
        .inNamespace(healing.fixture.namespace)
        .withLabel("app", deployment)
        .list()
        .getItems()
        .stream()
        .filter(pod -> !pod.isMarkedForDeletion())
        .toList();
  }

  private void kubectl(String... args) {
    api.kubectl(
        Stream.concat(Stream.of("-n", healing.fixture.namespace), Stream.of(args))
            .toArray(String[]::new));
  }
}
