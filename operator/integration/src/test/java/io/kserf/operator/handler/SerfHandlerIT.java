package io.kserf.operator.handler;

import static io.kserf.operator.fixtures.ClusterFixture.message;
import static io.kserf.operator.fixtures.ClusterFixture.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.kserf.api.v1alpha1.handler.SerfHandlerStatus;
import io.kserf.api.v1alpha1.messages.HandlerResults;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.SerfEventStatus;
import io.kserf.api.v1alpha1.messages.SerfQueryStatus.Response;
import io.kserf.binaries.Patience;
import io.kserf.daemon.handler.EventHandler;
import io.kserf.daemon.handler.EventHandlers;
import io.kserf.daemon.handler.PodHandlers;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.fixtures.ReceivingApplication;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.serf.FailureCause;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.Telemetry;
import io.kserf.webhook.FakePod;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * SerfHandlers at a real API server. The agents gossip nothing, but deliver with the real agent's
 * code, and the pods are real HTTP servers.
 */
@Tag("full")
class SerfHandlerIT {
  private static final Duration SOON = Patience.DEADLINE;
  private static final String ALLOW_ALL = "allowedNamespaces: {from: All}";

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();
  private final List<AutoCloseable> started = new ArrayList<>();
  private ClusterFixture cluster;
  private ReceivingApplication shop;
  private String node;
  private FakeAgent agent;
  private PodHandlers podHandlers;

  @BeforeEach
  void startAClusterOfOne() {
    cluster = operatorFixture.clusterFixture();
    agent = cluster.clusterOfOne();
    node = agent.agent().name();
    restartAgent();
    shop = new ReceivingApplication(cluster, "shop");
    started.add(shop);
  }

  @AfterEach
  void stop() throws Exception {
    for (var part : started) {
      part.close();
    }
  }

  @Test
  void eventsReachEveryReadyPodInOrderAndTheStatusCountsThePods() {
    cluster.cluster(ALLOW_ALL);
    var pods = List.of(shop.pod("web-1", node), shop.pod("web-2", node));
    var starting = shop.pod("web-3", node);
    shop.setReady("web-3", false);
    shop.handler("port: http, path: /-/reload");
    assertThat(shop.awaitHandler("AgentsReady").pods())
        .isEqualTo(new SerfHandlerStatus.Pods(3, 2, 2, 0));

    List.of("v1", "v2", "v3").forEach(version -> event(shop, version));

    var status = awaitPhase(shop, "v3", MessagePhase.DELIVERED);
    assertThat(status.handlers()).isEqualTo(new HandlerResults(2, 2, 1, "2/2", List.of()));
    assertThat(pods)
        .allSatisfy(pod -> assertThat(pod.payloads()).containsExactly("v1", "v2", "v3"));
    assertThat(starting.requests()).isEmpty();
    cluster.api.kubectl(
        "wait", "--for=condition=Delivered", "serfevent/v1", "-n", shop.namespace.namespace);
  }

  @Test
  void aBurstOfLargeEventsThatExceedsTheQueueOfAPodArrivesCompletelyAndInOrder() {
    cluster.cluster(ALLOW_ALL);
    var pod = shop.pod("web-1", node).hangs();
    shop.handler("port: http");
    shop.awaitReachable(1);
    var payloads = new ArrayList<String>();
    for (int version = 10; version <= 30; version++) {
      payloads.add(version + "x".repeat(16_000));
      shop.create("SerfEvent", "v" + version, "name: deploy, payload: " + payloads.getLast());
    }
    awaitPhase(shop, "v30", MessagePhase.DELIVERING);

    pod.wakes();

    awaitPhase(shop, "v30", MessagePhase.DELIVERED);
    assertThat(pod.payloads()).isEqualTo(payloads);
  }

  @Test
  void aPodThatKserfHasMarkedGetsEventsUntilKubernetesReportsItsNodeNotReady() {
    cluster.cluster(ALLOW_ALL);
    shop.pod("web-1", node);
    var marked = shop.pod("web-2", node);
    shop.setReadyCondition("web-2", "False", "SerfMemberUnreachable");
    shop.handler("port: http");
    shop.awaitHandler("AgentsReady");

    event(shop, "v1");

    assertThat(awaitPhase(shop, "v1", MessagePhase.DELIVERED).handlers())
        .isEqualTo(new HandlerResults(2, 2, 0, "2/2", List.of()));

    // No controller-manager runs here, so web-1 stays ready.
    cluster.api.kubectl(
        "patch",
        "node/" + node,
        "--subresource=status",
        "--patch=status: {conditions: [{type: Ready, status: Unknown}]}");
    shop.awaitReachable(1);
    event(shop, "v2");

    assertThat(awaitPhase(shop, "v2", MessagePhase.DELIVERED).handlers())
        .isEqualTo(new HandlerResults(1, 1, 1, "1/1", List.of()));
    assertThat(marked.payloads()).containsExactly("v1");
  }

  @Test
  void aMessageOfANamespaceStaysThereAndOneOfTheClusterReachesAllNamespaces() {
    cluster.cluster(ALLOW_ALL);
    var bank = new ReceivingApplication(cluster, "bank");
    started.add(bank);
    var shopPod = readyApplication(shop);
    var bankPod = readyApplication(bank);

    event(shop, "private");
    shop.create("SerfQuery", "private", "name: version, payload: private, timeout: 2m");
    shop.create("SerfEvent", "drain", "name: drain, payload: " + node);
    awaitPhase(shop, "private", MessagePhase.DELIVERED);
    shop.namespace.awaitQuery("private", now -> reason(now).equals("AllResponded"));
    assertThat(reason(awaitPhase(shop, "drain", MessagePhase.FAILED))).isEqualTo("ReservedName");
    cluster.event("public", "");

    assertThat(
            cluster
                .awaitEvent("public", now -> now.phase() == MessagePhase.DELIVERED)
                .handlers()
                .summary())
        .isEqualTo("2/2");
    assertThat(shopPod.payloads()).containsExactly("private", "private", "v1");
    assertThat(bankPod.payloads()).containsExactly("v1");
    assertThat(agent.requests(RpcRequest.Event.class)).as("gossiped events").hasSize(1);
    assertThat(agent.requests(RpcRequest.Query.class)).as("gossiped queries").isEmpty();
  }

  @Test
  void aNamespaceCanUseTheClusterOnlyWhileItIsAllowed() {
    cluster.cluster(
        "allowedNamespaces: {from: Selector, selector: {matchLabels: {kserf: allowed}}}");
    var pod = shop.pod("web-1", node);
    shop.handler("port: http");
    event(shop, "v1");
    shop.create("SerfQuery", "version", "name: version");
    assertThat(message(shop.awaitHandler("NamespaceNotAllowed")))
        .contains("spec.allowedNamespaces");
    shop.namespace.awaitEvent("v1", now -> reason(now).equals("NamespaceNotAllowed"));
    shop.namespace.awaitQuery("version", now -> reason(now).equals("NamespaceNotAllowed"));
    assertThat(pod.requests()).isEmpty();

    cluster.api.kubectl("label", "namespace", shop.namespace.namespace, "kserf=allowed");
    awaitPhase(shop, "v1", MessagePhase.DELIVERED);

    cluster.cluster("");
    await().atMost(SOON).until(() -> podHandlers.size() == 0);
  }

  @Test
  void podsThatFailAreNamedWithTheirStatusAndDelayNoOtherPod() {
    cluster.cluster(ALLOW_ALL);
    shop.pod("broken", node).responds(500, "");
    var slow = shop.pod("slow", node).hangs();
    var good = shop.pod("good", node);
    shop.handler("port: http");
    shop.awaitReachable(3);

    event(shop, "v1");
    event(shop, "v2");
    await().atMost(SOON).until(() -> good.payloads().equals(List.of("v1", "v2")));
    slow.wakes();

    var status = awaitPhase(shop, "v1", MessagePhase.FAILED);
    assertThat(status.handlers().summary()).isEqualTo("2/3");
    assertThat(status.handlers().failures())
        .containsExactly(
            new HandlerResults.Failure(
                shop.namespace.namespace + "/broken",
                node,
                "reload",
                500,
                "status 500 (gave up after attempt 4): see the pod's log"));
    assertThat(message(shop.awaitHandler("HandlerFailed")))
        .startsWith("1 of 3 pods are affected, such as broken: status 500");
    await().atMost(SOON).until(() -> !shop.namespace.eventNotes("HandlerFailed").isEmpty());

    shop.create("SerfQuery", "version", "name: version, timeout: 2s");
    var query = shop.namespace.awaitQuery("version", now -> reason(now).equals("HandlerFailed"));
    assertThat(query.condition("Ready").orElseThrow().isTrue()).isFalse();
  }

  @Test
  void eachMistakeInAHandlerHasItsOwnReasonAndAnEventWaitsForTheFix() {
    cluster.cluster(ALLOW_ALL);
    event(shop, "v1");
    assertThat(message(shop.namespace.awaitEvent("v1", now -> reason(now).equals("NoHandler"))))
        .contains("{type: User, name: deploy} in spec.events");

    shop.handler("port: htpp");
    shop.awaitHandler("NoMatchingPods");
    var pod = shop.pod("web-1", node);
    assertThat(message(shop.awaitHandler("PortNotFound"))).contains("no TCP port named htpp");
    shop.handler("port: 1");
    assertThat(message(shop.awaitHandler("PodsUnreachable"))).contains("web-1");
    shop.namespace.awaitEvent(
        "v1", now -> message(now).contains("port 1 does not accept connections"));
    cluster.api.kubectl(
        "create",
        "secret",
        "generic",
        "key",
        "-n",
        shop.namespace.namespace,
        "--from-literal=hmac=" + "k".repeat(32));
    shop.handler("port: http, signingSecretRef: {name: key}");

    awaitPhase(shop, "v1", MessagePhase.DELIVERED);
    assertThat(pod.requests())
        .singleElement()
        .matches(request -> request.headers().containsKey("webhook-signature"));
    shop.handler("port: http, signingSecretRef: {name: missing}");
    shop.awaitHandler("SecretNotFound");
    await().atMost(SOON).until(() -> podHandlers.size() == 0);
  }

  @Test
  void aSelectorThatTheApiServerRejectsIsReported() {
    cluster.cluster(ALLOW_ALL);

    shop.create(
        "SerfHandler",
        "reload",
        "events: [{type: User}], podSelector: {matchLabels: {example..com/app: web}}, http: {port: 80}");

    assertThat(message(shop.awaitHandler("SelectorMalformed")))
        .contains("example..com/app", "correct spec.podSelector");
  }

  @Test
  void aQueryListsTheAnswersByPodAndSaysWhenOneWasCut() {
    cluster.cluster(ALLOW_ALL);
    shop.pod("web-1", node).responds(200, "1.2.3");
    shop.pod("web-2", node).responds(200, "x".repeat(2000));
    shop.handler("port: http");
    shop.awaitReachable(2);
    agent.answers(
        new RpcQueryRecord.Ack(node),
        new RpcQueryRecord.Response(
            node, "{\"pods\":{},\"failed\":0,\"omitted\":2}".getBytes(StandardCharsets.UTF_8)));

    cluster.create("SerfQuery", "version", "name: version, timeout: 1m");

    var status = cluster.awaitQuery("version", now -> reason(now).equals("AllResponded"));
    assertThat(status.responses())
        .extracting(Response::from, Response::pod, Response::payload, Response::truncated)
        .containsExactly(
            tuple(node, shop.namespace.namespace + "/web-1", "1.2.3", null),
            tuple(node, shop.namespace.namespace + "/web-2", "x".repeat(1024), true));
    assertThat(status.truncated()).isTrue();
  }

  @Test
  void anEventWithATargetIsMeantOnlyForThePodsOnItsNodes() {
    cluster.cluster(ALLOW_ALL);
    shop.pod("elsewhere", "without-agent");
    readyApplication(shop);

    shop.create("SerfEvent", "here", "name: deploy, memberSelector: {names: [%s]}".formatted(node));
    shop.create("SerfEvent", "all", "name: deploy");

    assertThat(awaitPhase(shop, "here", MessagePhase.DELIVERED).handlers().summary())
        .isEqualTo("1/1");
    shop.namespace.awaitEvent(
        "all",
        now ->
            reason(now).equals("Delivering")
                && message(now).contains("node without-agent has no agent"));
    shop.deletePod("elsewhere");
    assertThat(awaitPhase(shop, "all", MessagePhase.DELIVERED).handlers().summary())
        .isEqualTo("1/1");
  }

  @Test
  void anAgentThatRestartsGetsItsPodsAndTheUnfinishedEventAgain() {
    cluster.cluster(ALLOW_ALL);
    var pod = readyApplication(shop).hangs();
    event(shop, "v1");
    await().atMost(SOON).until(() -> pod.requests().size() == 1);

    restartAgent();
    await().atMost(SOON).until(() -> pod.requests().size() == 2);
    pod.wakes();

    awaitPhase(shop, "v1", MessagePhase.DELIVERED);
    var uid = shop.namespace.find("serfevent/v1", "{.metadata.uid}");
    assertThat(pod.requests())
        .allMatch(request -> request.body().contains("\"id\":\"%s\"".formatted(uid)));
  }

  @Test
  @OwnOperator
  void theNextOperatorFinishesADeliveryAndNeitherGossipsNorPostsTwice() {
    cluster.cluster(ALLOW_ALL);
    operatorFixture.stopOperator();
    operatorFixture.startOperator(shop.namespace.namespace);
    var pod = readyApplication(shop).hangs();
    cluster.event("once", "");
    cluster.awaitEvent("once", now -> now.phase() == MessagePhase.DELIVERING);
    await().atMost(SOON).until(() -> pod.requests().size() == 1);

    operatorFixture.killOperator();
    pod.wakes();
    operatorFixture.startOperator(shop.namespace.namespace);

    var status = cluster.awaitEvent("once", now -> now.phase() == MessagePhase.DELIVERED);
    assertThat(status.attempts()).isEqualTo(1);
    assertThat(agent.requests(RpcRequest.Event.class)).hasSize(1);
    assertThat(pod.requests()).hasSize(1);
  }

  @Test
  void aScriptThatFailsShowsInTheEventInAConditionAndInAKubernetesEvent() {
    cluster.cluster(
        "agent: {handlers: [{events: [{type: User, name: deploy}], command: [sh, -c, exit 127]}]}");
    restartAgent("user:deploy=exit 127");
    agent.reportsFailedScripts(Map.of("exit 127", "exit status 127"));

    cluster.event("v1", "");

    var event = cluster.awaitEvent("v1", now -> now.phase() == MessagePhase.FAILED);
    assertThat(message(event))
        .endsWith("node %s: script 'exit 127': exit status 127".formatted(node));
    cluster.awaitStatus(
        SOON,
        status ->
            status
                .condition("Degraded")
                .orElseThrow()
                .message()
                .contains("script 'exit 127' failed on " + node));
    await().atMost(SOON).until(() -> cluster.eventNotes("HandlerFailed").size() == 1);
  }

  /** The agent forgets its pods and events, as a new process would. */
  private void restartAgent(String... scripts) {
    Log log = (_, _) -> {};
    var self =
        new SerfMember(
            node,
            Address.ipv4(127, 0, 0, 1, 7946),
            Map.of(),
            MemberStatus.ALIVE,
            FailureCause.UNKNOWN,
            new SerfMember.Versions(1, 5, 2, 2, 5, 5));
    var own =
        new EventHandlers(
            Stream.of(scripts)
                .flatMap(script -> EventHandler.ofScript(script, Duration.ZERO).stream())
                .toList(),
            () -> self,
            log,
            Telemetry.none());
    own.start();
    var previous = podHandlers;
    podHandlers = new PodHandlers(node, own, log, Telemetry.none());
    started.add(podHandlers);
    agent.deliversWith(podHandlers::sync);
    agent.reportsPodProblemsIf(podHandlers::hasProblems);
    if (previous != null) {
      previous.close();
    }
  }

  private FakePod readyApplication(ReceivingApplication application) {
    var pod = application.pod("web-1", node);
    application.handler("port: http");
    application.awaitReachable(1);
    return pod;
  }

  private static void event(ReceivingApplication application, String payload) {
    application.create("SerfEvent", payload, "name: deploy, payload: " + payload);
  }

  private static SerfEventStatus awaitPhase(
      ReceivingApplication application, String event, MessagePhase phase) {
    return application.namespace.awaitEvent(event, status -> status.phase() == phase);
  }
}
