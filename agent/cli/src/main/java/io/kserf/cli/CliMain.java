package io.kserf.cli;

import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.terminal.ProcessInterrupts;
import java.util.List;

/**
 * The entry point for every command except {@code kserf agent}. Quarkus is not on the class path of
 * these commands, so that they start quickly.
 */
public final class CliMain {
  private CliMain() {}

  public static void main(String[] args) {
    int code = new Cli(CommandConsole.ofProcess(new ProcessInterrupts())).run(List.of(args));
    // Runtime.exit would load the logging system first, and there is nothing to shut down.
    Runtime.getRuntime().halt(code);
  }
}
