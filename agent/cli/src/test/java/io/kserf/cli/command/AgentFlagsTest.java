package io.kserf.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.cli.CliRunner;
import io.kserf.cli.ScriptedAgent;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import io.kserf.rpc.tls.ClientTls;
import io.kserf.rpc.tls.TestAuthority;
import io.kserf.rpc.tls.TlsClient;
import io.kserf.rpc.tls.TlsServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class AgentFlagsTest {
  private static final RpcMember WEB =
      new RpcMember(
          "web1",
          new byte[] {10, 0, 0, 1},
          7946,
          Map.of("role", "web"),
          "alive",
          "",
          1,
          5,
          2,
          2,
          5,
          5,
          false);

  private static final ScriptedAgent.Script LISTING =
      (call, out) ->
          out.write(RpcEncoder.response(call.seq(), "", new RpcResponse.MemberList(List.of(WEB))));

  @TempDir Path folder;

  @Test
  void flagsWinOverTheEnvironment() {
    var environment =
        Map.of(
            "SERF_RPC_ADDR", "unix:/run/serf.sock",
            "SERF_RPC_TLS_CA", "/env/ca.pem",
            "SERF_RPC_TLS_CERT", "/env/cert.pem",
            "SERF_RPC_TLS_KEY", "/env/key.pem",
            "SERF_RPC_TLS_SERVER_NAME", "env.example");
    var agent = new AgentFlags(environment);
    assertThat(agent.options(Duration.ZERO).address()).isEqualTo("unix:/run/serf.sock");
    assertThat(agent.options(Duration.ZERO).tls().map(TlsClient::files))
        .contains(
            new ClientTls(
                Optional.of(Path.of("/env/ca.pem")),
                Optional.of(Path.of("/env/cert.pem")),
                Optional.of(Path.of("/env/key.pem")),
                "env.example"));

    agent
        .flags()
        .parse(
            List.of(
                "-rpc-addr=agent:7373",
                "-rpc-tls-ca=/ca.pem",
                "-rpc-tls-cert=/cert.pem",
                "-rpc-tls-key=",
                "-rpc-tls-server-name=agent.example"));
    assertThat(agent.options(Duration.ZERO).tls().map(TlsClient::files))
        .contains(
            new ClientTls(
                Optional.of(Path.of("/ca.pem")),
                Optional.of(Path.of("/cert.pem")),
                Optional.empty(),
                "agent.example"));
    assertThat(new AgentFlags(Map.of()).options(Duration.ZERO).tls()).isEmpty();
  }

  @Test
  void membersAreListedOverTls() throws IOException {
    var authority = new TestAuthority("test");
    TlsServer tls =
        TlsServer.load(authority.issue("agent.example").serverIn(folder), warning -> {});
    var environment = new HashMap<String, String>();
    environment.put("SERF_RPC_TLS_SERVER_NAME", "agent.example");
    try (var agent = new ScriptedAgent(LISTING, tls::handshake)) {
      environment.putAll(agent.environment());
      var kserf = new CliRunner(environment);
      assertThat(kserf.run(List.of("members", "-rpc-tls-ca=" + authority.certificateIn(folder))))
          .isZero();
      assertThat(kserf.out()).startsWith("web1  10.0.0.1:7946  alive  role=web");
    }
  }

  @Test
  void aFileThatCannotBeReadIsReportedInOneLineWithAdviceOnStandardError() {
    var kserf = new CliRunner(Map.of());
    assertThat(kserf.run(List.of("members", "-rpc-tls-ca=" + folder + "/none"))).isEqualTo(1);
    assertThat(kserf.out())
        .isEqualTo(
            "Error connecting to Serf agent: cannot read the CA's certificate %s/none: no such file\n"
                .formatted(folder));
    assertThat(kserf.err()).isEqualTo("(is the path right, and the volume mounted?)\n");
  }

  @Test
  void withoutTlsNoClassOfTlsIsLoaded() throws Exception {
    try (var agent = new ScriptedAgent(LISTING)) {
      Process kserf =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-Xlog:class+load",
                  "-cp",
                  System.getProperty("java.class.path"),
                  "io.kserf.cli.CliMain",
                  "members",
                  "-rpc-addr=" + agent.address())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      List<String> out = kserf.inputReader().lines().toList();
      assertThat(kserf.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(out).anyMatch(line -> line.startsWith("web1 "));
      assertThat(out).anyMatch(line -> line.contains(" io.kserf.rpc.RpcClient "));
      assertThat(out)
          .noneMatch(line -> line.contains(" javax.net.ssl."))
          .noneMatch(line -> line.contains(" io.kserf.rpc.tls."))
          .noneMatch(line -> line.contains(" io.kserf.rpc.TlsTransport"));
      assertThat(agent.requests().poll()).isInstanceOf(RpcRequest.Handshake.class);
    }
  }
}
