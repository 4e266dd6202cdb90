package io.kserf.operator.messages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Patience;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.fixtures.RunningOperator;
import io.kserf.operator.kube.ConnectionCutter;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Kills the operator after its first request to the API server, the next one after its second, and
 * so on, and once when an agent receives its message. Each operator continues the work of the last.
 * No message is lost, {@code status.attempts} counts every repetition, and the order is kept.
 */
@Order(1)
@OwnOperator
@Tag("full")
class DeathWhileSendingIT {
  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private static final Duration SOON = Patience.DEADLINE;

  /** More requests than any of these tests needs. */
  private static final int ENOUGH = 30;

  private ClusterFixture fixture;
  private FakeAgent agent;

  /** Objects that the last operator may not have finished. */
  private List<String> unfinished = List.of();

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
    agent = fixture.clusterOfOne();
    operatorFixture.stopOperator();
  }

  /** Two events, as their order matters. */
  @Test
  void eventsForAllMembersAreNotLost() {
    killAtEachRequest("SerfEvent", "serfevents", "", List.of("z", "a"));
  }

  @Test
  void anEventForSomeMembersIsNotLost() {
    agent.sees(FakeAgent.alive("web1"));
    agent.answers(new RpcQueryRecord.Ack("web1"));

    killAtEachRequest("SerfEvent", "serfevents", ", memberSelector: {names: [web1]}", List.of("z"));
  }

  @Test
  void aQueryIsNotLost() {
    agent.sees(FakeAgent.alive("web1"));
    agent.answers(new RpcQueryRecord.Ack("web1"), new RpcQueryRecord.Done());

    killAtEachRequest("SerfQuery", "serfqueries", "", List.of("z"));
  }

  /**
   * @param objects names of the objects of each round, in the order of their creation
   */
  private void killAtEachRequest(String kind, String plural, String more, List<String> objects) {
    try {
      int request = 0;
      boolean died;
      do {
        request++;
        assertThat(request).isLessThan(ENOUGH);
        var round = "r%d-".formatted(request);
        var cutter = new ConnectionCutter("/%s/%s".formatted(plural, round), request);
        died = serve(kind, objects.stream().map(round::concat).toList(), more, cutter);
      } while (died);
      // Each object is written at least twice.
      assertThat(request).isGreaterThan(2 * objects.size());
      var cutter = ConnectionCutter.manual();
      agent.onMessage(cutter::cut);
      assertThat(serve(kind, objects.stream().map("m-"::concat).toList(), more, cutter)).isTrue();
      agent.onMessage(() -> {});
    } finally {
      operatorFixture.startOperator();
    }
    finish(kind);
  }

  /**
   * Starts an operator, which finishes the last one's objects and then gets new ones. Returns
   * whether the cutter killed it.
   */
  private boolean serve(String kind, List<String> objects, String more, ConnectionCutter cutter) {
    try (var _ =
        RunningOperator.start(() -> fixture.api.newOperatorClient(cutter), fixture.namespace)) {
      finish(kind);
      for (var object : objects) {
        fixture.create(kind, object, "name: deploy, payload: %s%s".formatted(object, more));
      }
      unfinished = objects;
      await()
          .atMost(SOON)
          .until(
              () ->
                  cutter.isCut()
                      || objects.stream().allMatch(object -> attempts(kind, object) > 0));
    }
    return cutter.cuts();
  }

  private void finish(String kind) {
    for (var object : unfinished) {
      await(object).atMost(SOON).until(() -> attempts(kind, object) > 0);
      int deliveries = (int) payloads().filter(object::equals).count();
      assertThat(deliveries).as(object).isBetween(1, attempts(kind, object));
    }
    assertThat(payloads().filter(unfinished::contains).distinct())
        .containsExactlyElementsOf(unfinished);
  }

  /** Zero until the object is finished. */
  private int attempts(String kind, String name) {
    if (kind.equals("SerfEvent")) {
      var status = fixture.eventStatus(name);
      return status.phase() != null && status.phase().isFinal() ? status.attempts() : 0;
    }
    var status = fixture.queryStatus(name);
    return status.phase() != null && status.phase().isFinal() ? status.attempts() : 0;
  }

  /** Payloads of all events and queries that the agent received, in order. */
  private Stream<String> payloads() {
    return agent.requests().stream()
        .flatMap(
            request ->
                switch (request) {
                  case RpcRequest.Event event -> Stream.of(new String(event.payload(), UTF_8));
                  case RpcRequest.Query query -> Stream.of(new String(query.payload(), UTF_8));
                  default -> Stream.empty();
                });
  }
}
