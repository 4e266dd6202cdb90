package io.kserf.cli.command;

import io.kserf.cli.terminal.Interrupts;
import io.kserf.cli.terminal.ProcessTerminal;
import io.kserf.cli.terminal.StandardOutput;
import io.kserf.cli.terminal.Terminal;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A command's input and output, apart from the agent.
 *
 * @param in not buffered; only {@code packet} reads it
 * @param out for all output, including errors: scripts for Serf expect them there
 * @param err for invalid arguments, help, and advice that Serf does not print
 */
public record CommandConsole(
    InputStream in,
    PrintStream out,
    PrintStream err,
    Map<String, String> environment,
    Interrupts interrupts,
    Terminal terminal) {
  public static CommandConsole ofProcess(Interrupts interrupts) {
    Map<String, String> environment = System.getenv();
    return new CommandConsole(
        new FileInputStream(FileDescriptor.in),
        utf8(new StandardOutput()),
        utf8(new FileOutputStream(FileDescriptor.err)),
        environment,
        interrupts,
        new ProcessTerminal(environment));
  }

  /** The same with another environment. */
  public CommandConsole withEnvironment(Map<String, String> other) {
    return new CommandConsole(in, out, err, other, interrupts, terminal);
  }

  /** The same with all output in one place. */
  public CommandConsole withOutput(PrintStream place) {
    return new CommandConsole(in, place, place, environment, interrupts, terminal);
  }

  /**
   * Runs a step, and prints the notice to standard error if the step takes more than two seconds.
   */
  public <T> T withNotice(String notice, Supplier<T> step) {
    var later = CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS);
    var pending = CompletableFuture.runAsync(() -> err.println(notice), later);
    try {
      return step.get();
    } finally {
      pending.cancel(false);
    }
  }

  // Names and payloads are UTF-8 whatever the locale says.
  private static PrintStream utf8(FileOutputStream out) {
    return new PrintStream(out, true, StandardCharsets.UTF_8);
  }
}
