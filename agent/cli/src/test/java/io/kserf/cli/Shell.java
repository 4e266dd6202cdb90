package io.kserf.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.ProcessResult;
import io.kserf.daemon.ProgramFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A real shell, with the completion script that {@code kserf} generates for it. */
record Shell(String program, Path folder) {
  /** Stands in for kserf: records its arguments, and prints the prepared response. */
  private static final String STAND_IN =
      "#!/bin/sh\nprintf '[%s]' \"$@\" > request\ncat response\n";

  /**
   * @param folder an empty working directory
   */
  static Shell of(String name, Path folder) throws IOException {
    String program =
        switch (name) {
          case "zsh" -> FetchedBinary.ZSH.orSkip().toString();
          case "fish" -> FetchedBinary.FISH.orSkip().toString();
          default -> name;
        };
    var kserf = new CliRunner(Map.of());
    assertThat(kserf.run(List.of("completion", name))).isZero();
    Files.writeString(folder.resolve("completion"), kserf.out());
    Path standIn = folder.resolve("kserf");
    if (!Files.exists(standIn)) {
      ProgramFile.write(standIn, STAND_IN);
    }
    return new Shell(program, folder);
  }

  /** Runs the script, and returns all lines that it prints. */
  List<String> run(String script) {
    // Includes standard error, as no output is expected there.
    var builder = new ProcessBuilder(program, "-c", script).directory(folder.toFile());
    builder.environment().merge("PATH", folder.toString(), (path, own) -> own + ":" + path);
    String out = ProcessResult.run(builder).text();
    assertThat(folder.resolve("pwned")).doesNotExist();
    return out.lines().toList();
  }
}
