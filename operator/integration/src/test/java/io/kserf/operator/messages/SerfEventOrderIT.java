package io.kserf.operator.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfEventSpecBuilder;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.rpc.protocol.RpcRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Events of a cluster are sent in the order of their creation, at a real API server. */
@Tag("full")
class SerfEventOrderIT {
  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private static final int MANY = 50;

  private ClusterFixture fixture;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  void fiftyEventsThatAreCreatedAtOnceAreSentInTheirOrder() {
    var agent = fixture.clusterOfOne();

    var payloads = createMany();

    awaitSent(agent, payloads);
    assertThat(payloads(agent)).isEqualTo(payloads);
  }

  @Test
  @OwnOperator
  void eventsThatExistWhenTheOperatorStartsAreSentInTheirOrder() {
    var agent = fixture.clusterOfOne();
    operatorFixture.stopOperator();

    var payloads = createMany();
    operatorFixture.startOperator();

    awaitSent(agent, payloads);
    assertThat(payloads(agent)).isEqualTo(payloads);
  }

  @Test
  @OwnOperator
  void anOperatorThatTakesOverKeepsTheOrder() {
    var agent = fixture.clusterOfOne();
    var payloads = createMany();
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofMillis(10))
        .until(() -> payloads(agent).size() >= MANY / 5);

    operatorFixture.stopOperator();
    operatorFixture.startOperator();

    awaitSent(agent, payloads);
    // Some may have been repeated.
    assertThat(payloads(agent).stream().distinct()).containsExactlyElementsOf(payloads);
  }

  @Test
  void eventsThatWaitedForTheirClusterAreSentInTheirOrder() {
    var payloads = createMany();
    fixture.awaitEvent(name(MANY - 1), now -> now.condition("Ready").isPresent());

    var agent = fixture.clusterOfOne();

    awaitSent(agent, payloads);
    assertThat(payloads(agent)).isEqualTo(payloads);
  }

  @Test
  void anEventThatWaitsForItsPayloadDelaysOnlyEventsOfTheSameName() {
    var agent = fixture.clusterOfOne();
    fixture.create(
        "SerfEvent", "first", "name: deploy, payloadFrom: {configMapKeyRef: {name: m, key: k}}");
    fixture.event("second", "");
    fixture.create("SerfEvent", "third", "name: restart, payload: other");

    fixture.awaitEvent("third", now -> now.phase() == MessagePhase.BROADCAST);
    assertThat(fixture.eventStatus("first").phase()).isEqualTo(MessagePhase.PENDING);

    fixture.api.kubectl(
        "create", "configmap", "m", "-n", fixture.namespace, "--from-literal=k=late");
    fixture.awaitEvent("second", now -> now.phase() == MessagePhase.BROADCAST);
    assertThat(payloads(agent)).containsExactly("other", "late", "v1");
  }

  @Test
  void anEventWhoseResponseWasLostIsRepeatedBeforeTheNextOneIsSent() {
    var agent = fixture.clusterOfOne();
    agent.losesAnswers(true);
    var payloads = createMany(2);
    await().atMost(Duration.ofMinutes(3)).until(() -> payloads(agent).size() >= 2);
    agent.losesAnswers(false);

    awaitSent(agent, payloads);
    assertThat(payloads(agent)).startsWith("v0", "v0").isSorted();
  }

  @Test
  void anEventThatCannotBeSentDelaysItsNameOnlyUntilItsDeadline() {
    var agent = fixture.clusterOfOne();
    fixture.create(
        "SerfEvent",
        "first",
        "name: deploy, expireAfter: 5s, payloadFrom: {configMapKeyRef: {name: m, key: k}}");

    awaitSent(agent, createMany(1));
    assertThat(ClusterFixture.reason(fixture.eventStatus("first"))).isEqualTo("DeadlineExceeded");
  }

  @Test
  void anEventThatWaitsForItsClusterDelaysNoEventOfAnotherCluster() {
    var agent = fixture.clusterOfOne();
    fixture.api.apply(
        """
        apiVersion: kserf.io/v1alpha1
        kind: SerfEvent
        metadata: {name: first, namespace: %s}
        spec: {name: deploy, clusterRef: {name: missing}, expireAfter: 1h}
        """
            .formatted(fixture.namespace));
    fixture.awaitEvent("first", now -> ClusterFixture.reason(now).equals("ClusterNotFound"));

    awaitSent(agent, createMany(1));
  }

  @Test
  void anEventWithAnInvalidTargetFailsAndDoesNotDelayOthers() {
    fixture.clusterOfOne();
    fixture.event("first", ", memberSelector: {tags: {role: 'we('}}");
    fixture.event("second", "");

    fixture.awaitEvent("second", now -> now.phase() == MessagePhase.BROADCAST);
    var failed = fixture.awaitEvent("first", now -> now.phase() == MessagePhase.FAILED);
    assertThat(failed.condition("Ready").orElseThrow().message())
        .startsWith(
            "spec.memberSelector: the expression for tag role is not a valid regular expression");
    assertThat(failed.attempts()).isZero();
  }

  @Test
  void eventsOverTheLimitSayWhyTheyWaitAndKeepTheirOrder() {
    var payloads = createMany(TenantLimits.EVENTS + TenantLimits.REPORTED + 10);
    var waiting = fixture.awaitEvent(name(TenantLimits.EVENTS), now -> now.phase() != null);
    assertThat(ClusterFixture.reason(waiting)).isEqualTo("LimitExceeded");

    var agent = fixture.clusterOfOne();

    awaitSent(agent, payloads);
    assertThat(payloads(agent)).isEqualTo(payloads);
  }

  @Test
  void restoredEventsAndQueriesAreNotSentAgainEvenIfTheBackupWasTakenBeforeTheyWereSent() {
    fixture.event("pending", "");
    fixture.query("pending", "");
    var backup =
        new ArrayList<>(List.of(backUp("SerfEvent", "pending"), backUp("SerfQuery", "pending")));
    var agent = fixture.clusterOfOne();
    fixture.event("finished", "");
    fixture.awaitEvent("finished", now -> now.phase() == MessagePhase.BROADCAST);
    fixture.awaitQuery("pending", now -> now.sendTime() != null);
    backup.add(backUp("SerfEvent", "finished"));

    for (var object : backup) {
      fixture.client.resource(object).delete();
      fixture.client.resource(object).create();
    }

    fixture.awaitEvent("pending", now -> now.phase() == MessagePhase.SKIPPED);
    fixture.awaitEvent("finished", now -> now.phase() == MessagePhase.SKIPPED);
    fixture.awaitQuery("pending", now -> ClusterFixture.reason(now).equals("Restored"));
    assertThat(payloads(agent)).hasSize(2);
    assertThat(agent.requests(RpcRequest.Query.class)).hasSize(1);
  }

  /** Returns what Velero keeps of an object that the operator has seen. */
  private GenericKubernetesResource backUp(String kind, String name) {
    var resource =
        fixture
            .client
            .genericKubernetesResources("kserf.io/v1alpha1", kind)
            .inNamespace(fixture.namespace)
            .withName(name);
    var object = await().until(resource::get, it -> !it.getMetadata().getAnnotations().isEmpty());
    object.getAdditionalProperties().remove("status");
    object.setMetadata(
        new ObjectMetaBuilder()
            .withName(name)
            .withNamespace(fixture.namespace)
            .withAnnotations(object.getMetadata().getAnnotations())
            .build());
    return object;
  }

  private List<String> createMany() {
    return createMany(MANY);
  }

  /** Creates events one after another, with names in the opposite order; returns their payloads. */
  private List<String> createMany(int count) {
    var client = fixture.client.resources(SerfEvent.class).inNamespace(fixture.namespace);
    return IntStream.range(0, count)
        .mapToObj(
            i -> {
              var event = new SerfEvent();
              event.setMetadata(new ObjectMetaBuilder().withName(name(i)).build());
              event.setSpec(
                  SerfEventSpecBuilder.builder()
                      .clusterRef(ClusterRef.named("fleet"))
                      .name("deploy")
                      .payload("v" + i)
                      .build());
              client.resource(event).create();
              return "v" + i;
            })
        .toList();
  }

  private static String name(int i) {
    return "e%03d".formatted(999 - i);
  }

  private static void awaitSent(FakeAgent agent, List<String> payloads) {
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofMillis(50))
        .until(() -> payloads(agent).containsAll(payloads));
  }

  private static List<String> payloads(FakeAgent agent) {
    return agent.requests(RpcRequest.Event.class).stream()
        .map(sent -> new String(sent.payload(), StandardCharsets.UTF_8))
        .toList();
  }
}
