package io.kserf.operator.agents;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.failed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.operator.agents.connection.AgentConnection;
import io.kserf.operator.agents.connection.ConnectionPolicy;
import io.kserf.operator.agents.connection.TlsFiles;
import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.agents.AgentSample;
import io.kserf.operator.common.agents.AgentTimeouts;
import io.kserf.operator.common.agents.ObserverSelection;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgentConnectionsTest extends AgentConnectionsFixture {
  /** Other requests and the next connection add no problems of their own. */
  private static final AgentTimeouts ONLY_VERIFYING_TIMES_OUT =
      new AgentTimeouts(
          PATIENT.connect(),
          PATIENT.call(),
          QUICK.verifyAlive(),
          PATIENT.slowCall(),
          QUICK.refresh(),
          QUICK.debounce(),
          QUICK.backoffMin(),
          QUICK.backoffMax());

  @Test
  void anAgentsViewIsKnownOnceItIsConnected() {
    var a = start("a");
    a.sees(alive("a"), failed("b"));

    clusterOf(a);

    awaitThat(() -> view().isAlive("a") && view().of("b").isPresent());
    assertThat(view().isAlive("b")).isFalse();
    awaitThat(() -> changes.get() > 0);
  }

  @Test
  void aChangeAtAnAgentIsKnownLongBeforeTheNextRefresh() {
    var a = start("a");
    a.sees(alive("a"), alive("b"));
    patientClusterOf(a);
    awaitThat(() -> view().isAlive("b"));

    a.sees(alive("a"), failed("b"));

    awaitThat(() -> !view().isAlive("b"));
  }

  @Test
  void anUnreachableMemberIsKnownLongBeforeTheNextRefresh() {
    var a = start("a");
    a.sees(alive("a"), alive("b"));
    patientClusterOf(a);
    awaitThat(() -> view().isAlive("b"));

    a.sees(
        alive("a"),
        new RpcMember("b", new byte[4], 7946, Map.of(), "alive", "", 1, 5, 2, 2, 5, 4, true));

    awaitThat(() -> view().of("b").orElseThrow().isUnreachable());
    assertThat(a.requests(RpcRequest.StreamEvents.class))
        .isNotEmpty()
        .allMatch(stream -> stream.type().endsWith(",member-unreachable,member-reachable"));
  }

  @Test
  void anAgentThatHangsAffectsOnlyItsOwnStatus() {
    var a = start("a");
    var b = start("b");
    quickClusterOf(a, b);
    awaitThat(() -> view().voters().size() == 2);

    b.hangs();

    awaitProblem("b", "did not answer");
    awaitThat(() -> report("a").answers() && view().voters().equals(List.of("a")));

    b.wakes();

    awaitThat(() -> report("b").answers());
  }

  @Test
  void anAgentThatAcceptsConnectionsAndNeverAnswersIsRetriedForever() {
    var a = start("a");
    a.hangs();
    quickClusterOf(a);

    awaitProblem("a", "did not answer");
    var connections = a.connections();
    awaitThat(() -> a.connections() > connections + 3);
    assertThat(view().isUnknown()).isTrue();

    a.wakes();

    awaitThat(() -> view().isAlive("a") && report("a").problem() == null);
  }

  @Test
  void anAgentThatAnswersSlowlyCountsAndDelaysNoOther() {
    var slow = start("slow");
    var b = start("b");
    slow.answersAfter(QUICK.call().dividedBy(10));
    quickClusterOf(slow, b);

    awaitThat(() -> view().voters().size() == 2);

    // So slow that all calls time out.
    slow.answersAfter(QUICK.call().multipliedBy(2));
    b.sees(alive("b"), alive("new"));

    awaitThat(() -> !report("slow").answers() && view().isAlive("new"));

    slow.answersAfter(Duration.ZERO);

    awaitThat(() -> view().voters().size() == 2);
  }

  /** It died during another call, whose timeout is far longer. */
  @Test
  void anAgentThatOthersReportAsFailedHasToAnswerSoonDespiteOtherCalls() {
    var a = start("a");
    useTimeouts(ONLY_VERIFYING_TIMES_OUT);
    clusterOf(a);
    awaitThat(() -> view().isAlive("a"));
    var received = a.received();

    a.answersAfter(Duration.ofMinutes(10));
    a.sees(alive("a"), alive("new"));
    awaitThat(() -> a.received() > received);
    cluster.verifyAlive(List.of("a"));

    awaitProblem("a", "did not answer 'stats' within");
  }

  @Test
  void aTruncatedResponseCountsAsNone() {
    var a = start("a");
    clusterOf(a);
    awaitThat(() -> view().isAlive("a"));

    a.cutsAnswers(true);

    awaitThat(() -> !report("a").answers() && view().isUnknown());
    var connections = a.connections();
    awaitThat(() -> a.connections() > connections + 3);

    a.cutsAnswers(false);

    awaitThat(() -> view().isAlive("a"));
  }

  @Test
  void attemptsToConnectAreSpacedOutByBackOff() {
    var a = start("a");
    a.cutsAnswers(true);
    var spaced = Duration.ofMinutes(5);
    useTimeouts(patientWithPauses(QUICK.refresh(), spaced, spaced));
    clusterOf(a);

    awaitThat(() -> report("a").problem() != null);
    await()
        .during(Duration.ofMillis(500))
        // The request for the agent's view, which arrived while it was connecting, cuts one pause
        // short.
        .until(() -> a.connections() <= 2);
  }

  @Test
  void aLostConnectionIsMadeAgain() {
    var a = start("a");
    clusterOf(a);
    awaitThat(() -> report("a").answers());

    a.dropConnections();
    a.sees(alive("a"), alive("new"));

    awaitThat(() -> view().isAlive("new"));
  }

  @Test
  void theStatusOfAnUnreachableAgentContainsTheReason() {
    var nowhere = new AgentEndpoint("a", "127.0.0.1:1", "1", false);

    cluster.update(List.of(nowhere), Map.of(), FakeAgent.credentials("token"));

    awaitProblem("a", "refused");
    assertThat(view().isUnknown()).isTrue();
  }

  @Test
  void aWrongTokenIsReportedWithTheAgentsMessage() {
    var a = start("a");

    cluster.update(List.of(a.agent()), Map.of(), FakeAgent.credentials("wrong"));

    awaitProblem("a", "Invalid authentication token");
  }

  @Test
  void ofManyAgentsFiveReportTheirView() {
    var all = IntStream.range(0, 8).mapToObj(i -> start("a" + i)).toArray(FakeAgent[]::new);

    clusterOf(all);

    awaitThat(
        () ->
            view().voters().size() == 5
                && cluster.reports().stream().allMatch(AgentReport::answers));
  }

  @Test
  void anObserverThatStopsAnsweringIsReplaced() {
    var all = IntStream.range(0, 6).mapToObj(i -> start("a" + i)).toArray(FakeAgent[]::new);
    quickClusterOf(all);
    var silent = awaitVoters(5).getFirst();

    Arrays.stream(all)
        .filter(agent -> agent.agent().name().equals(silent))
        .forEach(FakeAgent::hangs);

    awaitThat(() -> view().voters().size() == 5 && !view().voters().contains(silent));
  }

  @Test
  void ofVeryManyAgentsAllArePolledAndFewStayConnected() {
    var all = startMany(ConnectionPolicy.MAX_CONNECTIONS + 20);

    clusterOf(all.toArray(FakeAgent[]::new));

    awaitThat(() -> cluster.reports().stream().allMatch(AgentReport::answers));
    awaitVoters(ObserverSelection.MAX_OBSERVERS);
    awaitThat(
        () -> all.stream().mapToInt(FakeAgent::connected).sum() == ObserverSelection.MAX_OBSERVERS);

    // An observer that is gone is replaced by an agent that was only polled.
    var gone = awaitVoters(ObserverSelection.MAX_OBSERVERS).getFirst();
    all.stream().filter(a -> a.agent().name().equals(gone)).forEach(FakeAgent::close);

    awaitThat(() -> view().voters().size() == 5 && !view().voters().contains(gone));
  }

  @Test
  void allAgentsAreConnectedOnceTheClusterIsSmallAgain() {
    var all = startMany(ConnectionPolicy.MAX_CONNECTIONS + 1);
    clusterOf(all.toArray(FakeAgent[]::new));
    awaitThat(() -> cluster.reports().stream().allMatch(AgentReport::answers));
    var remaining = all.subList(0, 20);

    clusterOf(remaining.toArray(FakeAgent[]::new));

    awaitThat(() -> remaining.stream().allMatch(agent -> agent.connected() == 1));
  }

  @Test
  void anAgentThatWasOnlyPolledIsPolledAgainWhenACommandFails() {
    var all = startMany(ConnectionPolicy.MAX_CONNECTIONS + 20);
    clusterOf(all.toArray(FakeAgent[]::new));
    awaitThat(() -> cluster.reports().stream().allMatch(AgentReport::answers));
    var dead = all.getLast();
    dead.close();

    cluster
        .commands()
        .submit(List.of(new AgentCommand.Join(dead.agent().name(), List.of("10.0.0.9:7946"))));

    awaitThat(() -> !report(dead.agent().name()).answers());
  }

  @Test
  void anAgentThatIsOnlyPolledHasToAnswerSoonIfOthersReportItAsFailed() {
    var all = startMany(ConnectionPolicy.MAX_CONNECTIONS + 1);
    useTimeouts(ONLY_VERIFYING_TIMES_OUT);
    clusterOf(all.toArray(FakeAgent[]::new));
    awaitThat(() -> report("a100").answers());
    all.getLast().hangs();

    cluster.verifyAlive(List.of("a100"));

    awaitThat(() -> !report("a100").answers());
  }

  @Test
  void anAgentThatOthersReportAsFailedDoesNotWaitForItsFirstPoll() {
    var all = startMany(200);
    all.subList(0, 199).forEach(FakeAgent::hangs);
    patientClusterOf(all.toArray(FakeAgent[]::new));

    cluster.verifyAlive(List.of("a199"));

    awaitThat(() -> report("a199").answers());
  }

  /** An operator that has just started is busy, and may miss the short limit itself. */
  @Test
  void anAgentThatMissesACheckBeforeItsFirstPollIsAskedAgain() {
    var all = startMany(200);
    all.forEach(FakeAgent::hangs);
    useTimeouts(ONLY_VERIFYING_TIMES_OUT);
    clusterOf(all.toArray(FakeAgent[]::new));
    cluster.verifyAlive(List.of("a199"));
    awaitProblem("a199", "did not answer");

    all.getLast().wakes();

    awaitThat(
        () -> {
          cluster.verifyAlive(List.of("a199"));
          return report("a199").answers();
        });
  }

  @Test
  void aCheckThatEndsAfterItsAgentHasBecomeAnObserverKeepsTheView() {
    var a = start("a");
    var polling = new ConnectionPolicy();
    polling.setAgentCount(5_000);
    try (var files = new TlsFiles();
        var connection =
            new AgentConnection(
                a.agent(),
                FakeAgent.credentials("token"),
                files,
                PATIENT,
                polling,
                () -> {},
                _ -> {})) {
      connection.start();
      awaitThat(() -> connection.report().answers() && a.connected() == 0);
      var received = a.received();
      a.answersAfter(Duration.ofSeconds(1));
      connection.verifyAlive();
      awaitThat(() -> a.received() > received);

      a.answersAfter(Duration.ZERO);
      connection.setObserver(true);

      // The check's connection is closed, and the observer's is left.
      awaitThat(() -> a.connections() == 3 && a.connected() == 1);
      awaitThat(() -> connection.report().view() != null);
    }
  }

  /** Handshakes that start together all time out if the operator is short of CPU. */
  @ParameterizedTest
  @ValueSource(ints = {ConnectionPolicy.MAX_CONNECTIONS, ConnectionPolicy.MAX_CONNECTIONS + 20})
  void connectionsBeginOneAfterAnother(int agentCount) {
    var all = startMany(agentCount);
    long began = System.nanoTime();

    patientClusterOf(all.toArray(FakeAgent[]::new));

    awaitThat(() -> all.stream().allMatch(agent -> agent.connections() > 0));
    assertThat(Duration.ofNanos(System.nanoTime() - began))
        .isGreaterThanOrEqualTo(ConnectionPolicy.ConnectionQueue.TURN.multipliedBy(agentCount));
  }

  @Test
  void theSampleOfALargeClusterIsPolledFirst() {
    var all = startMany(300);
    var sample =
        all.stream()
            .sorted(Comparator.comparing(FakeAgent::agent, AgentSample.RANDOM_ORDER))
            .limit(AgentSample.SIZE)
            .toList();
    // These agents would occupy all polling slots if they came first.
    all.stream().filter(agent -> !sample.contains(agent)).forEach(FakeAgent::hangs);

    patientClusterOf(all.toArray(FakeAgent[]::new));

    awaitThat(() -> AgentSample.reachesMajority(cluster.reports()));
  }

  @Test
  void answersOfPolledAgentsAreReportedTogether() {
    var all = startMany(2 * ConnectionPolicy.MAX_CONNECTIONS);

    patientClusterOf(all.toArray(FakeAgent[]::new));

    awaitThat(() -> cluster.reports().stream().allMatch(AgentReport::answers));
    assertThat(changes).hasValueLessThan(all.size());
  }

  @Test
  void anAgentThatRespondsToTheQueryForProblemsIsPolledUntilItHasNone() {
    var all = startMany(ConnectionPolicy.MAX_CONNECTIONS + 1);
    clusterOf(all.toArray(FakeAgent[]::new));
    awaitThat(() -> cluster.reports().stream().allMatch(AgentReport::answers));
    var polled =
        all.stream()
            .filter(agent -> !cluster.to(agent.agent().name()).orElseThrow().isObserver())
            .toList();
    var failing = polled.getLast();
    var healthy = polled.get(polled.size() - 2);

    all.forEach(
        agent -> agent.answers(new RpcQueryRecord.Response(failing.agent().name(), new byte[0])));
    awaitThat(() -> failing.connections() > healthy.connections() + 3);
    failing.reportsFailedScripts(Map.of("deploy.sh", "exit status 1"));
    awaitThat(() -> cluster.scriptProblems().containsKey(failing.agent().name()));

    all.forEach(FakeAgent::answers);
    failing.reportsFailedScripts(Map.of());
    awaitThat(() -> cluster.scriptProblems().isEmpty());
  }

  @Test
  void anAgentThatIsStartingIsPolledAgainWithoutBackoff() {
    var a = start("a");
    a.cutsAnswers(true);
    var polling = new ConnectionPolicy();
    polling.setAgentCount(5_000);
    var timeouts = patientWithPauses(PATIENT.refresh(), QUICK.backoffMin(), PATIENT.refresh());
    try (var files = new TlsFiles();
        var connection =
            new AgentConnection(
                a.agent(),
                FakeAgent.credentials("token"),
                files,
                timeouts,
                polling,
                () -> {},
                _ -> {})) {
      connection.start();

      connection.expectStart();

      awaitThat(() -> a.connections() > 5);
    }
  }

  @Test
  void anAgentThatIsGoneIsForgotten() {
    var a = start("a");
    var b = start("b");
    clusterOf(a, b);
    awaitThat(() -> view().voters().size() == 2);

    clusterOf(a);

    assertThat(cluster.reports().stream())
        .extracting(report -> report.agent().name())
        .containsExactly("a");
  }

  @Test
  void aClosedClusterConnectsToNoAgent() {
    var a = start("a");
    cluster.close();

    clusterOf(a);

    assertThat(cluster.reports().stream()).isEmpty();
    assertThat(cluster.agentsNotAccepting(FakeAgent.credentials("token"))).isEmpty();
  }

  @Test
  void everyZoneHasAnObserver() {
    var all = List.of("a", "b", "c", "d", "e", "f", "g").stream().map(this::start).toList();
    cluster.update(
        all.stream().map(FakeAgent::agent).toList(),
        Map.of("a", "x", "b", "x", "c", "x", "d", "x", "e", "x", "f", "y", "g", "z"),
        FakeAgent.credentials("token"));

    // Of zone x, the agents that were connected first report their view.
    awaitThat(() -> view().voters().size() == 5 && view().voters().containsAll(List.of("f", "g")));
  }

  @Test
  void aZoneWhoseAgentAnswersLastGetsAnObserver() {
    var all = List.of("a", "b", "c", "d", "e", "f").stream().map(this::start).toList();
    all.getLast().hangs();
    cluster.update(
        all.stream().map(FakeAgent::agent).toList(),
        Map.of("a", "x", "b", "x", "c", "x", "d", "x", "e", "x", "f", "y"),
        FakeAgent.credentials("token"));
    awaitVoters(5);

    all.getLast().wakes();

    awaitThat(() -> view().voters().contains("f"));
  }

  @Test
  void commandsAreExecutedAndNotRepeatedAtOnce() {
    var a = start("a");
    a.hangs();
    patientClusterOf(a);
    var join = new AgentCommand.Join("a", List.of("10.0.0.9:7946"));
    var setTags = new AgentCommand.SetTags("a", Map.of("role", "web"), List.of("old"));

    cluster.commands().submit(List.of(join, setTags));
    cluster.commands().submit(List.of(join, setTags));
    a.wakes();

    awaitThat(
        () ->
            a.requests().contains(new RpcRequest.Join(List.of("10.0.0.9:7946"), false))
                && a.requests()
                    .contains(new RpcRequest.Tags(Map.of("role", "web"), List.of("old"))));
    assertThat(a.requests(RpcRequest.Join.class)).hasSize(1);
    assertThat(cluster.commands().failures()).isEmpty();
  }
}
