package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** To init scripts and event handlers, an agent on a JVM looks like a native program. */
@EnabledOnOs(OS.LINUX)
@DisabledIfSystemProperty(named = "kserf.binary", matches = ".+")
@Tag("full")
class ProcessAttributesIT {
  private static final String START =
      """
      ulimit -S -n 500
      nice -n 3 nice > expected
      name=mine exec nice -n 3 "$0" agent -bind=127.0.0.1:0 -rpc-addr=127.0.0.1:0 \\
        -event-handler='echo $(ulimit -S -n) $name $(nice) > inherited'
      """;

  @Test
  void theProcessHasItsOwnNameAndHandlersInheritItsOriginalSettings(@TempDir Path directory)
      throws Exception {
    try (var agent =
        AgentProcess.start(directory, List.of("sh", "-c", START, AgentProcess.launcher()))) {
      agent.awaitRunning().signal("ALRM");

      Path process = Path.of("/proc/" + agent.pid());
      assertThat(Files.readString(process.resolve("comm"))).isEqualTo("kserf\n");
      assertThat(Files.readString(process.resolve("cmdline"))).startsWith(AgentProcess.launcher());
      String expected = "500 mine " + Files.readString(directory.resolve("expected"));
      await().untilAsserted(() -> assertThat(directory.resolve("inherited")).hasContent(expected));
      assertThat(agent.signal("TERM").exit()).isEqualTo(1);
    }
  }
}
