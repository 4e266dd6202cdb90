package io.kserf.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Runs {@code kserf} within the test and keeps what it printed. */
public final class CliRunner {
  private static final Terminal NO_TERMINAL = new FixedTerminal(Optional.empty());

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Map<String, String> environment;
  private final Terminal terminal;
  private final CompletableFuture<Runnable> interrupt = new CompletableFuture<>();

  public CliRunner(Map<String, String> environment) {
    this(environment, NO_TERMINAL);
  }

  public CliRunner(Map<String, String> environment, Terminal terminal) {
    this.environment = environment;
    this.terminal = terminal;
  }

  /** Returns a command's standard output without the trailing newline, whatever its exit code. */
  public static String outputOf(List<String> words) {
    var command = new CliRunner(Map.of());
    command.run(words);
    return command.out().stripTrailing();
  }

  /** Returns the exit code. */
  public int run(List<String> words) {
    return run(words, "");
  }

  /** Runs a command with this text on standard input, and returns the exit code. */
  public int run(List<String> words, String in) {
    return new Cli(
            new CommandConsole(
                new ByteArrayInputStream(in.getBytes(UTF_8)),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                environment,
                interrupt::complete,
                terminal))
        .run(words);
  }

  /** Whether the command has registered a handler for the interrupt. */
  public boolean isInterruptible() {
    return interrupt.isDone();
  }

  public void interrupt() {
    interrupt.join().run();
  }

  public String out() {
    return out.toString(UTF_8);
  }

  public String err() {
    return err.toString(UTF_8);
  }
}
