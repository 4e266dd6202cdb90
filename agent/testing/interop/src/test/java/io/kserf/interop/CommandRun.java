package io.kserf.interop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A program that runs to its end, within a deadline. */
final class CommandRun {
  /**
   * @param out what it printed to its standard output
   * @param err what it printed to its standard error
   */
  record Result(int exitCode, String out, String err) {
    /** All that it printed. */
    String output() {
      return out + err;
    }
  }

  private CommandRun() {}

  static Result run(Duration deadline, List<String> command) {
    try {
      Path out = Files.createTempFile("kserf-interop", ".out");
      Path err = Files.createTempFile("kserf-interop", ".err");
      try {
        Process process =
            new ProcessBuilder(command)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .start();
        Watchdog.watch(process);
        if (!process.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS)) {
          process.destroyForcibly();
          throw new AssertionError(
              "%s did not end within %s; it printed:%n%s%s"
                  .formatted(command, deadline, Files.readString(out), Files.readString(err)));
        }
        return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
      } finally {
        Files.deleteIfExists(out);
        Files.deleteIfExists(err);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while " + command + " ran", e);
    }
  }
}
