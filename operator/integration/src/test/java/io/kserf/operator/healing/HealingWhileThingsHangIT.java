package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.HealingFixture.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.kserf.api.v1alpha1.healing.BlockedBy;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.DenyPolicy;
import io.kserf.operator.fixtures.HangingWebhook;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Admission webhooks hang just when the node that served them has died. */
@Order(2)
@Tag("full")
class HealingWhileThingsHangIT {
  private static final int STEPS = 6;
  private static final String NO_NODES = "nodeSelector: {matchLabels: {pool: none}}";

  /** The preflight check of each hangs for half a minute, and they run one after another. */
  private static final String JOBS =
      String.join(
          ", ",
          Collections.nCopies(
              STEPS,
              "{job: {template: {spec: {restartPolicy: Never, containers: [{name: a, image:"
                  + " a}]}}}}"));

  @RegisterExtension final HealingFixture healing = new HealingFixture();

  @Test
  void aWebhookThatHangsForOnePolicyDelaysNoOther() {
    var job =
        new JobBuilder()
            .withNewMetadata()
            .withName("example")
            .withNamespace(healing.fixture.namespace)
            .endMetadata()
            .withNewSpec()
            .withNewTemplate()
            .withNewSpec()
            .withRestartPolicy("Never")
            .addNewContainer()
            .withName("a")
            .withImage("a")
            .endContainer()
            .endSpec()
            .endTemplate()
            .endSpec()
            .build();
    var scope =
        "namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}"
            .formatted(healing.fixture.namespace);
    try (var webhook = new HangingWebhook(healing.fixture, job, scope, "timeoutSeconds: 30")) {
      await().atMost(SOON).until(() -> webhook.waiting() == 0);
      int before = webhook.received();
      healing.fixture.policy("slow", NO_NODES + ", steps: [%s]".formatted(JOBS));
      await().atMost(SOON).until(() -> webhook.received() > before);

      healing.policy("heal", QUICK + ", steps: [{cordon: {}}]");
      healing.die("d");

      healing.awaitSteps("heal", StepPhase.DONE);
      assertThat(webhook.received() - before)
          .as("the other policy's steps are still being tried")
          .isLessThan(STEPS);
    }
  }

  /** Events on nodes are in namespace {@code default}. */
  @Test
  void aWebhookThatHangsOnEventsOfOneNamespaceDelaysNoEventsOfOthers() {
    healing.policy("heal", QUICK + ", steps: [{cordon: {}}]");
    var scope =
        "namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}"
            .formatted(healing.fixture.namespace);
    try (var _ = new HangingWebhook(healing.fixture, exampleEvent(), scope, "timeoutSeconds: 30")) {
      healing.die("d");

      await().atMost(SOON).until(() -> hasNodeEvent("StepCompleted", "d"));
      assertThat(hasClusterEvent("MemberFailed")).isFalse();
    }
    await().atMost(SOON).until(() -> hasClusterEvent("MemberFailed"));
  }

  /** Like those of the operator. */
  private Event exampleEvent() {
    return new EventBuilder()
        .withNewMetadata()
        .withName("example")
        .withNamespace(healing.fixture.namespace)
        .endMetadata()
        .withNewRegarding()
        .withNamespace(healing.fixture.namespace)
        .endRegarding()
        .withEventTime(new MicroTime("2026-01-01T00:00:00.000000Z"))
        .withReportingController("example.org/operator")
        .withReportingInstance("example")
        .withAction("Observe")
        .withReason("Example")
        .withType("Normal")
        .build();
  }

  private boolean hasNodeEvent(String reason, String node) {
    return hasEvent("default", reason, healing.full(node));
  }

  private boolean hasClusterEvent(String reason) {
    return hasEvent(healing.fixture.namespace, reason, "fleet");
  }

  private boolean hasEvent(String namespace, String reason, String object) {
    return healing
        .fixture
        .client
        .events()
        .v1()
        .events()
        .inNamespace(namespace)
        .list()
        .getItems()
        .stream()
        .anyMatch(
            event ->
                reason.equals(event.getReason()) && object.equals(event.getRegarding().getName()));
  }

  @Test
  void aStepThatHangsIsDoneInTheEndAndHoldsUpNoOtherNode() {
    var node =
        new NodeBuilder()
            .withNewMetadata()
            .withName("example")
            .withLabels(Map.of("webhook", healing.fixture.namespace))
            .endMetadata()
            .build();
    var scope = "objectSelector: {matchLabels: {webhook: %s}}".formatted(healing.fixture.namespace);
    healing.policy(
        "heal",
        QUICK.replace("maxUnhealthy: 1", "maxUnhealthy: 2")
            + ", nodeCondition: {enabled: false}, steps: [{cordon: {}}]");
    healing.fixture.api.kubectl(
        "label", "node", healing.full("c"), "webhook=" + healing.fixture.namespace);
    // The second node is already down, so that its healing can start while the first step hangs.
    healing.fixture.api.kubectl("annotate", "node", healing.full("d"), "kserf.io/paused=true");
    healing.die("d");
    healing.awaitPending("heal", BlockedBy.PAUSED);
    // The API server continues without an answer after this timeout. It exceeds the client's
    // default of 10 s, and leaves a busy machine time to heal the other node.
    try (var webhook =
        new HangingWebhook(
            healing.fixture, node, scope, "timeoutSeconds: 20\n    failurePolicy: Ignore")) {
      healing.die("c");
      await().atMost(SOON).until(() -> webhook.waiting() > 0);
      healing.fixture.api.kubectl("annotate", "node", healing.full("d"), "kserf.io/paused-");

      await().atMost(SOON).until(() -> isCordoned("d"));
      assertThat(isCordoned("c")).isFalse();
      await().atMost(SOON).until(() -> isCordoned("c"));
    }
    assertThat(ClusterFixture.reason(healing.status("heal")))
        .as("the agents of dead nodes still count, although their pods are gone")
        .isEqualTo("Active");
  }

  private boolean isCordoned(String name) {
    return Boolean.TRUE.equals(healing.node(name).getSpec().getUnschedulable());
  }

  /** The operator still observes the kubelets' Leases. */
  @Test
  void aPolicyWhoseStatusCannotBeWrittenDoesNotBlockOthers() {
    var rule =
        "{apiGroups: [kserf.io], apiVersions: ['*'], operations: [UPDATE],"
            + " resources: [serfhealingpolicies/status]}";
    var validation = "{expression: \"!object.metadata.name.contains('-broken')\"}";
    try (var _ = new DenyPolicy(healing.fixture, "broken", rule, validation)) {
      healing.fixture.policy("broken-first", NO_NODES);
      await().atMost(SOON).until(() -> isRefused("broken-first"));
      healing.fixture.policy("broken", NO_NODES);
      healing.policy("heal", QUICK + ", steps: [{cordon: {}}]");

      healing.die("d");

      healing.awaitSteps("heal", StepPhase.DONE);
    }
  }

  private boolean isRefused(String policy) {
    return healing
        .fixture
        .api
        .tryKubectl(
            "patch",
            "shp",
            healing.fixture.policyName(policy),
            "--subresource=status",
            "--type=merge",
            "-p",
            "status: {drainedNodes: [a]}")
        .isEmpty();
  }

  /** As {@code kubectl replace --force} does. */
  @Test
  void aPolicyThatReplacesAnotherDuringItsStatusUpdateIsReconciled() {
    var spec = QUICK + ", steps: [{cordon: {}}]";
    healing.policy("heal", spec);
    healing.fixture.api.kubectl(
        "label", "shp", healing.fixture.policyName("heal"), "webhook=" + healing.fixture.namespace);
    var example = healing.fixture.healingPolicy("heal").get();
    example.getMetadata().setName(healing.fixture.policyName("example"));
    example.getMetadata().setUid(null);
    example.getMetadata().setResourceVersion(null);
    var scope = "objectSelector: {matchLabels: {webhook: %s}}".formatted(healing.fixture.namespace);
    try (var webhook =
        new HangingWebhook(
            healing.fixture, example, scope, "timeoutSeconds: 8\n    failurePolicy: Ignore")) {
      await().atMost(SOON).until(() -> webhook.waiting() == 0);
      healing.die("d");
      await().atMost(SOON).until(() -> webhook.waiting() > 0);

      healing.fixture.api.kubectl("delete", "shp", healing.fixture.policyName("heal"));
      healing.policy("heal", spec);

      healing.awaitSteps("heal", StepPhase.DONE);
    }
  }
}
