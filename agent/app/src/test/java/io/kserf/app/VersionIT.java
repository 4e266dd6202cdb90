package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The version comes from a jar's manifest, so only the packaged program can show it. */
class VersionIT {
  @Test
  void theProgramPrintsTheVersionOfItsBuild(@TempDir Path directory) throws Exception {
    String release = System.getProperty("kserf.version").replace("-SNAPSHOT", "");
    try (var version = AgentProcess.kserf(directory, "version")) {
      assertThat(version.exit()).isZero();
      assertThat(version.lines()).startsWith("Kserf v" + release);
    }
  }
}
