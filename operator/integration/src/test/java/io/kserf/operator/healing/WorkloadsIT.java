package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.ScheduledWorkloads.NEEDS_ROOM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.fixtures.DenyPolicy;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.kube.ApiServer;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * What marks, replacements, evictions and fences do to ordinary workloads. The tests use the real
 * controller-manager and scheduler, because any harm comes from their reactions.
 */
@OwnOperator
class WorkloadsIT {
  static final String REPLACE = "steps: [{taint: {}}, {replacePods: {otherPodsAfter: 1h}}]";
  static final String NEVER_UNDONE = "recovery: {stableFor: 1h}, ";

  @RegisterExtension static final ControlPlaneFixture CONTROL_PLANE = new ControlPlaneFixture();

  private final ApiServer api = CONTROL_PLANE.api;
  private final OperatorFixture operator = new OperatorFixture(api);
  @RegisterExtension final HealingFixture healing = new HealingFixture(operator);
  private ScheduledWorkloads apps;

  @BeforeEach
  void makeNodesSchedulable() {
    apps = new ScheduledWorkloads(healing);
  }

  @Test
  void noActionTouchesAPodThatDoesNotConsent() {
    var untouched = Stream.concat(podsThatMustNotMove(), podsThatMustNotBeMarked()).toList();
    apps.create("Deployment", "web", "replicas: 2", "", "");
    apps.run("web", "a", "d");
    apps.expose("web", "");
    healing.policy(
        "heal",
        "steps: [{taint: {}}, {replacePods: {otherPodsAfter: 1h}}, {after: 0s, evict: {}}]");

    healing.die("d");

    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE, StepPhase.DONE);
    apps.awaitNodes("web", "a", "b");
    healing.awaitSkipped("heal", "markPodsNotReady", "SessionAffinity 1", "RolloutInProgress 1");
    for (var action : List.of("replacePods", "evict")) {
      healing.awaitSkipped(
          "heal",
          action,
          "OptedOut 1",
          "Job 1",
          "DaemonSet 3",
          "NotInterchangeable 1",
          "DoNotDisrupt 1",
          "ToleratesUnreachable 1",
          "NoSurge 1",
          "EmptyDir 1",
          "LocalData 1",
          "SharedVolume 1");
    }
    assertThat(untouched)
        .allSatisfy(pod -> assertThat(api.client().resource(pod).get()).isEqualTo(pod));
  }

  private Stream<Pod> podsThatMustNotMove() {
    apps.create("Deployment", "notes", "", "", "volumes: [{name: a, emptyDir: {}}]");
    apps.create("Deployment", "files", "", "", "volumes: [{name: a, hostPath: {path: /a}}]");
    apps.create("Deployment", "nfs", "", "", "volumes: [{name: a, nfs: {server: a, path: /a}}]");
    apps.create("Deployment", "unique", "", "kserf.io/interchangeable: 'false'", "");
    apps.create("Deployment", "singleton", "strategy: {rollingUpdate: {maxSurge: 0}}", "", "");
    apps.create(
        "Deployment",
        "patient",
        "",
        "",
        "tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists}]");
    apps.create("StatefulSet", "database", "", "", "");
    apps.create("apiVersion: v1, kind: Pod, " + apps.template("bare", "", ""));
    apps.create(
        "apiVersion: batch/v1, kind: Job, metadata: {name: job}, spec: {backoffLimit: 0, template: {%s}}"
            .formatted(apps.template("job", "", "restartPolicy: Never")));
    var pinned = ResourceNames.nameOf(apps.deploy("pinned"));
    apps.kubectl("annotate", "pod", pinned, "karpenter.sh/do-not-disrupt=true");
    var names =
        List.of(
            "notes",
            "files",
            "nfs",
            "unique",
            "singleton",
            "patient",
            "database",
            "bare",
            "job",
            "pinned");
    names.forEach(app -> apps.run(app, "d"));
    return names.stream().map(app -> apps.pod(app, "d"));
  }

  private Stream<Pod> podsThatMustNotBeMarked() {
    var names = List.of("sticky", "updating", "unexposed");
    for (var app : names) {
      apps.create("DaemonSet", app, "", "", "");
      apps.run(app, "a", "b", "c", "d");
    }
    apps.expose("sticky", "sessionAffinity: ClientIP");
    apps.expose("updating", "");
    // The rollout starts with the pod that is not ready, and stops there.
    apps.setReady(apps.pod("updating", "a"), false);
    apps.awaitEndpoints("updating", "b", "c", "d");
    apps.kubectl("set", "image", "daemonset/updating", "app=broken");
    apps.awaitNodes("updating", "b", "c", "d");
    return names.stream().map(app -> apps.pod(app, "d"));
  }

  @Test
  void aReplacementBehavesLikeARollout() {
    var replaced = apps.deploy("fast");
    apps.expose("fast", "");
    apps.create("Deployment", "slow", "", "tier: front", "");
    apps.run("slow", "d");
    var kept = apps.pod("slow", "d");
    // This DaemonSet would adopt the pod of "slow" if that pod had no controller.
    apps.create(
        "apiVersion: apps/v1, kind: DaemonSet, metadata: {name: greedy}, spec: {selector: {matchLabels: {tier: front}}, template: {%s}}"
            .formatted(apps.template("greedy", "tier: front", "")));
    apps.run("greedy", "d");
    apps.create("Deployment", "careful", "minReadySeconds: 590", "", "");
    apps.run("careful", "d");
    healing.policy("heal", NEVER_UNDONE + REPLACE);

    healing.die("d");
    apps.awaitNodes("slow", "a", "d");
    apps.awaitNodes("fast", "a", "d");
    apps.awaitEndpoints("fast", "d");
    apps.kubectl("create", "pdb", "slow", "--selector=app=slow", "--max-unavailable=1");
    var budget =
        api.client()
            .policy()
            .v1()
            .podDisruptionBudget()
            .inNamespace(healing.fixture.namespace)
            .withName("slow");
    await("the budget counts the detached pod as the Deployment's only replica")
        .until(() -> budget.get().getStatus().getExpectedPods() == 1);

    apps.run("careful", "a");
    apps.run("fast", "a");
    apps.awaitNodes("fast", "a");
    assertThat(apps.nodesOf("careful")).containsExactly("a", "d");
    healing.comeBack("d");
    apps.setReady(replaced, true);

    apps.awaitReattached("slow");
    apps.awaitEndpoints("fast", "a");
    apps.awaitNodes("careful", "a");
    assertThat(apps.nodesOf("greedy")).contains("d");
    assertThat(apps.pod("slow", "d").getMetadata())
        .usingRecursiveComparison()
        .ignoringFields("resourceVersion", "managedFields")
        .isEqualTo(kept.getMetadata());
  }

  @Test
  void aDeploymentWithAWorkingPodPreemptsNothingBeforeItsDelay() {
    apps.kubectl("create", "priorityclass", "high", "--value=1000");
    apps.create("Deployment", "web", "replicas: 2", "", "priorityClassName: high, " + NEEDS_ROOM);
    apps.run("web", "a", "d");
    apps.expose("web", "");
    apps.create("StatefulSet", "database", "", "", NEEDS_ROOM);
    apps.run("database", "b");
    apps.create("Deployment", "starting", "", "", "");
    apps.awaitNodes("starting", "d");
    healing.policy("heal", REPLACE);

    healing.die("d");

    healing.awaitSkipped("heal", "replacePods", "NotUrgent 2");
    apps.awaitEndpoints("web", "a");
    assertThat(apps.nodesOf("web")).containsExactly("a", "d");
    assertThat(apps.nodesOf("database")).containsExactly("b");

    // The Deployment loses its last working pod.
    apps.setReady(apps.pod("web", "a"), false);
    apps.awaitNodes("database");
  }

  @Test
  void afterTheDelayAPodIsReplacedAlthoughAnotherReplicaIsNotReady() {
    apps.create("Deployment", "web", "replicas: 3", "", "volumes: [{name: a, emptyDir: {}}]");
    apps.run("web", "a", "d");
    apps.awaitNodes("web", "a", "b", "d");
    healing.policy(
        "heal",
        "steps: [{taint: {}}, {replacePods: {otherPodsAfter: 10s, deleteEmptyDirData: true}}]");

    healing.die("d");
    apps.awaitNodes("web", "a", "b", "c", "d");
    healing.awaitStepMessage("heal", "requested for 1 of");
    apps.run("web", "c");

    apps.awaitNodes("web", "a", "b", "c");
  }

  /** The ReplicaSet itself would delete the pending pod on node b. */
  @Test
  void ifTheNodeReturnsFirstTheReplacementIsDeletedAndNoOtherPod() {
    apps.create("Deployment", "web", "replicas: 3", "", "");
    apps.run("web", "a", "d");
    apps.awaitNodes("web", "a", "b", "d");
    healing.policy(
        "heal", NEVER_UNDONE + "steps: [{taint: {}}, {replacePods: {otherPodsAfter: 0s}}]");
    healing.die("d");
    apps.setReady(apps.pod("web", "c"), false);

    healing.comeBack("d");

    apps.awaitNodes("web", "a", "b", "d");
  }

  /** The taint takes node d out of the DaemonSet's counts, so that its rollout looks complete. */
  @Test
  void theLastOldPodOfADaemonSetIsNotMarkedOnATaintedNode() {
    apps.create("DaemonSet", "proxy", "updateStrategy: {type: OnDelete}", "", "");
    apps.run("proxy", "a", "b", "c", "d");
    apps.expose("proxy", "");
    apps.kubectl("set", "image", "daemonset/proxy", "app=newer");
    apps.awaitStatus("daemonset/proxy", "observedGeneration", 2);
    for (var node : List.of("a", "b", "c")) {
      api.client().resource(apps.pod("proxy", node)).withGracePeriod(0).delete();
    }
    apps.run("proxy", "a", "b");
    apps.awaitEndpoints("proxy", "a", "b", "d");
    apps.kubectl("taint", "node", healing.full("d"), HealingFixture.TAINT + ":NoSchedule");
    apps.kubectl("patch", "daemonset/proxy", "-p", "spec: {updateStrategy: {type: RollingUpdate}}");
    apps.awaitStatus("daemonset/proxy", "observedGeneration", 3);
    apps.awaitStatus("daemonset/proxy", "desiredNumberScheduled", 3);
    apps.awaitStatus("daemonset/proxy", "updatedNumberScheduled", 3);
    healing.policy("heal", REPLACE);

    healing.die("d");

    healing.awaitSkipped("heal", "markPodsNotReady", "RolloutInProgress 1");
    assertThat(apps.nodesOf("proxy")).contains("d");
  }

  /** After a reboot, a kubelet rejects a pod whose devices are not available yet. */
  @Test
  void aReplacementThatIsStartingIsKeptIfTheOldPodHasFailed() {
    var old = apps.deploy("web");
    healing.policy("heal", QUICK + ", " + REPLACE);
    healing.die("d");
    var replacement = apps.pod("web", "a");

    healing.patchStatus("pod/" + ResourceNames.nameOf(old), "{phase: Failed, conditions: null}");
    healing.comeBack("d");

    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    assertThat(api.client().resource(replacement).get()).isEqualTo(replacement);
    apps.awaitNodes("web", "a");
  }

  @Test
  void aMarkedPodRemainsAReceiverOfEvents() {
    apps.create("Deployment", "cache", "replicas: 2", "", "");
    apps.run("cache", "a", "d");
    apps.expose("cache", "");
    healing.policy("heal", REPLACE);
    healing.die("d");
    apps.awaitEndpoints("cache", "a");

    healing.fixture.create(
        "SerfHandler",
        "cache",
        "events: [{type: User, name: purge}], podSelector: {matchLabels: {app: cache}}, http: {port: 80}");

    var status =
        healing.fixture.awaitHandler("cache", it -> it.pods() != null && it.pods().selected() == 2);
    assertThat(status.pods().ready()).isEqualTo(2);
  }

  /** Kubernetes' taint eviction gives up on a pod whose deletion is refused for a moment. */
  @Test
  void aFenceRepeatsARefusedDeletionAndDoesNotWaitForLaterPods() {
    var protectedPod =
        "apiVersion: v1, kind: Pod, "
            + apps.template("NAME", "keep: it", "nodeName: " + healing.full("d"));
    apps.deploy("web");
    apps.create(protectedPod.replace("NAME", "old"));
    try (var _ = DenyPolicy.ofDeletions(healing.fixture, apps.pod("old", "d"), "keep")) {
      healing.policy("heal", HealingFixture.QUICK_FENCE + ", steps: [{after: 0s, fence: {}}]");
      healing.die("d");
      var confirmation = healing.awaitFence("kserf.io/off=").replaceFirst(".*kubectl ", "");
      apps.kubectl(confirmation.split(" ", -1));
      apps.awaitNodes("web", "a");

      // A pod's creation time has only whole seconds.
      var proofTime = healing.fences().getFirst().getStatus().phaseTime();
      await().until(() -> Instant.now().isAfter(proofTime.plusSeconds(1)));
      apps.create(protectedPod.replace("NAME", "later"));
      apps.kubectl("label", "pod/old", "keep-");

      healing.awaitSteps("heal", StepPhase.DONE);
      assertThat(apps.nodesOf("old")).isEmpty();
      assertThat(apps.nodesOf("later")).containsExactly("d");
    }
  }
}
