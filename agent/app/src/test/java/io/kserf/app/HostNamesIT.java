package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.kserf.cli.CliRunner;
import io.kserf.daemon.Loopback;
import io.kserf.rpc.tls.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How the program handles host names. These rules depend on settings of the JDK, which a native
 * executable can lose. Each process has its own /etc/hosts, and no DNS.
 */
@Tag("full")
class HostNamesIT {
  private static final String IP = Loopback.address(121);
  private static final String OTHER_IP = Loopback.address(122);
  private static final String RPC = "-rpc-addr=" + IP + ":7373";
  private static final String OWN_HOSTS =
      "echo 'hosts: files' >nsswitch.conf; mount --bind nsswitch.conf /etc/nsswitch.conf;"
          + " mount --bind hosts /etc/hosts; unset HOSTNAME";

  @TempDir Path directory;

  private AgentProcess withOwnHosts(String... words) throws IOException {
    return AgentProcess.isolated(directory, "-m", OWN_HOSTS, words);
  }

  private void hosts(String text) throws IOException {
    Files.writeString(directory.resolve("hosts"), text + "\n");
  }

  private static int command(String... words) {
    return new CliRunner(Map.of()).run(List.of(words));
  }

  @Test
  void aNewOrChangedNameWorksImmediately() throws IOException {
    hosts(Loopback.address(123) + " moved");
    try (var agent = withOwnHosts("agent", "-node=a", "-bind=" + IP, RPC);
        var other = AgentProcess.agent(directory, "b", OTHER_IP)) {
      agent.awaitRunning();
      other.awaitRunning();
      assertThat(command("join", RPC, "moved", "added")).isOne();

      hosts(OTHER_IP + " moved added");

      assertThat(command("join", RPC, "moved")).isZero();
      assertThat(command("join", RPC, "added")).isZero();
    }
  }

  @Test
  void aWebhookCanHaveAnUnderscoreInItsHost() throws IOException {
    var seenHosts = new CopyOnWriteArrayList<String>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(IP), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            seenHosts.add(exchange.getRequestHeaders().getFirst("Host"));
            exchange.sendResponseHeaders(204, -1);
          }
        });
    server.start();
    var host = "hook_sink:" + server.getAddress().getPort();
    hosts(IP + " hook_sink");
    Files.writeString(
        directory.resolve("agent.json"),
        "{\"handlers\": [{\"on\": \"member-join\", \"http\": \"http://%s/\"}]}".formatted(host));
    try (var agent =
        withOwnHosts("agent", "-node=a", "-bind=" + IP, RPC, "-config-file=agent.json")) {
      agent.awaitRunning();
      await().untilAsserted(() -> assertThat(seenHosts).as(agent.text()).contains(host));
    } finally {
      server.stop(0);
    }
  }

  /**
   * /etc/hosts is a pipe without a writer, so a lookup waits as it does for a silent DNS server.
   */
  @Test
  void aCommandWithTlsLooksUpNoName() throws IOException {
    var authority = new TestAuthority("agents");
    var files = authority.issue(IP).serverIn(directory);
    var certificate = "-rpc-tls-cert=" + files.certificate();
    try (var agent =
        AgentProcess.agent(directory, "a", IP, certificate, "-rpc-tls-key=" + files.key())) {
      agent.awaitRunning();
      var trust = "-rpc-tls-ca=" + authority.certificateIn(directory);
      // A lookup fails every attempt, whereas a busy machine lets only some time out.
      await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> listMembersWithoutHosts(trust));
    }
  }

  private void listMembersWithoutHosts(String trust) throws IOException, InterruptedException {
    var setup = "rm -f hosts; mkfifo hosts; " + OWN_HOSTS;
    try (var members = AgentProcess.isolated(directory, "-m", setup, "members", RPC, trust)) {
      assertThat(members.exit()).as(members.errors()).isZero();
    }
  }
}
