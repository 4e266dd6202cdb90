package io.kserf.operator.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.operator.agents.AgentSession.Receipt;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.agents.AgentTimeouts;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How an agent is chosen for an event, and what the operator learns of it. */
class AgentSessionTest extends AgentConnectionsFixture {
  private static final AgentTimeouts ONLY_CONNECTING_TIMES_OUT =
      new AgentTimeouts(
          QUICK.connect(),
          PATIENT.call(),
          PATIENT.verifyAlive(),
          PATIENT.slowCall(),
          PATIENT.refresh(),
          PATIENT.debounce(),
          PATIENT.backoffMin(),
          PATIENT.backoffMax());

  @Test
  void anEventIsSentOnceAndItsLamportTimeIsReturned() {
    var a = start("a");
    var b = start("b");
    patientClusterOf(a, b);
    awaitVoters(2);

    var sent = broadcast(cluster);

    assertThat(sent.lamportTime()).isEqualTo(1);
    assertThat(Stream.of(a, b).filter(of -> !of.requests(RpcRequest.Event.class).isEmpty()))
        .singleElement()
        .satisfies(of -> assertThat(of.agent().name()).isEqualTo(sent.sentBy()))
        .satisfies(of -> assertThat(of.requests(RpcRequest.Event.class)).hasSize(1));
  }

  @Test
  void agentsThatHangArePassedOverAndTheirLateConnectionsAreClosed() {
    var a = start("a");
    var b = start("b");
    var c = start("c");
    patientClusterOf(a, b, c);
    awaitVoters(3);
    a.hangs();
    b.hangs();

    var sent = broadcast(cluster);

    assertThat(sent.sentBy()).isEqualTo("c");
    a.wakes();
    b.wakes();
    awaitThat(() -> a.connections() == 2 && a.connected() == 1);
    awaitThat(() -> b.connections() == 2 && b.connected() == 1);
  }

  @Test
  void anAgentThatRefusesConnectionsIsPassedOverAtOnce() {
    var a = start("a");
    var b = start("b");
    patientClusterOf(a, b);
    awaitVoters(2);
    a.close();

    assertThat(broadcast(cluster).sentBy()).isEqualTo("b");
  }

  @Test
  void howeverManyAgentsHangAMessageWaitsForOneDeadline() {
    var all = startMany(30);
    useTimeouts(ONLY_CONNECTING_TIMES_OUT);
    clusterOf(all.toArray(FakeAgent[]::new));
    awaitThat(() -> cluster.reports().stream().allMatch(AgentReport::answers));
    all.forEach(FakeAgent::hangs);

    assertThatThrownBy(() -> broadcast(cluster))
        .isInstanceOf(NoReachableAgentException.class)
        .hasMessage("no agent answers within 300 ms");
  }

  @Test
  void anAgentThatHasHungSinceTheLastMessageIsPassedOver() {
    var a = start("a");
    patientClusterOf(a, start("b"));
    awaitVoters(2);
    broadcast(cluster);
    a.hangs();

    assertThat(broadcast(cluster).sentBy()).isEqualTo("b");
  }

  @Test
  void aRepeatPrefersTheAgentOfTheFirstAttempt() {
    patientClusterOf(start("a"), start("b"));
    awaitVoters(2);

    assertThat(cluster.sessions().preferredAgent("b")).isEqualTo("b");
    assertThat(cluster.sessions().preferredAgent("gone")).isEqualTo("a");
  }

  @Test
  void withoutAnyAgentNothingIsSent() {
    assertThatThrownBy(() -> broadcast(cluster)).isInstanceOf(NoReachableAgentException.class);
  }

  @Test
  void aRejectedEventIsReportedWithTheAgentsMessage() {
    var a = start("a");
    patientClusterOf(a);
    awaitThat(() -> report("a").answers());
    a.refuses("user event exceeds configured limit of 512 bytes before encoding");

    assertThatThrownBy(() -> broadcast(cluster))
        .isInstanceOfSatisfying(RpcException.class, e -> assertThat(e.refused()).isTrue())
        .hasMessageContaining("exceeds configured limit");
  }

  @Test
  void aLostResponseIsNotTakenForARejection() {
    var a = start("a");
    patientClusterOf(a);
    awaitThat(() -> report("a").answers());
    a.losesAnswers(true);

    assertThatThrownBy(() -> broadcast(cluster))
        .isInstanceOfSatisfying(RpcException.class, e -> assertThat(e.refused()).isFalse());
  }

  @Test
  void onlyTheSummaryOfPodsIsLeftOutOfTheAnswersOfMembers() {
    var a = start("a");
    patientClusterOf(a);
    awaitThat(() -> report("a").answers());
    a.answers(
        response("a", "{\"pods\":{\"shop/web\":\"v1\"},\"failed\":0,\"omitted\":0}"),
        response("b", "{\"pods\":12}"));
    var request =
        new RpcQuery("load", new byte[0], List.of(), Map.of(), true, 0, Duration.ZERO, false);

    try (var session = cluster.sessions().open("");
        var query = session.ask(request, Set.of("a", "b"), () -> {})) {
      awaitThat(() -> query.progress().answered().size() == 2);

      assertThat(query.progress().answers()).containsOnlyKeys("b");
    }
  }

  private static RpcQueryRecord response(String from, String text) {
    return new RpcQueryRecord.Response(from, text.getBytes(StandardCharsets.UTF_8));
  }

  private static Receipt broadcast(AgentConnections cluster) {
    try (var session = cluster.sessions().open("")) {
      return session.broadcast("id", "deploy", "v1".getBytes(StandardCharsets.UTF_8), true);
    }
  }
}
