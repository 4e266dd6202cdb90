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
 * A command's standard streams, environment and terminal.
 *
 * @param in standard input, unbuffered
 * @param out receives all output, including errors, because scripts written for Serf expect them
 *     there
 * @param err receives invalid flags, help, and advice that Serf does not print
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

  public CommandConsole withEnvironment(Map<String, String> other) {
    return new CommandConsole(in, out, err, other, interrupts, terminal);
  }

  /** Returns a console that writes both output and errors to one stream. */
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

  // Names and payloads are UTF-8, regardless of the locale.
  private static PrintStream utf8(FileOutputStream out) {
    return new PrintStream(out, true, StandardCharsets.UTF_8);
  }
}
