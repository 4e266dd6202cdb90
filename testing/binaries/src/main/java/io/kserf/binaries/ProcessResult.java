package io.kserf.binaries;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/**
 * The result of a program that a test has run to completion.
 *
 * @param exit the exit code
 * @param text the standard output, and the standard error unless the caller has redirected it
 */
public record ProcessResult(int exit, String text) {
  /** Runs a program without input. */
  public static ProcessResult run(Object... words) {
    return run(new ProcessBuilder(Stream.of(words).map(Object::toString).toList()));
  }

  /** Runs a program without input. */
  public static ProcessResult run(ProcessBuilder command) {
    return run(command, "");
  }

  /** Runs a program with this standard input. */
  public static ProcessResult run(ProcessBuilder command, String input) {
    command.redirectErrorStream(command.redirectError().equals(ProcessBuilder.Redirect.PIPE));
    try {
      var process = command.start();
      try (var stdin = process.getOutputStream()) {
        stdin.write(input.getBytes(StandardCharsets.UTF_8));
      }
      var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new ProcessResult(process.waitFor(), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while running " + command.command(), e);
    }
  }

  /** Returns the output, or fails the test if the program has failed. */
  public String orFail() {
    if (exit != 0) {
      throw new AssertionError("the program exited with %d: %s".formatted(exit, text));
    }
    return text;
  }
}
