package io.kserf.node.address;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The host name of this machine. */
public final class HostName {
  private static final Path HOST_NAME_FILE = Path.of("/proc/sys/kernel/hostname");

  private HostName() {}

  /**
   * Returns the host name, or an empty result if it cannot be read. Unlike the JDK, this does not
   * require the name to resolve to an address. May block for a few milliseconds.
   */
  public static Optional<String> local() {
    try {
      String name =
          Files.exists(HOST_NAME_FILE) ? Files.readString(HOST_NAME_FILE) : outputOf("hostname");
      return Optional.of(name.strip()).filter(text -> !text.isEmpty());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static String outputOf(String program) throws IOException {
    Process process =
        new ProcessBuilder(program).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    try (var output = process.inputReader()) {
      return output.readAllAsString();
    }
  }
}
