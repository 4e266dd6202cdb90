package io.kserf.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.GoProgram;
import io.kserf.binaries.ProcessResult;
import io.kserf.binaries.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses krew to validate and install the output of deploy/release/krew-manifest. */
class KrewPluginIT {
  private static final Path SCRIPT = Repository.path("deploy/release/krew-manifest");

  @TempDir Path folder;

  @Test
  void krewInstallsThePluginAndItRunsTheExecutable() throws Exception {
    var krew = GoProgram.buildToolOrSkip("deploy/images", "sigs.k8s.io/krew/cmd/krew");
    var validator =
        GoProgram.buildToolOrSkip("deploy/images", "sigs.k8s.io/krew/cmd/validate-krew-manifest");
    // This replaces the agent's native executable, which takes GraalVM ten minutes to build.
    var executable =
        Files.writeString(folder.resolve("executable"), "#!/bin/sh\nprintf '%s|' \"$@\"\n");
    var manifest = folder.resolve("kserf.yaml");

    ProcessResult.run(SCRIPT, "0.1.0", "https://example.com", folder, "linux-arm64=" + executable)
        .orFail();
    ProcessResult.run(validator, "-skip-install", "-manifest", manifest).orFail();
    ProcessResult.run(
            "env",
            "KREW_ROOT=" + folder,
            "KREW_OS=linux",
            "KREW_ARCH=arm64",
            krew,
            "install",
            "--manifest=" + manifest,
            "--archive=" + folder.resolve("kubectl-kserf-linux-arm64.tar.gz"))
        .orFail();

    assertThat(
            ProcessResult.run(folder.resolve("bin/kubectl-kserf"), "event", "two words").orFail())
        .isEqualTo("kubectl|event|two words|");
  }
}
