package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.cli.CliRunner;
import io.kserf.daemon.Loopback;
import io.kserf.rpc.tls.ServerTls;
import io.kserf.rpc.tls.TestAuthority;
import io.kserf.rpc.tls.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RPC of an agent's process with limited access. */
@Tag("full")
class RpcAccessIT {
  private static final String IP = Loopback.address(48);
  private static final String ADDRESS = IP + ":7373";

  @TempDir Path folder;

  private AgentProcess agent(String... more) throws IOException {
    var words = new ArrayList<>(List.of("agent", "-node=one", "-bind=" + IP));
    words.addAll(List.of(more));
    return AgentProcess.kserf(folder, words);
  }

  private static String members(int exit, String... flags) {
    var words = new ArrayList<>(List.of("members"));
    words.addAll(List.of(flags));
    var members = new CliRunner(Map.of());
    assertThat(members.run(words)).as(members.out() + members.err()).isEqualTo(exit);
    return members.out() + members.err();
  }

  @Test
  void aUnixSocketAloneServesCommandsIsReplacedAfterAKillAndRemovedAtShutdown()
      throws IOException, InterruptedException {
    Path socket = folder.resolve("rpc.sock");
    String[] flags = {"-rpc-addr=none", "-rpc-socket=" + socket};
    try (var killed = agent(flags)) {
      killed.awaitRunning();
      assertThat(killed.text()).contains("RPC socket: '" + socket + "'").doesNotContain("RPC addr");
      try (var second = agent("-bind=" + Loopback.address(49), flags[0], flags[1])) {
        assertThat(second.exit()).isEqualTo(1);
        assertThat(second.lines().getLast())
            .isEqualTo(
                "==> Error starting RPC listener: listen unix %s: a running agent uses this socket (stop that agent, or set -rpc-socket to another path)"
                    .formatted(socket));
      }
      killed.signal("KILL").exit();
    }
    assertThat(socket).exists();
    try (var agent = agent(flags)) {
      agent.awaitRunning();
      assertThat(members(0, "-rpc-addr=unix:" + socket)).startsWith("one");
      assertThat(members(1, "-rpc-addr=" + ADDRESS)).contains("connection refused");
      agent.signal("TERM").exit();
    }
    assertThat(socket).doesNotExist();
  }

  @Test
  void certificatesAreDemandedAndRenewedWithoutARestart() throws IOException, InterruptedException {
    var authority = new TestAuthority("agents");
    var clients = new TestAuthority("clients");
    ServerTls files = authority.issue(IP).serverIn(folder);
    TestCertificate operator = clients.issue("operator");
    String trust = "-rpc-tls-ca=" + authority.certificateIn(folder);
    String certificate = "-rpc-tls-cert=" + operator.certificateIn(folder);
    String key = "-rpc-tls-key=" + operator.keyIn(folder);
    try (var agent =
        agent(
            "-rpc-addr=" + ADDRESS,
            "-rpc-tls-cert=" + files.certificate(),
            "-rpc-tls-key=" + files.key(),
            "-rpc-tls-client-ca=" + clients.certificateIn(folder))) {
      agent.awaitRunning();
      assertThat(agent.text()).doesNotContain("Warning");
      String address = "-rpc-addr=" + ADDRESS;
      assertThat(members(0, address, trust, certificate, key)).startsWith("one");
      agent.awaitLine("Accepted client: 127.0.0.1:").awaitLine("(CN=test)");
      assertThat(members(1, address, trust)).contains("requires a client certificate");
      agent.awaitLine("it presents no certificate, but rpc_tls_client_ca requires one");
      // At most one rejection per second is logged, so the first of these may be suppressed.
      await()
          .untilAsserted(
              () -> {
                members(1, address);
                assertThat(agent.text()).contains("it does not speak TLS");
              });

      Files.writeString(files.certificate(), "garbage");
      agent.signal("HUP").awaitLine("the last good TLS files stay in use");
      assertThat(members(0, address, trust, certificate, key)).startsWith("one");

      new TestAuthority("others").issue(IP).replace(files.certificate(), files.key());
      await()
          .untilAsserted(
              () ->
                  assertThat(members(1, address, trust, certificate, key))
                      .contains("was not issued by the CA"));
    }
  }
}
