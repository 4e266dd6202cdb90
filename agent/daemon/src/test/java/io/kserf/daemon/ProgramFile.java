package io.kserf.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Scripts that tests run as programs. */
public final class ProgramFile {
  private ProgramFile() {}

  /**
   * Writes a script that can be run immediately. A separate process writes it: otherwise a process
   * forked by another test could briefly hold the file open, and the kernel refuses to execute a
   * file that is open for writing.
   */
  public static Path write(Path file, String text) throws IOException {
    Process writer =
        new ProcessBuilder(
                "sh", "-c", "cat > \"$1\" && chmod 700 \"$1\"", "sh", String.valueOf(file))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (var in = writer.getOutputStream()) {
      in.write(text.getBytes(StandardCharsets.UTF_8));
    }
    assertThat(writer.onExit().join().exitValue()).isZero();
    return file;
  }
}
