package io.kserf.operator.messages;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.failed;
import static io.kserf.operator.agents.FakeAgent.member;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.SerfQuery;
import io.kserf.api.v1alpha1.messages.SerfQueryStatus;
import io.kserf.api.v1alpha1.messages.SerfQueryStatus.Response;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The reconciler of SerfQueries at a real API server, with a fake agent. */
@Tag("full")
class SerfQueryIT {
  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private ClusterFixture fixture;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  void aQueryIsSentOnceAndItsStatusContainsTheResponses() {
    var agent = fixture.clusterOfOne();
    agent.sees(alive("web1"), alive("web2"), failed("web3"));
    agent.answers(
        new RpcQueryRecord.Ack("web1"),
        new RpcQueryRecord.Ack("web2"),
        response("web1", "0.42"),
        new RpcQueryRecord.Response("web2", new byte[] {(byte) 0xff, 0}),
        new RpcQueryRecord.Done());

    fixture.query("ask", ", payload: now, timeout: 7s, relayFactor: 2");

    var status = fixture.awaitQuery("ask", now -> now.phase() == MessagePhase.DELIVERED);
    assertThat(status.attempts()).isEqualTo(1);
    assertThat(status.sentBy()).isEqualTo(agent.agent().name());
    assertThat(status.sendTime()).isNotNull();
    assertThat(status.expected()).isEqualTo(2);
    assertThat(status.acknowledged()).isEqualTo(2);
    assertThat(status.responded()).isEqualTo(2);
    assertThat(status.responses())
        .containsExactly(
            new Response("web1", null, "0.42", null, null),
            new Response("web2", null, null, "/wA=", null));
    assertThat(answered(status).isTrue()).isTrue();
    assertThat(answered(status).reason()).isEqualTo("AllResponded");
    var sent = queries(agent).getFirst();
    assertThat(sent.name()).isEqualTo("load");
    assertThat(sent.payload()).asString(UTF_8).isEqualTo("now");
    assertThat(sent.timeout()).isEqualTo(Duration.ofSeconds(7));
    assertThat(sent.relayFactor()).isEqualTo(2);
    assertThat(sent.requestAck()).isTrue();
    assertThat(sent.event()).isFalse();
    assertThat(queries(agent)).hasSize(1);
  }

  @Test
  void aTargetMatchesTheWholeValueAndDeterminesTheExpectedMembers() {
    var agent = fixture.clusterOfOne();
    agent.sees(
        member("web1", "alive", Map.of("env", "prod")),
        member("web2", "alive", Map.of("env", "preprod")),
        member("db1", "alive", Map.of("env", "prod")));
    agent.answers(new RpcQueryRecord.Ack("web1"), new RpcQueryRecord.Done());

    fixture.query("some", ", memberSelector: {tags: {env: prod}, names: [web1, web2]}");

    var status = fixture.awaitQuery("some", now -> now.phase() == MessagePhase.BROADCAST);
    assertThat(status.expected()).isEqualTo(1);
    assertThat(queries(agent).getFirst().filterTags()).isEqualTo(Map.of("env", "^(?:prod)$"));
    assertThat(queries(agent).getFirst().filterNodes()).containsExactly("web1", "web2");
  }

  @Test
  void membersThatDoNotRespondAreNamedAtTheEnd() {
    var agent = fixture.clusterOfOne();
    agent.sees(alive("web1"), alive("web2"));
    agent.answers(
        new RpcQueryRecord.Ack("web1"), response("web1", "ok"), new RpcQueryRecord.Done());

    fixture.query("partial", "");

    var status = fixture.awaitQuery("partial", now -> now.phase() == MessagePhase.DELIVERED);
    assertThat(answered(status).reason()).isEqualTo("TimedOut");
    assertThat(answered(status).message())
        .isEqualTo(
            "1 of 2 members have acknowledged the query, 1 have answered; no acknowledgement from: web2");
  }

  @Test
  void responsesAreShownWhileTheQueryRuns() {
    var agent = fixture.clusterOfOne();
    agent.sees(alive("web1"), alive("web2"));
    agent.answers(new RpcQueryRecord.Ack("web1"), response("web1", "ok"));

    fixture.query("slow", "");

    var status = fixture.awaitQuery("slow", now -> now.responses().size() == 1);
    assertThat(status.phase()).isEqualTo(MessagePhase.DELIVERING);
    assertThat(answered(status).isTrue()).isFalse();
  }

  @Test
  void onlyAHundredResponsesAreKeptAndAllAreCounted() {
    var agent = fixture.clusterOfOne();
    var members = new ArrayList<RpcMember>();
    var answers = new ArrayList<RpcQueryRecord>();
    for (int i = 0; i < 150; i++) {
      members.add(alive("m" + i));
      answers.add(new RpcQueryRecord.Ack("m" + i));
      answers.add(response("m" + i, "x".repeat(100)));
    }
    agent.sees(members.toArray(RpcMember[]::new));
    agent.answers(answers.toArray(RpcQueryRecord[]::new));

    fixture.query("many", "");

    var status = fixture.awaitQuery("many", now -> now.phase() == MessagePhase.DELIVERED);
    assertThat(status.responded()).isEqualTo(150);
    assertThat(status.responses()).hasSize(SerfQueryStatus.MAX_RESPONSES);
    assertThat(status.truncated()).isTrue();
  }

  @Test
  void aQueryWhoseAgentGoesAwayIsSentAgainAndCountsTheRepeat() {
    var agent = fixture.clusterOfOne();
    agent.sees(alive("web1"), alive("web2"));
    agent.answers(new RpcQueryRecord.Ack("web1"));
    fixture.query("again", "");
    fixture.awaitQuery("again", now -> Integer.valueOf(1).equals(now.acknowledged()));

    agent.answers(
        new RpcQueryRecord.Ack("web1"),
        new RpcQueryRecord.Ack("web2"),
        response("web1", "a"),
        response("web2", "b"));
    agent.dropConnections();

    var status = fixture.awaitQuery("again", now -> now.phase() == MessagePhase.DELIVERED);
    assertThat(status.attempts()).isEqualTo(2);
    assertThat(status.responses()).hasSize(2);
  }

  @Test
  @OwnOperator
  void aQueryThatAnOperatorLeftUnfinishedIsSentAgainByTheNext() {
    var agent = fixture.clusterOfOne();
    agent.sees(alive("web1"), alive("web2"));
    agent.answers(new RpcQueryRecord.Ack("web1"));
    fixture.query("orphan", "");
    fixture.awaitQuery("orphan", now -> Integer.valueOf(1).equals(now.acknowledged()));

    operatorFixture.stopOperator();
    agent.answers(
        new RpcQueryRecord.Ack("web1"), new RpcQueryRecord.Ack("web2"), new RpcQueryRecord.Done());
    operatorFixture.startOperator();

    var status = fixture.awaitQuery("orphan", now -> now.phase() == MessagePhase.BROADCAST);
    assertThat(status.attempts()).isEqualTo(2);
    assertThat(status.acknowledged()).isEqualTo(2);
  }

  @Test
  void aQueryThatTheAgentRejectsFailsWithTheAgentsMessage() {
    var agent = fixture.clusterOfOne();
    agent.refuses("query exceeds limit of 1024 bytes");

    fixture.query("refused", "");

    var status = fixture.awaitQuery("refused", now -> now.phase() == MessagePhase.FAILED);
    assertThat(answered(status).message())
        .isEqualTo("the agent refused the query: query exceeds limit of 1024 bytes");
    assertThat(queries(agent)).hasSize(1);
  }

  @Test
  void aQueryWaitsForItsCluster() {
    fixture.query("early", "");

    var status = fixture.awaitQuery("early", now -> now.condition("Ready").isPresent());
    assertThat(status.phase()).isEqualTo(MessagePhase.PENDING);
    assertThat(answered(status).reason()).isEqualTo("ClusterNotFound");
  }

  @Test
  void aFinishedQueryIsDeletedAfterItsTtl() {
    var agent = fixture.clusterOfOne();
    agent.answers(new RpcQueryRecord.Done());

    fixture.query("brief", ", ttlAfterFinished: 2s");

    await()
        .until(
            () ->
                fixture
                        .client
                        .resources(SerfQuery.class)
                        .inNamespace(fixture.namespace)
                        .withName("brief")
                        .get()
                    == null);
    assertThat(queries(agent)).as("it was sent before").hasSize(1);
  }

  private static RpcQueryRecord response(String from, String text) {
    return new RpcQueryRecord.Response(from, text.getBytes(UTF_8));
  }

  private static Condition answered(SerfQueryStatus status) {
    return status.condition("Ready").orElseThrow();
  }

  private static List<RpcRequest.Query> queries(FakeAgent agent) {
    return agent.requests(RpcRequest.Query.class);
  }
}
