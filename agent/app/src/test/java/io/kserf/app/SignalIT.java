package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.daemon.Loopback;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * On a signal, the agent's output and exit code match those recorded from HashiCorp's agent, except
 * for timestamps.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("full")
class SignalIT {
  private static final AtomicInteger HOSTS = new AtomicInteger(200);
  private static final Pattern TIME = Pattern.compile("\\d{4}/\\d\\d/\\d\\d \\d\\d:\\d\\d:\\d\\d");

  private final String ip = Loopback.address(HOSTS.incrementAndGet());

  private final List<String> started =
      List.of(
          "==> Starting Serf agent...",
          "==> Starting Serf agent RPC...",
          "==> Serf agent running!",
          "                      Node name: 'life'",
          "                      Bind addr: '" + ip + ":7946'",
          "                       RPC addr: '" + ip + ":7373'",
          "                      Encrypted: false",
          "                       Snapshot: false",
          "                        Profile: lan",
          "    Message Compression Enabled: true",
          "",
          "==> Log data will now stream in as it occurs:",
          "",
          "    TIME [INFO] agent: Serf agent starting",
          "    TIME [INFO] serf: EventMemberJoin: life " + ip,
          "    TIME [INFO] agent: Received event: member-join");

  @TempDir Path directory;

  private AgentProcess started(String json) throws IOException {
    Path config = Files.writeString(directory.resolve("config.json"), json);
    var agent = AgentProcess.agent(directory, "life", ip, "-config-file=" + config);
    return agent.awaitLine("Received event: member-join");
  }

  private static List<String> lines(AgentProcess agent) {
    return agent.lines().stream().map(line -> TIME.matcher(line).replaceAll("TIME")).toList();
  }

  private void assertPrinted(AgentProcess agent, String... afterStart) {
    assertThat(lines(agent).subList(0, started.size())).isEqualTo(started);
    assertThat(lines(agent).subList(started.size(), agent.lines().size()))
        .containsSubsequence(afterStart);
  }

  @Test
  void anInterruptLeavesAndReturnsZero() throws IOException, InterruptedException {
    try (var agent = started("{}")) {
      assertThat(agent.signal("INT").exit()).isZero();
      assertPrinted(
          agent,
          "==> Caught signal: interrupt",
          "==> Gracefully shutting down agent...",
          "    TIME [INFO] agent: requesting graceful leave from Serf",
          "    TIME [INFO] serf: EventMemberLeave: life " + ip,
          "    TIME [INFO] agent: requesting serf shutdown",
          "    TIME [INFO] agent: shutdown complete");
    }
  }

  @Test
  void terminateStopsAtOnceAndReturnsOne() throws IOException, InterruptedException {
    try (var agent = started("{}")) {
      assertThat(agent.signal("TERM").exit()).isEqualTo(1);
      assertPrinted(
          agent,
          "==> Caught signal: terminated",
          "    TIME [INFO] agent: requesting serf shutdown",
          "    TIME [WARN] serf: Shutdown without a Leave",
          "    TIME [INFO] agent: shutdown complete");
      assertThat(agent.text()).doesNotContain("Gracefully");
    }
  }

  @Test
  void withSkipLeaveOnInterruptAnInterruptStopsAtOnce() throws IOException, InterruptedException {
    try (var agent = started("{\"skip_leave_on_interrupt\": true}")) {
      assertThat(agent.signal("INT").exit()).isEqualTo(1);
      assertPrinted(
          agent, "==> Caught signal: interrupt", "    TIME [WARN] serf: Shutdown without a Leave");
    }
  }

  @Test
  void anInterruptIsHandledWhileTheAgentWaitsForASeed() throws IOException, InterruptedException {
    String silent = Loopback.address(52);
    try (var seed = new ServerSocket(7946, 1, InetAddress.getByName(silent));
        var agent = AgentProcess.agent(directory, "life", ip, "-join=" + silent)) {
      seed.accept();
      assertThat(agent.signal("INT").exit()).isZero();
      assertThat(agent.text())
          .contains("Caught signal: interrupt")
          .doesNotContain("failed to join");
    }
  }

  @Test
  void hangupAppliesTagsLogLevelHandlersAndSwitchesAndNothingElse()
      throws IOException, InterruptedException {
    Path output = directory.resolve("output");
    try (var agent = started("{\"tags\": {\"role\": \"web\"}}")) {
      Files.writeString(directory.resolve("config.json"), "{\"log_level\": \"loud\"}");
      agent.signal("HUP").awaitLine("==> Invalid log level: LOUD");

      Files.writeString(
          directory.resolve("config.json"),
          """
          {"tags": {"role": "db"}, "log_level": "debug", "leave_on_terminate": true,
           "event_handlers": ["user:x=echo new > %s"], "node_name": "other"}
          """
              .formatted(output));
      agent.signal("HUP").awaitLine("serf: EventMemberUpdate: life");
      try (var members = AgentProcess.kserf(directory, "members", "-rpc-addr=" + ip + ":7373")) {
        assertThat(members.exit()).isZero();
        assertThat(members.text()).contains("life").contains("role=db");
      }
      try (var event =
          AgentProcess.kserf(
              directory, "event", "-coalesce=false", "-rpc-addr=" + ip + ":7373", "x")) {
        assertThat(event.exit()).isZero();
      }
      agent.awaitLine("[DEBUG] agent: Event 'user' script output:");
      assertThat(output).hasContent("new");
      assertThat(agent.signal("TERM").exit()).isZero();
      assertPrinted(
          agent,
          "==> Caught signal: hangup",
          "==> Reloading configuration...",
          "==> Caught signal: terminated",
          "==> Gracefully shutting down agent...",
          "    TIME [INFO] serf: EventMemberLeave: life " + ip);
    }
  }

  @Test
  void anInterruptIsHandledByABackgroundJobOfAScript() throws IOException, InterruptedException {
    String script =
        "%s agent -node=life -bind=%s -rpc-addr=%s:7373 & echo pid $!; wait $!; echo exit $?"
            .formatted(AgentProcess.launcher(), ip, ip);
    try (var shell = AgentProcess.start(directory, List.of("/bin/sh", "-c", script))) {
      shell.awaitLine("Received event: member-join");
      String pid =
          shell.lines().stream()
              .filter(line -> line.startsWith("pid "))
              .map(line -> line.substring("pid ".length()))
              .findFirst()
              .orElseThrow();
      new ProcessBuilder("kill", "-INT", pid).start().waitFor();
      assertThat(shell.exit()).isZero();
      assertThat(shell.lines()).contains("exit 0");
    }
  }

  /** A native executable must set these handlers itself. */
  @Test
  void neitherABrokenPipeNorARequestForItsThreadsEndsTheAgent()
      throws IOException, InterruptedException {
    try (var agent = started("{}")) {
      assertThat(agent.signal("PIPE").signal("QUIT").signal("INT").exit()).isZero();
    }
  }

  @Test
  void aClientsLeaveIsAnsweredAndEndsTheAgentWithZero() throws IOException, InterruptedException {
    try (var agent = started("{}");
        var leave = AgentProcess.kserf(directory, "leave", "-rpc-addr=" + ip + ":7373")) {
      assertThat(leave.exit()).isZero();
      assertThat(leave.text()).isEqualTo("Graceful leave complete");
      assertThat(agent.exit()).isZero();
    }
  }
}
