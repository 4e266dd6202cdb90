package io.kserf.operator.messages;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.member;
import static io.kserf.operator.fixtures.ClusterFixture.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.binaries.Patience;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.DenyPolicy;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The reconciler of SerfEvents at a real API server, with a fake agent. */
@Tag("full")
class SerfEventIT {
  private static final Duration SOON = Patience.DEADLINE;

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private ClusterFixture fixture;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  void anEventIsSentOnceAndItsStatusSaysWhenAndFromWhere() {
    var agent = fixture.clusterOfOne();

    fixture.event("once", "");

    var status = fixture.awaitEvent("once", now -> now.phase() == MessagePhase.BROADCAST);
    assertThat(status.attempts()).isEqualTo(1);
    assertThat(status.sentBy()).isEqualTo(agent.agent().name());
    assertThat(status.sendTime()).isNotNull();
    assertThat(status.lamportTime()).isEqualTo(1);
    assertThat(status.condition("Ready").orElseThrow().isTrue()).isTrue();
    await()
        .during(Duration.ofSeconds(3))
        .atMost(SOON)
        .untilAsserted(() -> assertThat(events(agent)).hasSize(1));
    var sent = events(agent).getFirst();
    assertThat(sent.name()).isEqualTo("deploy");
    assertThat(new String(sent.payload(), StandardCharsets.UTF_8)).isEqualTo("v1");
    assertThat(sent.coalesce()).isFalse();
  }

  @Test
  void anEventCostsThreeWrites() {
    fixture.clusterOfOne();
    fixture.event("first", "");
    fixture.awaitEvent("first", now -> now.phase() == MessagePhase.BROADCAST);
    var versions = new CopyOnWriteArrayList<SerfEvent>();
    var counted =
        fixture
            .client
            .resources(SerfEvent.class)
            .inNamespace(fixture.namespace)
            .withName("counted");

    try (var _ =
        counted.watch(
            new Watcher<>() {
              @Override
              public void eventReceived(Action action, SerfEvent event) {
                versions.add(event);
              }

              @Override
              public void onClose(WatcherException cause) {}
            })) {
      fixture.event("counted", "");
      await()
          .atMost(SOON)
          .until(
              () ->
                  versions.stream()
                      .map(SerfEvent::getStatus)
                      .anyMatch(
                          status -> status != null && status.phase() == MessagePhase.BROADCAST));
    }

    assertThat(versions).hasSize(3);
  }

  @Test
  void anEventIsNotSentWhileItsAnnotationsAreRefused() {
    var agent = fixture.clusterOfOne();
    fixture.event("first", "");
    fixture.awaitEvent("first", now -> now.phase() == MessagePhase.BROADCAST);
    var updates =
        "{apiGroups: [kserf.io], apiVersions: ['*'], operations: [UPDATE], resources: [serfevents]}";

    try (var _ =
        new DenyPolicy(fixture, "frozen", updates, "{expression: 'false', message: frozen}")) {
      var first =
          fixture
              .client
              .resources(SerfEvent.class)
              .inNamespace(fixture.namespace)
              .withName("first");
      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> first.patch(PatchContext.of(PatchType.JSON_MERGE), "{}"))
                      .hasMessageContaining("frozen"));
      fixture.event("refused", "");
      fixture.awaitEvent("refused", now -> reason(now).equals("CannotAnnotate"));
      assertThat(events(agent)).hasSize(1);
    }

    fixture.awaitEvent("refused", now -> now.phase() == MessagePhase.BROADCAST);
  }

  @Test
  void anEventWaitsForItsClusterAndThenForAnAgent() {
    var node = fixture.fakeNodes.node("a");
    fixture.event("early", "");
    var status = fixture.awaitEvent("early", now -> reason(now).equals("ClusterNotFound"));
    assertThat(status.phase()).isEqualTo(MessagePhase.PENDING);
    assertThat(status.condition("Ready").orElseThrow().message()).contains("SerfCluster fleet");

    fixture.cluster("");
    fixture.awaitEvent("early", now -> reason(now).equals("NoReachableAgent"));
    var agent = fixture.fakeNodes.agent(node);

    assertThat(fixture.awaitEvent("early", now -> now.phase() == MessagePhase.BROADCAST).attempts())
        .isEqualTo(1);
    assertThat(events(agent)).hasSize(1);
  }

  @Test
  @OwnOperator
  void anOperatorThatDiedWhileSendingIsFollowedByOneThatSendsAndCountsTheRepeat() {
    operatorFixture.stopOperator();
    fixture.event("repeated", "");
    var uid = fixture.find("serfevent/repeated", "{.metadata.uid}");
    fixture.api.kubectl(
        "annotate",
        "serfevent/repeated",
        "-n",
        fixture.namespace,
        "kserf.io/original=repeated/" + uid,
        "kserf.io/attempts=1");
    operatorFixture.startOperator();
    var agent = fixture.clusterOfOne();

    assertThat(
            fixture.awaitEvent("repeated", now -> now.phase() == MessagePhase.BROADCAST).attempts())
        .isEqualTo(2);
    assertThat(events(agent)).extracting(RpcRequest.Event::id).containsExactly(uid);
  }

  @Test
  @OwnOperator
  void anEventThatWasSentIsNotSentAgainAfterARestart() {
    var agent = fixture.clusterOfOne();
    fixture.event("once", "");
    fixture.awaitEvent("once", now -> now.phase() == MessagePhase.BROADCAST);

    operatorFixture.stopOperator();
    fixture.api.kubectl(
        "annotate", "serfevent/once", "-n", fixture.namespace, "kserf.io/original-");
    operatorFixture.startOperator();
    await("the annotation is back")
        .atMost(SOON)
        .until(
            () ->
                fixture
                    .find("serfevent/once", "{.metadata.annotations}")
                    .contains("kserf.io/original"));
    fixture.event("another", "");

    fixture.awaitEvent("another", now -> now.phase() == MessagePhase.BROADCAST);
    assertThat(events(agent)).hasSize(2);
  }

  @Test
  void anEventThatTheAgentRejectsFailsWithTheAgentsMessage() {
    var agent = fixture.clusterOfOne();
    agent.refuses("user event exceeds sane limit of 9216 bytes before encoding");

    fixture.event("refused", "");

    var status = fixture.awaitEvent("refused", now -> now.phase() == MessagePhase.FAILED);
    assertThat(status.condition("Ready").orElseThrow().message()).contains("exceeds sane limit");
    assertThat(events(agent)).hasSize(1);
  }

  @Test
  void anEventIsRepeatedAfterALostResponseAndAttemptsCountIt() {
    var agent = fixture.clusterOfOne();
    agent.losesAnswers(true);
    fixture.event("uncertain", "");
    fixture.awaitEvent("uncertain", now -> reason(now).equals("ResponseLost"));

    agent.losesAnswers(false);

    var status = fixture.awaitEvent("uncertain", now -> now.phase() == MessagePhase.BROADCAST);
    assertThat(status.attempts()).isGreaterThan(1).isEqualTo(events(agent).size());
  }

  @Test
  void anEventWithATargetGoesToMembersThatMatchAndCountsTheirAcknowledgements() {
    var agent = fixture.clusterOfOne();
    agent.sees(
        member("web1", "alive", Map.of("env", "prod")),
        member("web2", "alive", Map.of("env", "prod")),
        member("web3", "alive", Map.of("env", "preprod")));
    agent.answers(new RpcQueryRecord.Ack("web1"), new RpcQueryRecord.Ack("web2"));

    fixture.event("some", ", memberSelector: {tags: {env: prod}}");

    var status = fixture.awaitEvent("some", now -> now.phase() == MessagePhase.BROADCAST);
    assertThat(status.expected()).isEqualTo(2);
    assertThat(status.acknowledged()).isEqualTo(2);
    assertThat(status.unacknowledged()).isEmpty();
    assertThat(reason(status)).isEqualTo("Acknowledged");
    assertThat(events(agent)).isEmpty();
    var sent = agent.requests(RpcRequest.Query.class);
    assertThat(sent).hasSize(1);
    assertThat(sent.getFirst().filterTags()).isEqualTo(Map.of("env", "^(?:prod)$"));
    assertThat(sent.getFirst().requestAck()).isTrue();
    assertThat(sent.getFirst().event()).isTrue();
  }

  @Test
  void membersThatHaveNotAcknowledgedAnEventAreNamedAfterTheTimeout() {
    var agent = fixture.clusterOfOne();
    agent.sees(alive("web1"), alive("web2"));
    agent.answers(new RpcQueryRecord.Ack("web1"), new RpcQueryRecord.Done());

    fixture.event("partly", ", memberSelector: {names: [web1, web2]}");

    var status = fixture.awaitEvent("partly", now -> now.phase() == MessagePhase.BROADCAST);
    assertThat(status.unacknowledged()).containsExactly("web2");
    assertThat(reason(status)).isEqualTo("NotAcknowledgedByAll");
  }

  @Test
  void anEventWithoutMatchingMembersWaitsUntilOneMatches() {
    var agent = fixture.clusterOfOne();
    fixture.event("lonely", ", memberSelector: {names: [web1]}");
    var waiting = fixture.awaitEvent("lonely", now -> reason(now).equals("NoMatchingMember"));
    assertThat(waiting.phase()).isEqualTo(MessagePhase.PENDING);

    agent.answers(new RpcQueryRecord.Ack("web1"));
    agent.sees(alive("web1"));

    var status = fixture.awaitEvent("lonely", now -> now.phase() == MessagePhase.BROADCAST);
    assertThat(status.attempts()).isEqualTo(1);
    assertThat(agent.requests(RpcRequest.Query.class)).hasSize(1);
  }

  @Test
  void aPayloadIsReadFromAConfigMapOnceThatExists() {
    var agent = fixture.clusterOfOne();
    fixture.create(
        "SerfEvent",
        "referring",
        "name: deploy, payloadFrom: {configMapKeyRef: {name: settings, key: version}}");
    var waiting = fixture.awaitEvent("referring", now -> reason(now).equals("PayloadNotFound"));
    assertThat(waiting.condition("Ready").orElseThrow().message())
        .contains("ConfigMap settings", "create it with a key version");

    fixture.api.kubectl(
        "create", "configmap", "settings", "-n", fixture.namespace, "--from-literal=version=v7");

    assertThat(
            fixture
                .awaitEvent("referring", now -> now.phase() == MessagePhase.BROADCAST)
                .attempts())
        .isEqualTo(1);
    assertThat(events(agent).getFirst().payload()).asString().isEqualTo("v7");
  }

  @Test
  void aMissingPayloadKeyInASecretIsReportedAndNothingIsSent() {
    var agent = fixture.clusterOfOne();
    fixture.api.kubectl(
        "create", "secret", "generic", "tokens", "-n", fixture.namespace, "--from-literal=a=b");
    fixture.create(
        "SerfEvent",
        "keyless",
        "name: deploy, payloadFrom: {secretKeyRef: {name: tokens, key: other}}");

    var waiting = fixture.awaitEvent("keyless", now -> reason(now).equals("PayloadNotFound"));
    assertThat(waiting.condition("Ready").orElseThrow().message())
        .isEqualTo("Secret tokens has no key other: add it");
    assertThat(events(agent)).isEmpty();
  }

  @Test
  void anEventOrQueryThatCannotBeSentFailsAtItsDeadline() {
    fixture.event("late", ", expireAfter: 3s");
    fixture.query("late", ", expireAfter: 3s");

    var event = fixture.awaitEvent("late", now -> now.phase() == MessagePhase.FAILED);
    fixture.awaitQuery("late", now -> reason(now).equals("DeadlineExceeded"));

    assertThat(reason(event)).isEqualTo("DeadlineExceeded");
    assertThat(event.attempts()).isZero();
  }

  @Test
  void aPayloadInAConfigMapThatIsTooLargeFailsTheEvent() {
    fixture.apply(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: big, namespace: %s}\ndata: {k: %s}"
            .formatted(fixture.namespace, "x".repeat(600)));

    fixture.create(
        "SerfEvent", "big", "name: deploy, payloadFrom: {configMapKeyRef: {name: big, key: k}}");

    assertThat(
            ClusterFixture.message(
                fixture.awaitEvent("big", now -> now.phase() == MessagePhase.FAILED)))
        .startsWith("name and payload have 606 bytes")
        .contains("512 bytes", "16384 bytes", "send a version or a URL");
  }

  @Test
  void aFinishedEventIsDeletedAfterItsTtl() {
    var agent = fixture.clusterOfOne();
    fixture.event("brief", ", ttlAfterFinished: 2s");

    await()
        .atMost(SOON)
        .until(
            () ->
                fixture
                        .client
                        .resources(SerfEvent.class)
                        .inNamespace(fixture.namespace)
                        .withName("brief")
                        .get()
                    == null);
    assertThat(events(agent)).as("it was sent before").hasSize(1);
  }

  private static List<RpcRequest.Event> events(FakeAgent agent) {
    return agent.requests(RpcRequest.Event.class);
  }
}
