package io.kserf.daemon.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.serf.ClusterEvent;
import io.kserf.swim.Telemetry;
import io.kserf.webhook.FakePod;
import io.kserf.webhook.WebhookSignature;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The test acts as the operator, and pods are HTTP servers on loopback. */
class PodHandlersTest {
  private static final Duration LONG = Duration.ofMinutes(5);

  private final HandlerFixture fixture = new HandlerFixture();
  private final List<FakePod> pods = new ArrayList<>();
  private final Map<String, Settings> table = new LinkedHashMap<>();
  private PodHandlers handlers = handlers();

  /** The operator's settings for one pod. */
  private static final class Settings {
    int port;
    boolean isReady = true;
    Duration timeout = LONG;
    byte[] key = {};
    long epoch;
  }

  @AfterEach
  void stop() {
    handlers.close();
    pods.forEach(FakePod::close);
  }

  @Test
  void gossipedEventsThatMatchReachThePodInOrder() {
    var pod = pod("web");

    handlers.onEvent(user(1, "other", "no"));
    handlers.onEvent(user(2, "deploy", "v1"));
    handlers.onEvent(
        new ClusterEvent.Members(ClusterEvent.Members.Kind.FAILED, List.of(HandlerFixture.SELF)));
    handlers.onEvent(user(3, "deploy", "v2"));

    await().untilAsserted(() -> assertThat(pod.payloads()).containsExactly("v1", "v2"));
    assertThat(pod.requests()).extracting(FakePod.Request::path).containsOnly("/-/reload");
    assertThat(pod.requests().get(1).body()).contains("io.kserf.member.failed");
  }

  @Test
  void aFailedEventIsAProblemUntilTheNextEventSucceeds() {
    var pod = pod("web");
    pod.responds(400, "");
    handlers.onEvent(user(1, "deploy", "v1"));
    await().until(handlers::hasProblems);

    pod.responds(200, "");
    handlers.onEvent(user(2, "deploy", "v2"));

    await().until(() -> !handlers.hasProblems());
  }

  @Test
  void aReadyPodWhosePortClosesIsAProblem() {
    var pod = pod("web");
    assertThat(handlers.hasProblems()).isFalse();

    pod.close();

    await().until(handlers::hasProblems);
  }

  @Test
  void anEventThatArrivesByGossipAndFromTheOperatorIsDeliveredOnceInEitherOrder() {
    var pod = pod("web");

    handlers.onEvent(user(1, "deploy", "v1"));
    awaitResult(gossiped("a", 1, "v1"), "web");
    awaitResult(gossiped("b", 2, "v2"), "web");
    handlers.onEvent(user(2, "deploy", "v2"));
    awaitResult(gossiped("c", 3, "v3"), "web");

    assertThat(pod.payloads()).containsExactly("v1", "v2", "v3");
  }

  @Test
  void twoSerfEventsWithTheSameLamportTimeAndPayloadAreBothDelivered() {
    var pod = pod("web");

    awaitResult(gossiped("without-target", 1, "v1"), "web");
    awaitResult(gossiped("with-target", 1, "v1"), "web");

    assertThat(pod.payloads()).containsExactly("v1", "v1");
  }

  @Test
  void aPodThatTakesOverAnAddressGetsNothingUntilTheOperatorHasConfirmedItAgain() {
    var old = pod("web");
    int port = old.port();
    old.close();
    await().until(() -> state("web").epoch() == 0);
    var successor = new FakePod(port);
    pods.add(successor);
    await().until(() -> state("web").epoch() != 0);

    // The operator repeats its old confirmation, as it would with a watch that is late.
    var result = awaitResult(gossiped("a", 1, "for the old pod"), Duration.ofSeconds(1), "web");
    assertThat(result.error()).contains("until the deadline");
    assertThat(successor.requests()).isEmpty();

    handlers.onEvent(user(2, "deploy", "after a restart of the container"));
    confirm("web");
    await()
        .untilAsserted(
            () ->
                assertThat(successor.payloads())
                    .containsExactly("after a restart of the container"));
  }

  @Test
  void eventsWaitWhileThePodIsNotReady() {
    var pod = pod("web");
    var other = pod("other");
    table.get("web").isReady = false;
    sync();

    handlers.onEvent(user(1, "deploy", "v1"));
    await().until(() -> !other.requests().isEmpty());
    assertThat(pod.requests()).isEmpty();
    table.get("web").isReady = true;
    sync();

    await().untilAsserted(() -> assertThat(pod.payloads()).containsExactly("v1"));
  }

  @Test
  void aLongQueueOfGossipedSerfEventsIsDeliveredOnce() {
    var pod = pod("web");
    table.get("web").isReady = false;
    sync();
    int count = DeliveryLog.CAPACITY + 10;
    for (int time = 1; time <= count; time++) {
      handlers.onEvent(user(time, "deploy", "v" + time));
    }
    table.get("web").isReady = true;

    for (int time = 1; time <= count; time++) {
      awaitResult(gossiped("uid-" + time, time, "v" + time), "web");
    }

    assertThat(pod.payloads()).doesNotHaveDuplicates().hasSize(count);
  }

  @Test
  void theDeadlineOfASerfEventAlsoHoldsForItsGossipedCopy() {
    var pod = pod("web");
    table.get("web").isReady = false;
    sync();
    handlers.onEvent(user(1, "deploy", "v1"));
    handlers.onEvent(user(2, "deploy", "v2"));
    sync(
        new HandlerSync.Delivery(gossiped("a", 1, "v1"), Duration.ZERO, List.of("web")),
        new HandlerSync.Delivery(gossiped("b", 2, "v2"), Duration.ZERO, List.of("web")));

    table.get("web").isReady = true;
    awaitResult(gossiped("c", 3, "v3"), "web");

    assertThat(pod.payloads()).containsExactly("v3");
  }

  @Test
  void aRequestIsNotRepeatedAfterTheDeadline() {
    var pod = pod("web").responds(500, "").hangs();
    sync(new HandlerSync.Delivery(gossiped("a", 1, "v1"), LONG, List.of("web")));
    await().until(() -> !pod.requests().isEmpty());
    sync(new HandlerSync.Delivery(gossiped("a", 1, "v1"), Duration.ZERO, List.of("web")));
    pod.wakes();

    var result = awaitResult(gossiped("a", 1, "v1"), Duration.ZERO, "web");

    assertThat(result.httpStatus()).isEqualTo(500);
    assertThat(pod.requests()).hasSize(1);
  }

  @Test
  void aPodThatHangsDelaysNoOtherAndItsQueueIsBounded() {
    pod("slow").hangs();
    var fast = pod("fast");
    String payload = "x".repeat(8000);
    int count = PodEndpoint.MAX_WAITING_BYTES / payload.length() + 5;

    for (int time = 1; time <= count; time++) {
      handlers.onEvent(user(time, "deploy", payload));
      awaitResult(gossiped("uid-" + time, time, payload), "fast");
    }

    assertThat(fast.requests()).hasSize(count);
    assertThat(state("slow").lastFailure()).startsWith("dropped, because");
    assertThat(state("fast").lastFailure()).isEmpty();
  }

  @Test
  void theQueueHoldsAllThatTheOperatorSendsAtOnceEvenIfJsonEscapesEveryByte() {
    var pod = pod("web").hangs();
    handlers.onEvent(user(1, "deploy", "first"));
    int count = 32;
    var zeros = new byte[HandlerSync.MAX_ENDPOINT_BYTES / count];

    for (int i = 0; i < count; i++) {
      var message = new HandlerSync.Message("uid-" + i, false, "shop", "deploy", zeros, 0, false);
      assertThat(sync(new HandlerSync.Delivery(message, LONG, List.of("web"))).results()).isEmpty();
    }
    pod.wakes();

    await().until(() -> pod.requests().size() == count + 1);
  }

  @Test
  void failuresNameTheStatusAndWhatToCheck() {
    pod("missing").responds(404, "");
    pod("slow").hangs();
    table.get("slow").timeout = Duration.ofMillis(200);

    var missing = awaitResult(gossiped("a", 1, ""), "missing");
    var slow = awaitResult(gossiped("a", 1, ""), "slow");

    assertThat(missing.httpStatus()).isEqualTo(404);
    assertThat(missing.error())
        .isEqualTo("status 404: check that the SerfHandler's spec.http.path accepts POST requests");
    assertThat(slow.error()).contains("timed out after 200ms", "spec.http.timeout");
    assertThat(fixture.logged).anyMatch(line -> line.contains("pod shop/missing: status 404"));
  }

  @Test
  void eventsThatMayBeCoalescedAreReplacedByANewerOneAndShareItsResult() {
    var pod = pod("web");
    var first =
        new HandlerSync.Message("a", false, "shop", "deploy", HandlerFixture.bytes("v1"), 0, true);
    var second =
        new HandlerSync.Message("b", false, "shop", "deploy", HandlerFixture.bytes("v2"), 0, true);

    sync(
        new HandlerSync.Delivery(first, LONG, List.of("web")),
        new HandlerSync.Delivery(second, LONG, List.of("web")));

    assertThat(awaitResult(first, "web").error()).isEmpty();
    assertThat(pod.payloads()).containsExactly("v2");
    assertThat(pod.requests().getFirst().body())
        .contains("\"namespace\":\"shop\"", "\"id\":\"b\"")
        .doesNotContain("ltime");
  }

  @Test
  void aRequestIsSignedIfTheEndpointHasAKey() {
    var pod = pod("web");
    byte[] key = HandlerFixture.bytes("0123456789abcdef0123456789abcdef");
    table.get("web").key = key;

    awaitResult(gossiped("a", 1, "v1"), "web");

    var request = pod.requests().getFirst();
    String id = request.headers().getFirst("webhook-id");
    var time =
        Instant.ofEpochSecond(Long.parseLong(request.headers().getFirst("webhook-timestamp")));
    assertThat(request.body()).contains(id);
    assertThat(WebhookSignature.headers(key, id, time, HandlerFixture.bytes(request.body())))
        .containsEntry("webhook-signature", request.headers().getFirst("webhook-signature"));
  }

  @Test
  void aLongAnswerIsCutBetweenTwoCharacters() {
    pod("web").responds(200, "a" + "é".repeat(5000));

    var result =
        awaitResult(
            new HandlerSync.Message("a", true, "shop", "version", new byte[0], 0, false), "web");

    assertThat(result.isCut()).isTrue();
    assertThat(result.answer()).asString(StandardCharsets.UTF_8).isEqualTo("a" + "é".repeat(511));
  }

  @Test
  void aGossipedQueryGetsOneResponseWithTheAnswersThatFit() {
    pod("a").responds(200, "v\"1\"");
    pod("b").responds(200, "x".repeat(1000));
    pod("c").responds(404, "");
    var responses = new CopyOnWriteArrayList<String>();

    handlers.onEvent(
        new ClusterEvent.Query(
            1,
            "version",
            new byte[0],
            System.nanoTime() + LONG.toNanos(),
            response -> responses.add(new String(response, StandardCharsets.UTF_8))));

    await()
        .untilAsserted(
            () ->
                assertThat(responses)
                    .containsExactly(
                        "{\"pods\":{\"shop/a\":\"v\\\"1\\\"\"},\"failed\":1,\"omitted\":1}"));
  }

  @Test
  void theOperatorLearnsThatAScriptHasFailedAndNoScriptGetsTheEventOfANamespace() {
    handlers = handlers("user:deploy=exit 127");
    var ofNamespace = new HandlerSync.Message("a", false, "shop", "deploy", new byte[0], 0, false);
    sync(new HandlerSync.Delivery(ofNamespace, LONG, List.of(HandlerSync.SCRIPTS)));

    var result = awaitResult(gossiped("b", 1, "v1"), HandlerSync.SCRIPTS);

    assertThat(result.error()).isEqualTo("script 'exit 127': exit status 127");
    assertThat(fixture.counted).containsEntry("agent.handler.failed", 1L);
  }

  @Test
  void anAgentThatDoesNotHaveTheScriptYetDoesNotReportASuccess() {
    handlers = handlers("user:other=true");

    var result = awaitResult(gossiped("a", 1, "v1"), HandlerSync.SCRIPTS);

    assertThat(result.error()).contains("no script for this event");
  }

  /** The epoch clock is stopped, so that a starved port check does not end a confirmed epoch. */
  private PodHandlers handlers(String... scripts) {
    return new PodHandlers(
        "self",
        fixture.scripts(scripts),
        (_, message) -> fixture.logged.add(message.get()),
        Telemetry.none(),
        () -> 0);
  }

  /** Starts a pod, and waits until the agent delivers to it. */
  private FakePod pod(String name) {
    var pod = new FakePod();
    pods.add(pod);
    table.computeIfAbsent(name, _ -> new Settings()).port = pod.port();
    confirm(name);
    return pod;
  }

  private void confirm(String name) {
    await()
        .pollInterval(Duration.ofMillis(10))
        .until(
            () -> {
              table.get(name).epoch = state(name).epoch();
              return state(name).isConfirmed();
            });
  }

  private HandlerSync.EndpointState state(String name) {
    return sync().endpoints().stream()
        .filter(state -> state.id().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private HandlerSync.Report sync(HandlerSync.Delivery... deliveries) {
    var endpoints = new ArrayList<HandlerSync.Endpoint>();
    table.forEach(
        (name, pod) ->
            endpoints.add(
                new HandlerSync.Endpoint(
                    name,
                    "shop/" + name,
                    "http://127.0.0.1:%d/-/reload".formatted(pod.port),
                    List.of("user:deploy", "query", "member-failed"),
                    pod.timeout,
                    pod.isReady,
                    pod.key,
                    pod.epoch)));
    return handlers.sync(new RpcRequest.SyncHandlers(endpoints, List.of(deliveries)));
  }

  private HandlerSync.Result awaitResult(HandlerSync.Message message, String endpoint) {
    return awaitResult(message, LONG, endpoint);
  }

  private HandlerSync.Result awaitResult(
      HandlerSync.Message message, Duration timeLeft, String endpoint) {
    long deadline = System.nanoTime() + timeLeft.toNanos();
    Supplier<HandlerSync.Delivery> delivery =
        () ->
            new HandlerSync.Delivery(
                message, Duration.ofNanos(deadline - System.nanoTime()), List.of(endpoint));
    return await()
        .pollInterval(Duration.ofMillis(10))
        .until(() -> sync(delivery.get()).results(), results -> !results.isEmpty())
        .getFirst();
  }

  private static HandlerSync.Message gossiped(String uid, long time, String payload) {
    return new HandlerSync.Message(
        uid, false, "", "deploy", HandlerFixture.bytes(payload), time, false);
  }

  private static ClusterEvent.User user(long time, String name, String payload) {
    return new ClusterEvent.User(time, name, HandlerFixture.bytes(payload), false);
  }
}
