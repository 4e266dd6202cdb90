package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.daemon.Loopback;
import io.kserf.rpc.tls.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts the agent and each command many times, because a native executable can crash depending on
 * which thread initializes a class. Run it with {@code kserf-bench starts}.
 */
class RepeatedStartBenchmark {
  private static final int STARTS = Integer.getInteger("start.runs", 200);
  private static final String IP = Loopback.address(125);

  /** The commands that need no agent. {@code kubectl} only prints its help without a cluster. */
  private static final List<String> LOCAL_COMMANDS =
      List.of("completion bash", "keygen", "kubectl -h", "version");

  /** The commands that call the agent and exit. The last one stops the agent. */
  private static final List<String> CALLS =
      List.of(
          "members",
          "info",
          "doctor",
          "event deploy",
          "force-leave b",
          "join " + IP,
          "keys -list",
          "query -timeout=50ms load",
          "reachability",
          "rtt a",
          "tags -set=role=web",
          "leave");

  @TempDir Path directory;

  @Test
  void noStartCrashes() throws IOException, InterruptedException {
    var authority = new TestAuthority("agents");
    var files = authority.issue(IP).serverIn(directory);
    String[] flags = {
      "-rpc-tls-cert=" + files.certificate(),
      "-rpc-tls-key=" + files.key(),
      "-http-addr=" + IP + ":9746",
      "-encrypt=" + Base64.getEncoder().encodeToString(new byte[32])
    };
    var trusted = authority.certificateIn(directory).toString();
    var environment = Map.of("SERF_RPC_ADDR", IP + ":7373", "SERF_RPC_TLS_CA", trusted);
    for (int i = 0; i < STARTS; i++) {
      try (var agent = AgentProcess.agent(directory, "a", IP, flags)) {
        agent.awaitRunning();
        try (var monitor = AgentProcess.kserf(directory, environment, List.of("monitor"));
            var ui =
                AgentProcess.kserf(
                    directory, environment, List.of("ui", "-listen=" + IP + ":8080"))) {
          monitor.awaitLine("Serf agent starting");
          ui.awaitLine("http://");
        }
        for (var command : CALLS) {
          run(command, environment);
        }
        assertThat(agent.exit()).as("start %d: %s", i, agent.text()).isZero();
        assertThat(agent.errors()).as("start %d", i).isEmpty();
      }
      for (var command : LOCAL_COMMANDS) {
        run(command, Map.of());
      }
    }
    System.out.printf("No command crashed in %d starts%n", STARTS);
  }

  private void run(String command, Map<String, String> environment)
      throws IOException, InterruptedException {
    try (var process = AgentProcess.kserf(directory, environment, List.of(command.split(" ")))) {
      process.closeInput();
      assertThat(process.exit()).as("%s: %s%s", command, process.text(), process.errors()).isZero();
    }
  }
}
