package io.kserf.interop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a program to completion, with a deadline. */
final class CommandRun {
  /**
   * @param out the program's stdout
   * @param err the program's stderr
   */
  record Result(int exitCode, String out, String err) {
    /** The program's stdout and stderr. */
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
