package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.ScheduledWorkloads.NEEDS_ROOM;
import static io.kserf.operator.healing.WorkloadsIT.NEVER_UNDONE;
import static io.kserf.operator.healing.WorkloadsIT.REPLACE;
import static org.awaitility.Awaitility.await;

import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.kube.ApiServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The rarer cases of the step {@code replacePods}. {@link WorkloadsIT} tests its main rules. */
@Tag("full")
@OwnOperator
class ReplacementsIT {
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
  void aPodOnAnotherLostNodeDoesNotCountAsWorking() {
    apps.create("Deployment", "web", "replicas: 2", "", "");
    apps.run("web", "a", "d");
    healing.policy("heal", "limits: {maxUnhealthy: 2}, " + REPLACE);

    healing.die("a");
    healing.die("d");

    apps.awaitNodes("web", "a", "b", "c", "d");
  }

  @Test
  void theNextOperatorFinishesTheReplacements() {
    Stream.of("fast", "slow", "deleted").forEach(apps::deploy);
    apps.kubectl("expose", "pod", ResourceNames.nameOf(apps.deploy("exposed")), "--port=80");
    healing.policy("heal", QUICK + ", " + REPLACE);
    healing.die("d");
    healing.awaitSkipped("heal", "replacePods", "ServiceSelectsHash 1");

    operator.killOperator();
    apps.run("fast", "a");
    apps.kubectl("delete", "deployment/deleted");
    apps.awaitNodes("deleted");
    healing.comeBack("d");
    healing.startOperator();

    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    apps.awaitNodes("fast", "a");
    apps.awaitReattached("slow");
  }

  @Test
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
    apps.awaitReattached("slow");
    healing.die("d");
    await("another replacement").until(() -> apps.nodesOf("slow").size() == 2);
  }

  @Test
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
  void deletingThePolicyReturnsThePodToItsReplicaSet() {
    startReplacement();
    apps.kubectl("delete", "shp/" + healing.fixture.policyName("heal"));
    apps.awaitReattached("web");
  }

  @Test
  void deletingTheNodeKeepsAReplacementThatIsStarting() {
    startReplacement();
    apps.kubectl("delete", "node/" + healing.full("d"));
    apps.awaitNodes("web", "a");
  }

  @Test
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

  private void startReplacement() {
    apps.deploy("web");
    healing.policy("heal", REPLACE);
    healing.die("d");
    apps.awaitNodes("web", "a", "d");
  }
}
