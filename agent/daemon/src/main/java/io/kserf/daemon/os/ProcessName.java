package io.kserf.daemon.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Renames the process, so that pgrep, killall and start-stop-daemon can find it by name. */
public final class ProcessName {
  private ProcessName() {}

  /** Replaces the name {@code java} with the name under which the launcher script was called. */
  public static void set() {
    String name = System.getProperty("kserf.process.name");
    try {
      if (name != null) {
        Files.writeString(Path.of("/proc/self/comm"), name);
      }
    } catch (IOException _) {
      // Only Linux has this file.
    }
  }
}
