package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.cli.CliRunner;
import io.kserf.daemon.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that run until they are interrupted, with real agents. */
@Tag("full")
class WatchIT {
  private static final String A = Loopback.address(80);
  private static final String B = Loopback.address(81);

  @TempDir Path directory;

  private AgentProcess watch(String... more) throws IOException {
    String[] words = new String[more.length + 3];
    words[0] = "members";
    words[1] = "-watch";
    words[2] = "-rpc-addr=" + A + ":7373";
    System.arraycopy(more, 0, words, 3, more.length);
    return AgentProcess.kserf(directory, words);
  }

  @Test
  void aWatchPrintsALineForEachJoinAndFailureUntilTheInterruptOrTheEndOfTheAgent()
      throws IOException, InterruptedException {
    try (var a = AgentProcess.agent(directory, "a", A, "-profile=fast").awaitRunning();
        var all = watch().awaitLine("  a  " + A + ":7946  alive");
        var onlyB = watch("-name=b", "-status=alive")) {
      try (var b =
          AgentProcess.agent(
              directory, "b", B, "-profile=fast", "-retry-join=" + A, "-retry-interval=1s")) {
        b.awaitRunning();
        all.awaitLine("  b  " + B + ":7946  alive");
        onlyB.awaitLine("  b  " + B + ":7946  alive");
        b.signal("KILL");
        all.awaitLine("  b  " + B + ":7946  failed");
        onlyB.awaitLine("  b  " + B + ":7946  failed");
      }
      assertThat(onlyB.signal("INT").exit()).isZero();
      assertThat(onlyB.lines()).allMatch(line -> line.contains("  b  "));
      // On a busy host the member may have failed for a moment before, too.
      assertThat(onlyB.lines().stream().map(line -> line.replaceAll(".* ", "")).toList())
          .asString()
          .matches("\\[alive, failed(, alive, failed)*(, alive)?]");
      a.signal("TERM");
      assertThat(all.exit()).isEqualTo(1);
      assertThat(all.text()).contains("The agent closed the connection");
    }
  }

  /** The exit codes of {@code serf}: only the interrupt is a success. */
  @Test
  void aSignalEndsTheMonitorWithTheCodeThatScriptsExpect()
      throws IOException, InterruptedException {
    try (var a = AgentProcess.agent(directory, "a", A)) {
      a.awaitRunning();
      for (var ending : Map.of("INT", 0, "TERM", 143, "HUP", 129).entrySet()) {
        // The process that runs the tests may ignore the signal, as under nohup, and its children
        // inherit that.
        var defaultSignal = List.of("env", "--default-signal=" + ending.getKey());
        var command = List.of(AgentProcess.launcher(), "monitor", "-rpc-addr=" + A + ":7373");
        try (var monitor =
            AgentProcess.start(
                directory, Stream.concat(defaultSignal.stream(), command.stream()).toList())) {
          monitor.awaitLine("Accepted client");
          assertThat(monitor.signal(ending.getKey()).exit())
              .as(ending.getKey())
              .isEqualTo(ending.getValue());
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"monitor", "members -watch"})
  void aCommandEndsWhenItsOutputIsClosed(String command) throws IOException, InterruptedException {
    String script =
        "export SERF_RPC_ADDR=%s:7373; %s %s | head -n 1; echo exit ${PIPESTATUS[0]}"
            .formatted(A, AgentProcess.launcher(), command);
    try (var a = AgentProcess.agent(directory, "a", A).awaitRunning();
        var shell = AgentProcess.start(directory, List.of("bash", "-c", script))) {
      shell.awaitLine(" ");
      // The monitor and the watch print each change, until their output is closed.
      var changes = new AtomicInteger();
      await()
          .atMost(Duration.ofMinutes(2))
          .until(
              () -> {
                String tag = "-set=x=" + changes.incrementAndGet();
                CliRunner.outputOf(List.of("tags", tag, "-rpc-addr=" + A + ":7373"));
                return !shell.isAlive();
              });
      assertThat(shell.exit()).isZero();
      assertThat(shell.lines()).last().isEqualTo("exit 141");
    }
  }
}
