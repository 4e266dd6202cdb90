package io.kserf.cli.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.cli.CliRunner;
import io.kserf.cli.ScriptedAgent;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TargetedEventTest {
  /**
   * An agent whose members match every filter. Its query ends only if {@code answers} contain
   * {@link RpcQueryRecord.Done}.
   */
  private static ScriptedAgent agent(List<String> members, RpcQueryRecord... answers)
      throws IOException {
    return new ScriptedAgent(
        (call, out) -> {
          if (call.request() instanceof RpcRequest.MembersFiltered) {
            var list = members.stream().map(TargetedEventTest::member).toList();
            out.write(RpcEncoder.response(call.seq(), "", new RpcResponse.MemberList(list)));
            return;
          }
          out.write(RpcEncoder.response(call.seq(), ""));
          for (RpcQueryRecord answer : answers) {
            out.write(RpcEncoder.response(call.seq(), "", answer));
          }
        });
  }

  private static RpcMember member(String name) {
    return new RpcMember(name, new byte[4], 7946, Map.of(), "alive", "", 1, 5, 2, 2, 5, 5, false);
  }

  private static RpcQueryRecord ack(String from) {
    return new RpcQueryRecord.Ack(from);
  }

  @Test
  void itEndsWhenAllHaveAcknowledged() throws Exception {
    try (var agent = agent(List.of("web1", "web2"), ack("web2"), ack("web1"))) {
      var kserf = new CliRunner(agent.environment());
      assertThat(kserf.run(List.of("event", "-tag", "env=prod", "deploy", "v2"))).isZero();
      assertThat(kserf.out())
          .isEqualTo(
              """
              Event 'deploy' dispatched to 2 members
              Ack from 'web2'
              Ack from 'web1'
              Acknowledged by 2 of 2 members
              """);
      assertThat(kserf.err()).isEmpty();
    }
  }

  @Test
  void expressionsMatchWholeValuesBothInTheListAndInTheQuery() throws Exception {
    try (var agent = agent(List.of("web1"), ack("web1"))) {
      new CliRunner(agent.environment())
          .run(List.of("event", "-tag=env=prod|qa", "-node=web1", "-timeout=3s", "deploy"));

      agent.requests().take();
      var listed = (RpcRequest.MembersFiltered) agent.requests().take();
      assertThat(listed.tags()).isEqualTo(Map.of("env", "(?:prod|qa)"));
      assertThat(listed.status()).isEqualTo("alive");
      var sent = (RpcRequest.Query) agent.requests().take();
      assertThat(sent.event()).isTrue();
      assertThat(sent.requestAck()).isTrue();
      assertThat(sent.filterTags()).isEqualTo(Map.of("env", "^(?:prod|qa)$"));
      assertThat(sent.filterNodes()).containsExactly("web1");
      assertThat(sent.timeout()).isEqualTo(Duration.ofSeconds(3));
    }
  }

  @Test
  void membersThatHaveNotAcknowledgedAreNamedAtTheDeadline() throws Exception {
    try (var agent =
        agent(List.of("web1", "web2\u001b", "web3"), ack("web3"), new RpcQueryRecord.Done())) {
      var kserf = new CliRunner(agent.environment());
      assertThat(kserf.run(List.of("event", "-tag", "env=prod", "deploy"))).isEqualTo(1);
      assertThat(kserf.out())
          .endsWith(
              """
              Acknowledged by 1 of 3 members
              No ack from 'web1'
              No ack from 'web2?'
              """);
      assertThat(kserf.err()).contains("acks can be lost");
    }
  }

  @Test
  void anAckFromAnUnexpectedMemberCounts() throws Exception {
    try (var agent = agent(List.of("web1"), ack("new"), ack("new"), ack("web1"))) {
      var kserf = new CliRunner(agent.environment());
      assertThat(kserf.run(List.of("event", "-tag", "env=prod", "deploy"))).isZero();
      assertThat(kserf.out()).endsWith("Acknowledged by 2 of 2 members\n");
    }
  }

  @Test
  void onlyNamedMembersAreExpectedAndUnknownNamesAreReported() throws Exception {
    try (var agent = agent(List.of("web1", "web2"), ack("web2"))) {
      var kserf = new CliRunner(agent.environment());
      assertThat(kserf.run(List.of("event", "-node=web2", "-node=gone", "deploy"))).isZero();
      assertThat(kserf.out()).endsWith("Acknowledged by 1 of 1 member\n");
      assertThat(kserf.err())
          .isEqualTo("(skipping 'gone': no alive member with that name matches)\n");
    }
  }

  @Test
  void theJsonListsExpectedAcknowledgedAndMissingMembers() throws Exception {
    try (var agent = agent(List.of("web1", "web2"), ack("web2"), new RpcQueryRecord.Done())) {
      var kserf = new CliRunner(agent.environment());
      assertThat(kserf.run(List.of("event", "-format=json", "-tag=env=prod", "deploy")))
          .isEqualTo(1);
      assertThat(kserf.out())
          .isEqualTo(
              """
              {
                "name": "deploy",
                "expected": [
                  "web1",
                  "web2"
                ],
                "acknowledged": [
                  "web2"
                ],
                "missing": [
                  "web1"
                ]
              }
              """);
    }
  }

  @Test
  void anExpressionThatTheAgentCannotReadIsExplained() throws Exception {
    try (var agent =
        new ScriptedAgent(
            (call, out) -> {
              throw new IOException("hangs up");
            })) {
      var kserf = new CliRunner(agent.environment());
      assertThat(kserf.run(List.of("event", "-tag=env=(", "deploy"))).isEqualTo(1);
      assertThat(kserf.out()).startsWith("Error retrieving members: ");
      assertThat(kserf.err()).contains("a -tag is not a valid regular expression");
    }
  }

  @Test
  void anInterruptEndsItAndPrintsTheAcksSoFar() throws Exception {
    try (var agent = agent(List.of("web1"))) {
      var kserf = new CliRunner(agent.environment());
      var exit =
          CompletableFuture.supplyAsync(
              () -> kserf.run(List.of("event", "-node=web1", "deploy")),
              Thread::startVirtualThread);
      await().until(kserf::isInterruptible);
      kserf.interrupt();
      assertThat(exit.get(1, TimeUnit.MINUTES)).isEqualTo(1);
      assertThat(kserf.out()).endsWith("Acknowledged by 0 of 1 member\nNo ack from 'web1'\n");
    }
  }

  @Test
  void flagsThatCannotBeCombinedAreRefusedBeforeAnyRequest() {
    assertThat(outputOf("-coalesce", "-tag=env=prod", "deploy"))
        .isEqualTo("-coalesce cannot be used with -node or -tag\n");
    assertThat(outputOf("-timeout=3s", "deploy")).startsWith("-timeout needs -tag or -node");
    assertThat(outputOf("-format=json", "deploy")).startsWith("-format needs -tag or -node");
    assertThat(outputOf("-format=xml", "-node=a", "deploy")).isEqualTo("Invalid format: xml\n");
    assertThat(outputOf("-tag=prod", "deploy")).isEqualTo("Error: Invalid tag: 'prod'\n");
  }

  private static String outputOf(String... words) {
    var kserf = new CliRunner(Map.of());
    var all = new java.util.ArrayList<>(List.of("event"));
    all.addAll(List.of(words));
    assertThat(kserf.run(all)).isEqualTo(1);
    return kserf.out();
  }
}
