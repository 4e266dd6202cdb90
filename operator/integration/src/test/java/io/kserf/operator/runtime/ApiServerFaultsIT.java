package io.kserf.operator.runtime;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.failed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.binaries.Patience;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.RunningOperator;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.FaultyProxy;
import io.kserf.operator.kube.SharedApiServer;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The operator and errors of the API server. Conflicts come from a real API server; a proxy in
 * front of it reports that it is overloaded (429) or that a watch has expired (410).
 */
@ExtendWith(SharedApiServer.class)
@Tag("full")
class ApiServerFaultsIT {
  private static final Duration SOON = Patience.DEADLINE;

  private FaultyProxy proxy;
  private RunningOperator operator;
  private ClusterFixture fixture;
  private FakeAgent agent;
  private String node;

  @BeforeEach
  void start(ApiServer api, TestInfo test) {
    fixture =
        new ClusterFixture(
            api, "t" + Integer.toUnsignedString(test.getDisplayName().hashCode(), 36));
    proxy = api.newProxy();
    operator = RunningOperator.start(() -> api.newOperatorClient(proxy), fixture.namespace);
    node = fixture.fakeNodes.node("a");
    fixture.cluster("");
    agent = fixture.fakeNodes.agent(node);
    agent.sees(alive(node));
    fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 1, 0));
  }

  @AfterEach
  void stop() {
    proxy.forwardsEverything();
    operator.close();
    fixture.close();
    proxy.close();
  }

  @Test
  void anOverloadedApiServerGetsRetriesLaterAndNotMoreOften() {
    proxy.answers(
        line -> Optional.of(FaultyProxy.answer(429, "TooManyRequests", "Retry-After: 1\n")));
    int before = proxy.requests();
    long start = System.nanoTime();
    agent.sees(alive(node), failed("vm"));
    fixture.event("meanwhile", "");
    await()
        .during(Duration.ofSeconds(10))
        .until(() -> fixture.status().memberCounts().failed() == 0);
    int sent = proxy.requests() - before;
    int seconds = (int) Duration.ofNanos(System.nanoTime() - start).toSeconds();
    System.out.printf(
        "while an API server was overloaded for %d s it received %d requests%n", seconds, sent);
    assertThat(proxy.answers(429)).as("requests were rejected").isPositive();
    assertThat(sent)
        .as("no hot loop: a few objects, each at most twice a second")
        .isLessThan(20 * seconds);

    proxy.forwardsEverything();

    fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 1, 1));
    await()
        .atMost(SOON)
        .until(() -> fixture.eventStatus("meanwhile").phase() == MessagePhase.BROADCAST);
    assertThat(agent.requests(RpcRequest.Event.class)).hasSize(1);
  }

  /** An API server that has just started refuses watches until it has filled its cache. */
  @Test
  void theOperatorStartsPromptlyAlthoughItsFirstWatchesAreRefused() {
    operator.close();
    Set<String> refused = ConcurrentHashMap.newKeySet();
    proxy.answers(
        line ->
            line.contains("watch=true") && refused.add(line.replaceFirst("\\?.*", ""))
                ? Optional.of(FaultyProxy.answer(429, "TooManyRequests", "Retry-After: 1\n"))
                : Optional.empty());

    var started =
        CompletableFuture.supplyAsync(
            () ->
                RunningOperator.start(
                    () -> fixture.api.newOperatorClient(proxy), fixture.namespace),
            task -> Thread.ofPlatform().start(task));

    // The SDK waits two minutes for a watch.
    assertThat(started).succeedsWithin(Duration.ofSeconds(100));
    operator = started.join();
    assertThat(refused).isNotEmpty();
  }

  /** One list of 5,000 whole nodes does not fit into the operator's heap. */
  @Test
  void nodesAreListedOnceAndLikePodsInPages() {
    operator.close();
    var lists = new CopyOnWriteArrayList<String>();
    proxy.answers(
        line -> {
          if (line.matches("GET \\S*/(nodes|pods)[? ].*") && !line.contains("watch=true")) {
            lists.add(line);
          }
          return Optional.empty();
        });

    operator = RunningOperator.start(() -> fixture.api.newOperatorClient(proxy), fixture.namespace);

    await("pods and nodes").atMost(SOON).until(() -> lists.size() >= 2);
    assertThat(lists).filteredOn(line -> line.contains("/nodes")).hasSize(1);
    assertThat(lists).allMatch(line -> line.contains("limit="));
  }

  @Test
  void anExpiredWatchIsReplacedByANewList() {
    Set<String> expired = ConcurrentHashMap.newKeySet();
    proxy.answers(
        line -> {
          if (line.contains("watch=true") && expired.add(line.replaceFirst("\\?.*", ""))) {
            return Optional.of(FaultyProxy.answer(410, "Expired", ""));
          }
          return Optional.empty();
        });
    proxy.cut();

    // The operator learns both of changes during the interruption and of later ones.
    fixture.event("unseen", "");
    await()
        .atMost(SOON)
        .until(() -> fixture.eventStatus("unseen").phase() == MessagePhase.BROADCAST);
    agent.sees(alive(node), failed("vm"));
    fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 1, 1));
    await("watches were refused").atMost(SOON).until(() -> proxy.answers(410) > 5);
    assertThat(agent.requests(RpcRequest.Event.class)).hasSize(1);
  }

  @Test
  void eventsThatAnotherClientKeepsWritingAreStillSentOnce() throws Exception {
    var over = new AtomicBoolean();
    var writes = new AtomicInteger();
    var rival =
        Thread.ofPlatform()
            .start(
                () -> {
                  while (!over.get()) {
                    rewriteAll(writes.incrementAndGet());
                  }
                });
    int sent = 0;
    try {
      // Ten more rounds run if the two clients have not yet written at the same time.
      while (proxy.answers(409) == 0 && sent < 100) {
        sent += 10;
        for (int i = sent - 10; i < sent; i++) {
          fixture.event("contested-" + i, "");
        }
        for (int i = sent - 10; i < sent; i++) {
          var name = "contested-" + i;
          await()
              .atMost(SOON)
              .until(() -> fixture.eventStatus(name).phase() == MessagePhase.BROADCAST);
        }
      }
      agent.sees(alive(node), failed("vm"));
      fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 1, 1));
    } finally {
      over.set(true);
      rival.join();
    }
    System.out.printf(
        "in %d rounds of writes by another client the operator got %d conflicts%n",
        writes.get(), proxy.answers(409));
    assertThat(proxy.answers(409)).as("there were conflicts").isPositive();
    assertThat(agent.requests(RpcRequest.Event.class)).as("each once").hasSize(sent);
    for (int i = 0; i < sent; i++) {
      assertThat(fixture.eventStatus("contested-" + i).attempts()).isEqualTo(1);
    }
  }

  private void rewriteAll(int round) {
    var value = Integer.toString(round);
    for (var event :
        fixture
            .client
            .resources(SerfEvent.class)
            .inNamespace(fixture.namespace)
            .list()
            .getItems()) {
      fixture
          .client
          .resource(event)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"metadata\": {\"annotations\": {\"rival\": \"%s\"}}}".formatted(value));
    }
  }
}
