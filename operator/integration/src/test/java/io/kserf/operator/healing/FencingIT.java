package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK_FENCE;
import static io.kserf.operator.healing.HealingFixture.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.healing.fence.StubBmc;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Fences and their built-in methods, with a real API server. */
@Order(1)
@Tag("full")
class FencingIT {
  private static final String REDFISH = "{redfish: {secretRef: {name: bmc-$(KSERF_NODE)}}}";

  @RegisterExtension final HealingFixture healing = new HealingFixture();

  @Test
  void aWrongPasswordIsFoundInAdvanceAndAFencedNodeIsReleasedAndTurnedOn() throws IOException {
    try (var bmc = new StubBmc("localhost")) {
      for (var node : List.of("a", "b", "c", "d")) {
        bmc.uuids.put(node, "");
        saveSecret(
            "bmc-",
            node,
            bmc.secret(),
            Map.of(
                "system", node, "password", node.equals("d") ? "wrong-horse" : StubBmc.PASSWORD));
      }
      healing.policy(
          "heal",
          QUICK_FENCE + ", steps: [{after: 0s, fence: {methods: [%s]}}]".formatted(REDFISH));
      // On a busy machine, the first check may time out.
      await()
          .atMost(Duration.ofMinutes(3))
          .untilAsserted(
              () ->
                  assertThat(
                          healing
                              .awaitCondition("heal", "FencingReady", "PreflightFailed")
                              .condition("FencingReady")
                              .orElseThrow()
                              .message())
                      .startsWith("node " + healing.full("d"))
                      .contains("status 401")
                      .doesNotContain("horse"));
      saveSecret("bmc-", "d", bmc.secret(), Map.of("system", "d"));
      healing.awaitCondition("heal", "FencingReady", "PreflightPassed");
      bmc.spuriousRefusals.set(1);
      leadAndCrash("lost", healing.full("d") + "_1234");
      leadAndCrash("kept", healing.full("a") + "_1234");

      healing.die("d");

      healing.awaitSteps("heal", StepPhase.DONE);
      assertThat(
              healing.fixture.api.kubectl(
                  "get", "serffences", "--field-selector=spec.node.name=" + healing.full("d")))
          .containsPattern(
              "NODE +PHASE +TURNED OFF +WAITING FOR +AGE\n\\S+-d-fence-1 +\\S+-d +On +true +Node ");
      assertThat(bmc.resets).containsExactly("d ForceOff", "d On");
      assertThat(holderOf("lost")).isEmpty();
      leadAndCrash("lost", "successor");
      assertThat(holderOf("kept")).startsWith(healing.full("a"));
      healing.comeBack("d");
      healing.awaitEnd("heal", HealingOutcome.RECOVERED);
      await()
          .atMost(SOON)
          .until(
              () ->
                  healing
                      .fences()
                      .getFirst()
                      .getMetadata()
                      .getLabels()
                      .containsKey(SerfHealing.FINISHED_LABEL));
      assertThat(healing.fences().getFirst().getStatus().phase())
          .isEqualTo(SerfFenceStatus.Phase.DONE);
      healing.assertUntouched("d");
    }
  }

  @Test
  @OwnOperator
  void aNewOperatorReleasesAMachineThatIsOffWithoutTheDelayAndLeavesItOff() throws IOException {
    try (var bmc = new StubBmc("localhost")) {
      bmc.uuids.put("d", "");
      saveSecret("bmc-", "d", bmc.secret(), Map.of("system", "d"));
      healing.policy(
          "heal",
          QUICK_FENCE + ", steps: [{after: 1h, fence: {methods: [%s]}}]".formatted(REDFISH));
      healing.awaitPolicy("heal", status -> status.verifiedSecrets().size() == 1);

      healing.stopOperator();
      bmc.power.put("d", "Off");
      healing.die("d");
      healing.startOperator();

      healing.awaitFence("the machine was released");
      assertThat(healing.hasTaint("d", "node.kubernetes.io/out-of-service")).isTrue();

      healing.fixture.healingPolicy("heal").delete();
      healing.fixture.client.resource(healing.fences().getFirst()).delete();
      await().atMost(SOON).until(() -> healing.fences().isEmpty());
      assertThat(healing.hasTaint("d", "node.kubernetes.io/out-of-service")).isFalse();
      assertThat(bmc.resets).isEmpty();
    }
  }

  @Test
  void methodsThatFailAreReportedAndNothingIsReleasedUntilAUserConfirms() {
    healing.fixture.api.kubectl(
        "create", "serviceaccount", "default", "-n", healing.fixture.namespace);
    healing.fixture.api.kubectl(
        "patch",
        "serviceaccount/default",
        "-n",
        healing.fixture.namespace,
        "-p",
        "imagePullSecrets: [{name: jobs}]");
    healing.fixture.cluster("agent: {imagePullSecrets: [{name: agents}]}");
    var agents =
        healing
            .fixture
            .client
            .apps()
            .daemonSets()
            .inNamespace(healing.fixture.namespace)
            .withName("fleet-agent");
    await()
        .atMost(SOON)
        .until(
            () -> !agents.get().getSpec().getTemplate().getSpec().getImagePullSecrets().isEmpty());
    saveSecret("outlet-", "d", Map.of("password", "correct-horse"), Map.of());
    var agent =
        "{fenceAgent: {name: fence_apc_snmp, nodeSelector: {trusted: 'yes'}, secretRef: {name: outlet-$(KSERF_NODE)}}}";
    healing.policy(
        "heal",
        QUICK_FENCE
            + ", nodeSelector: %s, steps: [{after: 0s, fence: {methods: [%s, %s]}}]"
                .formatted(healing.fixture.fakeNodes.selector(), REDFISH, agent));

    healing.die("d");

    var job = await().atMost(SOON).until(this::jobOfTheFence, Optional::isPresent).orElseThrow();
    assertThat(job.toString())
        .contains(
            "kserf-fence-agents:1.2.3", "name=agents,", "name=jobs,", "nodeSelector={trusted=yes}")
        .doesNotContain("horse");
    failPod(job, "fence_apc_snmp: the outlet does not answer");
    var message =
        healing.awaitFence(
            "method 2: fence_apc_snmp: the outlet does not answer. If you have turned the machine off");
    assertThat(message).contains("method 1: Secret bmc-" + healing.full("d") + " does not exist");
    assertThat(healing.hasTaint("d", "node.kubernetes.io/out-of-service")).isFalse();

    healing.fixture.api.kubectl(message.replaceFirst(".*run: kubectl ", "").split(" "));

    healing.awaitSteps("heal", StepPhase.DONE);
  }

  @Test
  void aShutdownTaintReleasesTheNodeOnlyIfItIsNewerThanTheFailure() {
    var shutdown = "node.cloudprovider.kubernetes.io/shutdown";
    var node = healing.full("d");
    healing.policy(
        "heal", QUICK_FENCE + ", steps: [{after: 1h, fence: {acceptShutdownTaint: true}}]");
    healing.fixture.api.kubectl("taint", "node", node, shutdown + ":NoSchedule");
    healing.die("d");
    healing.awaitFence("the shutdown taint is stale");

    healing.patchStatus("node/" + node, "{conditions: [{type: Ready, status: Unknown}]}");
    healing.awaitFence("has not added a new taint");
    assertThat(healing.hasTaint("d", shutdown)).isFalse();
    assertThat(healing.hasTaint("d", "node.kubernetes.io/out-of-service")).isFalse();

    healing.fixture.api.kubectl("taint", "node", node, shutdown + ":NoSchedule");
    healing.awaitFence("the machine was released");
    assertThat(healing.hasTaint("d", "node.kubernetes.io/out-of-service")).isTrue();
  }

  @Test
  void aSharedSecretIsCheckedForEachMachineThatOnlyOneNodeClaims() {
    saveSecret("cloud-", "all", Map.of("region", "west"), Map.of());
    List.of("a", "b", "c").forEach(node -> setProviderId(node, "i-" + node));
    var agent =
        "{fenceAgent: {name: fence_aws, plugFrom: ProviderID, nodeSelector: {a: b}, secretRef: {name: cloud-%s}}}"
            .formatted(healing.full("all"));
    healing.policy(
        "heal", QUICK_FENCE + ", steps: [{after: 0s, fence: {methods: [%s]}}]".formatted(agent));
    awaitPreflightFailure("-d: the Node has no providerID");

    setProviderId("d", "i-d");
    var jobs = await().atMost(SOON).until(this::jobs, all -> all.size() == 4);
    assertThat(jobs)
        .anySatisfy(
            job ->
                assertThat(job.toString())
                    .contains(
                        "KSERF_FENCE_PLUG, value=i-d,", "KSERF_NODE, value=" + healing.full("d")));
    jobs.forEach(healing::complete);
    assertThat(healing.awaitCondition("heal", "FencingReady", "PreflightPassed").verifiedSecrets())
        .hasSize(4);

    healing.fixture.fakeNodes.node("e");
    setProviderId("e", "i-d");
    awaitPreflightFailure("-e also claims the machine i-d");
    healing.die("d");
    healing.awaitFence("-e also claims the machine i-d");
    assertThat(jobOfTheFence()).isEmpty();
  }

  private void setProviderId(String node, String instance) {
    healing.fixture.api.kubectl(
        "patch",
        "node",
        healing.full(node),
        "-p",
        "spec: {providerID: 'aws:///z1/%s'}".formatted(instance));
  }

  private void awaitPreflightFailure(String words) {
    healing.awaitPolicy(
        "heal",
        status ->
            status
                .condition("FencingReady")
                .filter(it -> it.message().contains(words))
                .isPresent());
  }

  private List<Job> jobs() {
    return healing
        .fixture
        .client
        .resources(Job.class)
        .inNamespace(healing.fixture.namespace)
        .list()
        .getItems();
  }

  /** The Jobs of the preflight check have the same arguments, but no deadline. */
  private Optional<Job> jobOfTheFence() {
    return jobs().stream().filter(job -> job.toString().contains("KSERF_NOT_AFTER")).findFirst();
  }

  /** Does what the Job controller and a kubelet would do. */
  private void failPod(Job job, String message) {
    healing.fixture.api.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: fence, namespace: %s, labels: {batch.kubernetes.io/job-name: %s}}
        spec: {containers: [{name: a, image: a}], restartPolicy: Never}
        """
            .formatted(healing.fixture.namespace, job.getMetadata().getName()));
    healing.patchStatus(
        "pod/fence",
        """
        {containerStatuses: [{name: a, image: a, imageID: "", ready: false, restartCount: 0, state: {terminated: {exitCode: 1, message: "%s"}}}]}\
        """
            .formatted(message));
  }

  private void saveSecret(
      String prefix, String node, Map<String, String> data, Map<String, String> overrides) {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withName(prefix + healing.full(node))
            .withNamespace(healing.fixture.namespace)
            .endMetadata()
            .withStringData(data)
            .addToStringData(overrides)
            .build();
    healing.fixture.client.resource(secret).createOr(NonDeletingOperation::update);
  }

  /** Runs fabric8's leader election until it leads. Its Lease outlasts the wait for a successor. */
  private void leadAndCrash(String lease, String identity) {
    var election =
        new LeaderElectionConfigBuilder()
            .withName(lease)
            .withLock(new LeaseLock(healing.fixture.namespace, lease, identity))
            .withLeaseDuration(Duration.ofMinutes(5))
            .withRenewDeadline(SOON)
            .withRetryPeriod(Duration.ofMillis(500))
            .withReleaseOnCancel(false);
    var leads = new CompletableFuture<Boolean>();
    election.withLeaderCallbacks(
        new LeaderCallbacks(() -> leads.complete(true), () -> {}, _ -> {}));
    var running =
        healing.fixture.client.leaderElector().withConfig(election.build()).build().start();
    try {
      assertThat(leads).succeedsWithin(SOON);
    } finally {
      running.cancel(true);
    }
  }

  private String holderOf(String lease) {
    return healing
        .fixture
        .client
        .leases()
        .inNamespace(healing.fixture.namespace)
        .withName(lease)
        .get()
        .getSpec()
        .getHolderIdentity();
  }
}
