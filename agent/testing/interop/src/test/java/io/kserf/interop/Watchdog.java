package io.kserf.interop;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Kills the tests' child processes when the test JVM exits, however it exits. It is a shell that
 * reads pids, and kills the remaining processes when its input closes.
 */
final class Watchdog {
  private static final String SCRIPT =
      """
      trap '' INT TERM HUP
      left=' '
      while read -r change pid; do
        case $change in
          +) left="$left$pid " ;;
          -) left="${left%% $pid *} ${left#* $pid }" ;;
        esac
      done
      for pid in $left; do kill -KILL "$pid" 2>/dev/null; done
      """;

  private static final Lazy<PrintStream> SHELL = new Lazy<>(Watchdog::start);

  private Watchdog() {}

  private static PrintStream start() {
    try {
      Process shell =
          new ProcessBuilder("sh", "-c", SCRIPT)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      return new PrintStream(shell.getOutputStream(), true, StandardCharsets.US_ASCII);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** From now on the process is killed if this one exits first. */
  static void watch(Process process) {
    send("+ " + process.pid());
    process.onExit().thenRun(() -> send("- " + process.pid()));
  }

  private static void send(String line) {
    PrintStream input = SHELL.get();
    synchronized (input) {
      input.println(line);
    }
  }
}
