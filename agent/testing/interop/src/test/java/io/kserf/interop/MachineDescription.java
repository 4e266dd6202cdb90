package io.kserf.interop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Describes the machine on which a benchmark runs, without which the results mean little. */
final class MachineDescription {
  private MachineDescription() {}

  /** Returns the CPUs, the operating system, the Java version and the load average. */
  static String describe() {
    try {
      String processor =
          Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
              .filter(line -> line.startsWith("model name"))
              .map(line -> line.substring(line.indexOf(':') + 2))
              .findFirst()
              .orElse(System.getProperty("os.arch"));
      return "%d cores of %s, %s %s, Java %s, load average %s"
          .formatted(
              Runtime.getRuntime().availableProcessors(),
              processor,
              System.getProperty("os.name"),
              System.getProperty("os.version"),
              System.getProperty("java.version"),
              Files.readString(Path.of("/proc/loadavg")).strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
