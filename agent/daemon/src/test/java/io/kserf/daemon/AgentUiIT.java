package io.kserf.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The web page of an agent's process, and that other agents pay nothing for it. */
class AgentUiIT {
  private static final String IP = Loopback.address(94);

  @TempDir Path directory;

  @Test
  void theBannerNamesThePage() throws IOException {
    try (var agent = start("-ui-addr=" + IP + ":8080").awaitRunning()) {
      assertThat(agent.text()).contains("  UI addr: '" + IP + ":8080'");
      try (var page = URI.create("http://" + IP + ":8080/").toURL().openStream()) {
        assertThat(new String(page.readAllBytes(), UTF_8)).startsWith("<!doctype html>");
      }
      assertThat(classesOfThePage()).isNotEmpty();
    }
  }

  @Test
  void anAgentWithoutThePageLoadsNoneOfItsClasses() throws IOException {
    try (var _ = start().awaitRunning()) {
      assertThat(classesOfThePage()).isEmpty();
    }
  }

  private AgentProcess start(String... more) throws IOException {
    var flags = Stream.of("agent", "-node=one", "-bind=" + IP, "-rpc-addr=" + IP + ":7373");
    return AgentProcess.kserf(
        directory,
        Map.of("KSERF_JAVA_OPTS", "-Xlog:class+load:file=" + directory.resolve("classes")),
        Stream.concat(flags, Stream.of(more)).toList());
  }

  private List<String> classesOfThePage() throws IOException {
    assumeTrue(
        System.getProperty("kserf.binary") == null, "only a JVM logs the classes that it loads");
    try (var lines = Files.lines(directory.resolve("classes"))) {
      return lines.filter(line -> line.matches(".* (io.kserf.ui|.*httpserver).*")).toList();
    }
  }
}
