package io.kserf.images;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** Runs a program that has to succeed. */
final class ShellCommand {
  private ShellCommand() {}

  /** Returns the program's stdout and stderr. */
  static String run(Object... words) throws IOException, InterruptedException {
    var command = Stream.of(words).map(Object::toString).toList();
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s: %s", command, output).isZero();
    return output;
  }
}
