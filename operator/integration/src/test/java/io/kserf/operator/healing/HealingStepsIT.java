package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.HealingFixture.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.healing.steps.WebhookReceiver;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Steps of a healing that affect more than the node, at a real API server. */
@Order(1)
@Tag("full")
class HealingStepsIT {
  private static final String JOB =
      "{job: {template: {spec: {restartPolicy: Never, containers: [{name: power, image:"
          + " example.org/off}]}}}}";

  /** More pods than the operator evicts in one attempt. */
  private static final int KEPT = 21;

  @RegisterExtension final HealingFixture healing = new HealingFixture();

  /** The status says which pods stay: https://github.com/kubereboot/kured/issues/78 */
  @Test
  void podsAreEvictedWithinTheirBudgetsHoweverManyStayAndNotThoseOfDaemonSets() {
    healing.policy("heal", QUICK + ", steps: [{cordon: {}}, {after: 0s, evict: {}}]");
    healing.fixture.api.kubectl(
        "create", "serviceaccount", "default", "-n", healing.fixture.namespace);
    IntStream.range(0, KEPT)
        .forEach(i -> pod("kept-" + i, Map.of("app", "kept"), controller("ReplicaSet")));
    pod("last", Map.of(), controller("ReplicaSet"));
    pod("daemon", Map.of(), controller("DaemonSet"));
    healing.fixture.api.apply(
        """
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: kept, namespace: %s}
        spec: {minAvailable: 1, selector: {matchLabels: {app: kept}}}
        """
            .formatted(healing.fixture.namespace));

    healing.die("d");
    await().atMost(SOON).until(() -> isGone("last"));
    healing.awaitStepMessage("heal", ": its PodDisruptionBudget allows no");
    assertThat(isGone("kept-0")).isFalse();

    var budgets = healing.fixture.client.policy().v1().podDisruptionBudget();
    budgets.inNamespace(healing.fixture.namespace).withName("kept").delete();
    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);
    assertThat(isGone("kept-0")).isTrue();
    assertThat(isGone("daemon")).isFalse();
    healing.comeBack("d");
    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
  }

  @Test
  void nodesHaveConditionSerfReachableAsLongAsAPolicySelectsThem() {
    healing.patchStatus(
        "node/" + healing.full("d"), "{conditions: [{type: SerfReachable, status: 'True'}]}");
    healing.policy("heal", QUICK + ", steps: [{cordon: {}}]");
    awaitReachable("a", "True MemberAlive");

    healing.die("d");
    awaitReachable("d", "False NodeDown");
    healing.comeBack("d");
    awaitReachable("d", "True MemberAlive");

    var policy = healing.fixture.healingPolicy("heal");
    policy.delete();
    awaitReachable("d", "");
    awaitReachable("a", "");
    await().atMost(SOON).until(() -> policy.get() == null);
  }

  /**
   * @param expected status and reason of the node's condition; empty for a node without it
   */
  private void awaitReachable(String node, String expected) {
    var path = "{range .status.conditions[?(@.type==\"SerfReachable\")]}{.status} {.reason}{end}";
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(healing.kubectlNode(node, path)).isEqualTo(expected));
  }

  @Test
  void volumesAreReleasedOnlyAfterTheFenceHasTurnedTheMachineOff() {
    healing.policy(
        "heal",
        HealingFixture.QUICK_FENCE
            + ", steps: [{after: 0s, fence: {methods: [%1$s], beforeRelease: %1$s}}]"
                .formatted(JOB));
    healing.fixture.api.kubectl(
        "create", "serviceaccount", "default", "-n", healing.fixture.namespace);
    boot("d", "first");
    pod("database-0", Map.of());
    pod("finalized", Map.of());
    var pods = healing.fixture.client.pods().inNamespace(healing.fixture.namespace);
    pods.withName("finalized")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\": {\"finalizers\": [\"example.org/keep\"]}}");
    healing.fixture.api.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: tolerant, namespace: %s}
        spec:
          nodeName: %s
          containers: [{name: a, image: example.org/a}]
          tolerations: [{key: node.kubernetes.io/out-of-service, operator: Exists, effect: NoExecute}]
        """
            .formatted(healing.fixture.namespace, healing.full("d")));

    healing.die("d");
    await().atMost(SOON).until(() -> jobs().size() == 1);
    var job = jobs().getFirst();
    var pod = job.getSpec().getTemplate().getSpec();
    assertThat(pod.getContainers().getFirst().getEnv())
        .extracting(EnvVar::getName, EnvVar::getValue)
        .contains(tuple("KSERF_NODE", healing.full("d")))
        .extracting(variable -> variable.toList().getFirst())
        .contains("KSERF_NOT_AFTER")
        .doesNotContain("KSERF_ADDRESS");
    assertThat(healing.hasTaint("d", "node.kubernetes.io/out-of-service")).isFalse();

    // This is what a kubelet reports first. Kubernetes completes the pod and the Job some seconds
    // later.
    healing.fixture.api.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: power, namespace: %s, labels: {batch.kubernetes.io/controller-uid: %s}}
        spec:
          containers: [{name: a, image: example.org/a}]
        """
            .formatted(healing.fixture.namespace, job.getMetadata().getUid()));
    healing.patchStatus(
        "pod/power",
        """
        {phase: Running, containerStatuses: [{name: a, image: a, imageID: "", ready: false, restartCount: 0, \
        state: {terminated: {exitCode: 0}}}]}\
        """);

    var hook =
        await()
            .atMost(SOON)
            .until(
                () ->
                    jobs().stream()
                        .filter(it -> !it.getMetadata().getUid().equals(job.getMetadata().getUid()))
                        .findFirst(),
                Optional::isPresent);
    assertThat(healing.hasTaint("d", "node.kubernetes.io/out-of-service")).isFalse();
    healing.complete(hook.orElseThrow());

    healing.awaitSteps("heal", StepPhase.DONE);
    healing.awaitFence("Turn it on, or run: kubectl annotate");
    assertThat(pods.withName("database-0").get())
        .as("deleted without a kubelet's confirmation")
        .isNull();
    assertThat(pods.withName("finalized").get().getStatus().getPhase()).isEqualTo("Failed");
    assertThat(isGone("tolerant")).isFalse();
    assertThat(healing.node("d").getSpec().getTaints())
        .filteredOn(taint -> taint.getKey().equals("node.kubernetes.io/out-of-service"))
        .extracting(Taint::getValue, Taint::getEffect)
        .containsExactly(tuple("nodeshutdown", "NoExecute"));
    healing.patchStatus("node/" + healing.full("d"), "{volumesInUse: [disk]}");
    healing.comeBack("d");
    healing.awaitFence("has not unmounted 1 volumes");
    assertThat(healing.hasTaint("d", "node.kubernetes.io/out-of-service")).isTrue();

    healing.patchStatus("node/" + healing.full("d"), "{volumesInUse: null}");
    healing.awaitFence("back with its old boot ID, so the machine may not have been off");
    assertThat(healing.hasTaint("d", "node.kubernetes.io/out-of-service")).isFalse();
  }

  private void boot(String node, String bootId) {
    healing.patchStatus(
        "node/" + healing.full(node),
        """
        {nodeInfo: {bootID: %s, architecture: "", containerRuntimeVersion: "", kernelVersion: "", kubeProxyVersion: "", \
        kubeletVersion: "", machineID: "", operatingSystem: "", osImage: "", systemUUID: ""}}\
        """
            .formatted(bootId));
  }

  @Test
  void aJobThatStillRunsWhenTheNodeIsBackIsStopped() {
    healing.policy("heal", QUICK + ", steps: [%s]".formatted(JOB));
    healing.die("d");
    await().atMost(SOON).until(() -> jobs().size() == 1);

    healing.comeBack("d");

    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    assertThat(jobs()).isEmpty();
  }

  @Test
  void aWebhookIsCalledUntilItSucceedsAndAgainWhenTheNodeIsBack() throws GeneralSecurityException {
    var key = "0123456789abcdef0123456789abcdef";
    healing.fixture.api.kubectl(
        "create",
        "secret",
        "generic",
        "hook",
        "-n",
        healing.fixture.namespace,
        "--from-literal=hmac=" + key);
    try (var receiver = new WebhookReceiver(500)) {
      healing.policy(
          "heal",
          QUICK
              + ", steps: [{webhook: {url: '%s', secretRef: {name: hook}}}]"
                  .formatted(receiver.url()));

      healing.die("d");
      healing.awaitSteps("heal", StepPhase.DONE);
      healing.comeBack("d");
      healing.awaitEnd("heal", HealingOutcome.RECOVERED);

      var requests = receiver.requests();
      assertThat(requests).hasSizeGreaterThanOrEqualTo(3);
      // The third and later ones only if there was no answer in time.
      for (int i = 2; i < requests.size() - 1; i++) {
        assertThat(Long.parseLong(requests.get(i).timestamp()))
            .isGreaterThanOrEqualTo(Long.parseLong(requests.get(i - 1).timestamp()) + 10);
      }
      assertThat(requests.subList(0, requests.size() - 1))
          .as("a retry has the same id")
          .allMatch(request -> request.id().equals(requests.getFirst().id()))
          .allMatch(request -> request.body().contains("io.kserf.node.lost"))
          .allMatch(request -> request.body().contains(healing.full("d")));
      assertThat(requests.getLast().body()).contains("io.kserf.node.back");
      for (var request : requests) {
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        var signed = String.join(".", request.id(), request.timestamp(), request.body());
        var expected = mac.doFinal(signed.getBytes(StandardCharsets.UTF_8));
        assertThat(request.signature())
            .isEqualTo("v1," + Base64.getEncoder().encodeToString(expected));
      }
    }
  }

  private List<Job> jobs() {
    return healing
        .fixture
        .client
        .batch()
        .v1()
        .jobs()
        .inNamespace(healing.fixture.namespace)
        .list()
        .getItems();
  }

  private static OwnerReference controller(String kind) {
    return new OwnerReference("apps/v1", false, true, kind, "x", "x");
  }

  private void pod(String name, Map<String, String> labels, OwnerReference... owners) {
    var pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(name)
            .withNamespace(healing.fixture.namespace)
            .withLabels(labels)
            .withOwnerReferences(owners)
            .endMetadata()
            .withNewSpec()
            .withNodeName(healing.full("d"))
            .addNewContainer()
            .withName("a")
            .withImage("example.org/a")
            .endContainer()
            .endSpec()
            .build();
    var created = healing.fixture.client.resource(pod).create();
    // PodDisruptionBudgets ignore pods that have never run.
    healing
        .fixture
        .client
        .resource(new PodBuilder(created).withNewStatus().withPhase("Running").endStatus().build())
        .updateStatus();
  }

  /** An evicted pod stays marked for deletion, as there is no kubelet to confirm it. */
  private boolean isGone(String pod) {
    var now =
        healing.fixture.client.pods().inNamespace(healing.fixture.namespace).withName(pod).get();
    return now == null || now.getMetadata().getDeletionTimestamp() != null;
  }

  /** Admission hardly checks pod templates, and accepts some URLs that Java rejects. */
  @Test
  void unusableStepsAreReportedBeforehandAndDoNotDelayOthers() {
    healing.policy(
        "heal",
        QUICK
            + ", steps: [{webhook: {url: 'http://127.0.0.1:1', secretRef: {name: none}}, timeout:"
            + " 1s}, {webhook: {url: 'https://example.org/{node}', secretRef: {name: none}},"
            + " timeout: 1s}, {timeout: 1s, job: {template: {spec: {restartPolicy: Never,"
            + " containers: [{name: a, image: a, command: sh}]}}}}, {cordon: {}}]");

    var condition =
        healing.awaitCondition("heal", "StepsReady", "PreflightFailed").condition("StepsReady");
    assertThat(condition.orElseThrow().message())
        .contains(
            "step 1: Secret none needs a key hmac",
            "step 2: webhook.url is invalid",
            "step 3: the API server refuses",
            "command");

    healing.die("d");
    var steps =
        healing
            .awaitSteps(
                "heal", StepPhase.FAILED, StepPhase.FAILED, StepPhase.FAILED, StepPhase.DONE)
            .steps();
    assertThat(steps.getFirst().message())
        .contains("timed out after 1 s", "Secret none needs a key hmac");
    await().atMost(SOON).until(() -> healing.eventNotes("StepFailed").size() == 3);
    healing.comeBack("d");
    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    healing.assertUntouched("d");
  }
}
