package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.daemon.Loopback;
import io.kserf.rpc.tls.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts the agent and its commands many times, because a native executable can crash depending on
 * which thread initializes a class. Run it with {@code kserf-bench starts}.
 */
class RepeatedStartBenchmark {
  private static final int STARTS = Integer.getInteger("start.runs", 200);
  private static final String IP = Loopback.address(125);

  @TempDir Path directory;

  @Test
  void noStartCrashes() throws IOException, InterruptedException {
    var authority = new TestAuthority("agents");
    var files = authority.issue(IP).serverIn(directory);
    String[] flags = {
      "-rpc-tls-cert=" + files.certificate(),
      "-rpc-tls-key=" + files.key(),
      "-http-addr=" + IP + ":9746"
    };
    var trust = "-rpc-tls-ca=" + authority.certificateIn(directory);
    var rpc = "-rpc-addr=" + IP + ":7373";
    for (int i = 0; i < STARTS; i++) {
      try (var agent = AgentProcess.agent(directory, "a", IP, flags)) {
        agent.awaitRunning();
        for (var command : List.of("members", "info")) {
          try (var process = AgentProcess.kserf(directory, command, rpc, trust)) {
            assertThat(process.exit()).as("start %d: %s", i, process.errors()).isZero();
          }
        }
        try (var monitor = AgentProcess.kserf(directory, "monitor", rpc, trust);
            var ui = AgentProcess.kserf(directory, "ui", rpc, trust, "-listen=" + IP + ":8080")) {
          monitor.awaitLine("Serf agent starting");
          ui.awaitLine("http://");
        }
        assertThat(agent.isAlive()).as("start %d: %s", i, agent.text()).isTrue();
        assertThat(agent.errors()).as("start %d", i).isEmpty();
      }
    }
    System.out.printf("agent, members, info, monitor and ui: no crash in %d starts%n", STARTS);
  }
}
