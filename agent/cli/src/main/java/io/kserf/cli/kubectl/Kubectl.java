package io.kserf.cli.kubectl;

import io.kserf.cli.command.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Runs {@code kubectl} with the user's credentials and permissions.
 *
 * @param program the name or path of the executable
 * @param flags kubectl's own flags, which select the cluster and the user
 */
public record Kubectl(String program, List<String> flags) {
  private static final String BACKGROUND_SCRIPT =
      "trap '' INT; \"$@\" & exec >&-; read -r _; kill $! 2>/dev/null";

  public Kubectl {
    flags = List.copyOf(flags);
  }

  /** Uses the executable in the KUBECTL environment variable, or else {@code kubectl}. */
  public static Kubectl of(Map<String, String> environment, List<String> flags) {
    return new Kubectl(environment.getOrDefault("KUBECTL", "kubectl"), flags);
  }

  /**
   * Runs a command, and returns its output.
   *
   * @throws CommandException with kubectl's error message if it fails
   */
  public String run(String... words) {
    try {
      Process process = new ProcessBuilder(command(words)).start();
      process.getOutputStream().close();
      var errors =
          CompletableFuture.supplyAsync(
              () -> text(process.getErrorStream()), Thread::startVirtualThread);
      String answer = text(process.getInputStream());
      if (process.waitFor() == 0) {
        return answer;
      }
      throw new CommandException(errors.join().strip());
    } catch (IOException e) {
      throw missing();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted while waiting for kubectl");
    }
  }

  /**
   * Prepares a long-running command. The command stops when its standard input is closed, so it
   * never outlives this process, even after a crash.
   */
  ProcessBuilder background(String... words) {
    List<String> command = new ArrayList<>(List.of("sh", "-c", BACKGROUND_SCRIPT, "sh"));
    command.addAll(command(words));
    return new ProcessBuilder(command);
  }

  /** Stops a command that was started with {@link #background}. */
  static void stop(Process process) {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      // The process has already exited.
    }
  }

  private List<String> command(String... words) {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(flags);
    command.addAll(List.of(words));
    return command;
  }

  CommandException missing() {
    return new CommandException(
        "cannot run " + program, "add its directory to PATH, or set KUBECTL to its path");
  }

  private static String text(InputStream stream) {
    try {
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
