package io.kserf.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.cli.CliRunner;
import io.kserf.cli.ScriptedAgent;
import io.kserf.daemon.Loopback;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

@Timeout(60)
@Isolated("The doctor finds the agents of other tests, which are in the same process.")
class DoctorCommandTest {
  private static final String UNUSED_ADDRESS = Loopback.address(39) + ":1";

  private static ScriptedAgent agent(String name) throws IOException {
    return new ScriptedAgent(
        (call, out) -> {
          var body =
              call.request() instanceof RpcRequest.Stats
                  ? new RpcResponse.Stats(
                      Map.of("agent", Map.of("name", name), "serf", Map.of("encrypted", "true")))
                  : new RpcResponse.MemberList(List.of(member(name)));
          out.write(RpcEncoder.response(call.seq(), "", body));
        });
  }

  private static RpcMember member(String name) {
    byte[] elsewhere = {10, 99, 99, 99};
    return new RpcMember(name, elsewhere, 7946, Map.of(), "alive", "", 1, 5, 2, 2, 5, 5, false);
  }

  private static CliRunner run(Map<String, String> environment, int exit, String... words) {
    var kserf = new CliRunner(environment);
    var all = new ArrayList<>(List.of("doctor"));
    all.addAll(List.of(words));
    assertThat(kserf.run(all)).as("exit code; it printed %s", kserf.out()).isEqualTo(exit);
    return kserf;
  }

  @Test
  void eachCheckIsALineAndARemedyFollowsEachProblem() throws Exception {
    try (var agent = agent("web1\u001b")) {
      String out = run(agent.environment(), 0).out();

      assertThat(out)
          .contains("ok    rpc: the agent 'web1?' responds\n")
          .contains("warn  members: alone: 1 alive, 0 failed, 0 left\n      -> run kserf join")
          .containsPattern("\n\\d+ ok, \\d+ warn, 0 FAIL\n$");
    }
  }

  @Test
  void anAgentThatDoesNotAnswerFails() {
    String out = run(Map.of("SERF_RPC_ADDR", UNUSED_ADDRESS), 1).out();

    assertThat(out)
        .startsWith(
            "FAIL  rpc: dial tcp " + UNUSED_ADDRESS + ": connect: connection refused\n      -> ");
  }

  @Test
  void anAgentThatRequiresATokenCountsAsRunning() throws Exception {
    try (var agent =
        new ScriptedAgent(
            (call, out) -> out.write(RpcEncoder.response(call.seq(), "Authentication required")))) {
      String out = run(agent.environment(), 1).out();

      assertThat(out)
          .startsWith("FAIL  rpc: Authentication required\n      -> pass the agent's token")
          .doesNotContain("no agent answers");
    }
  }

  @Test
  void aPortOfAnotherProcessIsReportedWithThatProcess() throws Exception {
    try (var other = new ServerSocket()) {
      other.bind(new InetSocketAddress(InetAddress.getByName(Loopback.address(39)), 0));
      String rpc = Loopback.address(39) + ":" + other.getLocalPort();

      // Accepts the connection and closes it, as a program other than an agent might.
      Thread.ofVirtual().start(() -> closeOneConnection(other));
      String out = run(Map.of("SERF_RPC_ADDR", rpc), 1).out();

      assertThat(out)
          .contains(
              "FAIL  port %d/tcp: belongs to process %d"
                  .formatted(other.getLocalPort(), ProcessHandle.current().pid()));
    }
  }

  private static void closeOneConnection(ServerSocket server) {
    try {
      server.accept().close();
    } catch (IOException e) {
      // The test is over.
    }
  }

  @Test
  void asJsonAllFindingsAreOneObject() {
    String out =
        run(Map.of(), 1, "-format=json", "-peer=" + UNUSED_ADDRESS, "-encrypt=short").out();

    assertThat(out)
        .startsWith("{\n  \"checks\": [\n    {\n      \"check\": \"key\",\n")
        .contains("\"verdict\": \"fail\"", "\"remedy\": \"is the agent running there")
        .endsWith("\"ok\": 0,\n  \"warn\": 0,\n  \"fail\": 2\n}\n")
        .doesNotContain("short");
  }

  @Test
  void aNameWithoutAddressFails() {
    String out = run(Map.of(), 1, "-peer=no-such-host.invalid").out();

    assertThat(out).contains("FAIL  name no-such-host.invalid: has no address\n");
  }

  @Test
  void invalidArgumentsAreRefused() {
    assertThat(run(Map.of(), 1, "-peer=:1").err()).contains("it must be HOST[:PORT]");
    assertThat(run(Map.of(), 1, "web1").out()).startsWith("Too many command line arguments.");
    assertThat(run(Map.of(), 1, "-format=xml").out()).isEqualTo("Invalid format: xml\n");
  }
}
