package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.ScheduledWorkloads.NEEDS_ROOM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.binaries.LoggedProcess;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.kube.ApiServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * What marks, replacements and evictions do to ordinary workloads. The tests use the real
 * controller-manager and scheduler, because any harm comes from their reactions.
 */
@OwnOperator
class WorkloadsIT {
  private static final String REPLACE = "steps: [{taint: {}}, {replacePods: {otherPodsAfter: 1h}}]";
  private static final String NEVER_UNDONE = "recovery: {stableFor: 1h}, ";

  private static ApiServer api;
  private static LoggedProcess controllers;
  private static LoggedProcess scheduler;

  private final OperatorFixture operator = new OperatorFixture(api);
  @RegisterExtension final HealingFixture healing = new HealingFixture(operator);
  private ScheduledWorkloads apps;

  @BeforeAll
  static void startControlPlane() {
    api = ApiServer.start();
    scheduler = api.startScheduler();
    controllers =
        api.startControllers(
            "deployment",
            "replicaset",
            "daemonset",
            "statefulset",
            "job",
            "disruption",
            "endpointslice",
            "garbagecollector",
            "serviceaccount");
    keepControllersAwayFromAgents();
  }

  /** The fixture creates the pods of its fake agents, and the real DaemonSet must not take them. */
  private static void keepControllersAwayFromAgents() {
    api.apply(
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: fake-agents}
        spec:
          matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}]}
          validations: [{expression: "!object.metadata.?ownerReferences.orValue([]).exists(owner, owner.name.endsWith('-agent'))"}]
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: fake-agents}
        spec: {policyName: fake-agents, validationActions: [Deny]}
        """);
    var owned =
        api.client()
            .resource(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: a, namespace: default, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: a-agent, uid: a}]}
                spec: {containers: [{name: a, image: a}]}
                """);
    await()
        .untilAsserted(
            () -> assertThatThrownBy(owned.dryRun()::create).hasMessageContaining("fake-agents"));
  }

  @AfterAll
  static void stopControlPlane() {
    if (api != null) {
      scheduler.close();
      controllers.close();
      api.close();
    }
  }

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
    awaitSkipped("markPodsNotReady", "SessionAffinity 1", "RolloutInProgress 1");
    for (var action : List.of("replacePods", "evict")) {
      awaitSkipped(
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

    awaitReattached("slow");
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

    awaitSkipped("replacePods", "NotUrgent 2");
    apps.awaitEndpoints("web", "a");
    assertThat(apps.nodesOf("web")).containsExactly("a", "d");
    assertThat(apps.nodesOf("database")).containsExactly("b");

    // The Deployment loses its last working pod.
    apps.setReady(apps.pod("web", "a"), false);
    apps.awaitNodes("database");
  }

  @Test
  @Tag("full")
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

  @Test
  @Tag("full")
  void aPodOnAnotherLostNodeDoesNotCountAsWorking() {
    apps.create("Deployment", "web", "replicas: 2", "", "");
    apps.run("web", "a", "d");
    healing.policy("heal", "limits: {maxUnhealthy: 2}, " + REPLACE);

    healing.die("a");
    healing.die("d");

    apps.awaitNodes("web", "a", "b", "c", "d");
  }

  @Test
  @Tag("full")
  void theNextOperatorFinishesTheReplacements() {
    Stream.of("fast", "slow", "deleted").forEach(apps::deploy);
    apps.kubectl("expose", "pod", ResourceNames.nameOf(apps.deploy("exposed")), "--port=80");
    healing.policy("heal", QUICK + ", " + REPLACE);
    healing.die("d");
    awaitSkipped("replacePods", "ServiceSelectsHash 1");

    operator.killOperator();
    apps.run("fast", "a");
    apps.kubectl("delete", "deployment/deleted");
    apps.awaitNodes("deleted");
    healing.comeBack("d");
    healing.startOperator();

    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    apps.awaitNodes("fast", "a");
    awaitReattached("slow");
  }

  @Test
  @Tag("full")
  void detachedPodsFollowTheirDeploymentsAndAreDetachedAgainInTheNextAbsence() {
    Stream.of("updated", "stopped", "slow").forEach(apps::deploy);
    healing.policy("heal", NEVER_UNDONE + REPLACE);
    healing.die("d");
    apps.awaitNodes("updated", "a", "d");
    apps.awaitNodes("stopped", "a", "d");

    apps.kubectl("set", "image", "deployment/updated", "app=newer");
    apps.kubectl("scale", "deployment/stopped", "--replicas=0");
    apps.run("updated", "b");
    apps.awaitNodes("updated", "b");
    apps.awaitNodes("stopped");
    apps.awaitNodes("slow", "a", "d");

    healing.comeBack("d");
    awaitReattached("slow");
    healing.die("d");
    await("another replacement").until(() -> apps.nodesOf("slow").size() == 2);
  }

  @Test
  @Tag("full")
  void anAdmissionWebhookOnTheLostNodeDelaysTheReplacementButNotTheNextStep() throws IOException {
    apps.deploy("web");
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
              objectSelector: {matchLabels: {app: web}}
              rules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods]}]
              sideEffects: None
              admissionReviewVersions: [v1]
          """
              .formatted(silent.getLocalPort(), healing.fixture.namespace));

      healing.die("d");

      healing.awaitSteps("heal", StepPhase.DONE, StepPhase.FAILED, StepPhase.DONE);
    }
    healing.awaitStepMessage("heal", "failed calling webhook");
    apps.kubectl("delete", "validatingwebhookconfiguration/lost");
    apps.awaitNodes("web", "a", "d");
    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE, StepPhase.DONE);
  }

  /** Kserf is uninstalled by deleting its policies first. */
  @Test
  @Tag("full")
  void deletingThePolicyReturnsThePodToItsReplicaSet() {
    startReplacement();
    apps.kubectl("delete", "shp/" + healing.fixture.policyName("heal"));
    awaitReattached("web");
  }

  @Test
  @Tag("full")
  void deletingTheNodeKeepsAReplacementThatIsStarting() {
    startReplacement();
    apps.kubectl("delete", "node/" + healing.full("d"));
    apps.awaitNodes("web", "a");
  }

  @Test
  @Tag("full")
  void theHealingNamesEachReplacementThatCannotRunAndIsHealedWhenAllDo() {
    apps.create("Deployment", "large", "replicas: 3", "", NEEDS_ROOM);
    apps.run("large", "a", "b", "d");
    apps.create("Deployment", "pinned", "", "", "nodeName: " + healing.full("d"));
    apps.run("pinned", "d");
    apps.deploy("web");
    healing.policy("heal", "steps: [{taint: {}}, {replacePods: {otherPodsAfter: 0s}}]");

    healing.die("d");
    healing.awaitHealing(
        "heal",
        status ->
            ClusterFixture.reason(status).equals("ReplacementPending")
                && ClusterFixture.message(status)
                    .matches(
                        "pod \\S+/large-\\S+ cannot be scheduled: .*Insufficient example.com/room.*/pinned-\\S+ is bound to the lost node .*/web-\\S+ is not available yet .*"));

    // A fence would delete the old pod in the same way.
    apps.kubectl("delete", "pod", ResourceNames.nameOf(apps.pod("web", "d")), "--force");
    apps.kubectl("delete", "deployment/large", "deployment/pinned");
    healing.awaitHealing(
        "heal", status -> ClusterFixture.message(status).matches("pod \\S+/web-.*"));

    apps.run("web", "a");
    healing.awaitHealing("heal", status -> ClusterFixture.reason(status).equals("Healed"));
  }

  private void awaitReattached(String app) {
    await()
        .untilAsserted(
            () ->
                assertThat(apps.pod(app, "d").getMetadata().getLabels())
                    .containsKey("pod-template-hash"));
    apps.awaitNodes(app, "d");
  }

  private void startReplacement() {
    apps.deploy("web");
    healing.policy("heal", REPLACE);
    healing.die("d");
    apps.awaitNodes("web", "a", "d");
  }

  /** Waits until the healing's status has these entries, each as a reason and a count. */
  private void awaitSkipped(String action, String... entries) {
    healing.awaitHealing(
        "heal",
        status ->
            status.skippedPods().stream()
                .filter(pods -> pods.action().equals(action))
                .map(pods -> pods.reason() + " " + pods.count())
                .toList()
                .containsAll(List.of(entries)));
  }
}
