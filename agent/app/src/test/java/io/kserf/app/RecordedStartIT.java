package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The built application starts from the AOT caches of {@code agent/bin/kserf-aot}. The JVM silently
 * ignores an incompatible cache, so this test configures it to fail instead.
 */
@DisabledOnOs(OS.WINDOWS)
@DisabledIfSystemProperty(named = "kserf.aot.skip", matches = "true")
@Tag("full")
class RecordedStartIT {
  private static final Path LAUNCHER = Repository.path("agent/bin/kserf");
  private static final Duration DEADLINE = Duration.ofSeconds(60);

  @TempDir Path folder;

  private Process start(Path classes, String... words) throws Exception {
    var command = new ArrayList<>(List.of(LAUNCHER.toString()));
    command.addAll(List.of(words));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.redirectOutput(folder.resolve("output").toFile());
    builder.environment().put("KSERF_JAVA_OPTS", "-XX:AOTMode=on -Xlog:class+load:file=" + classes);
    return builder.start();
  }

  private static List<String> lines(Path file) throws Exception {
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  private static boolean isRecorded(String line, String type) {
    return line.contains(" " + type + " ") && line.endsWith("source: shared objects file");
  }

  private void assertAnAgentLoadsFromItsAotCache(String type, String... words) throws Exception {
    Path classes = folder.resolve("classes");
    Process agent = start(classes, words);
    try {
      await()
          .atMost(DEADLINE)
          .failFast(() -> assertThat(agent.isAlive()).as("%s", output()).isTrue())
          .untilAsserted(() -> assertThat(lines(classes)).anyMatch(line -> isRecorded(line, type)));
    } finally {
      agent.destroyForcibly().waitFor();
    }
  }

  private List<String> output() throws Exception {
    return lines(folder.resolve("output"));
  }

  @Test
  void anAgentStartsFromItsAotCache() throws Exception {
    assertAnAgentLoadsFromItsAotCache(
        "io.kserf.daemon.rpc.RpcServer",
        "agent",
        "-bind=127.0.0.1:0",
        "-rpc-addr=127.0.0.1:0",
        "-node=recorded");
  }

  @Test
  void anAgentWithHealthAndMetricsStartsFromItsOwnAotCache() throws Exception {
    assertAnAgentLoadsFromItsAotCache(
        "io.kserf.daemon.http.ClusterMetrics",
        "agent",
        "-bind=127.0.0.1:0",
        "-rpc-addr=127.0.0.1:0",
        "-http-addr=127.0.0.1:0",
        "-node=recorded");
  }

  @Test
  void aCommandStartsFromItsAotCache() throws Exception {
    Path classes = folder.resolve("classes");
    Process command = start(classes, "version");
    assertThat(command.waitFor(DEADLINE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(command.exitValue()).as("%s", output()).isZero();
    assertThat(output()).hasSize(2).allMatch(line -> !line.contains("aot"));
    assertThat(lines(classes)).anyMatch(line -> isRecorded(line, "io.kserf.cli.Cli"));
  }
}
