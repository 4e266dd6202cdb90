package io.kserf.cli;

import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.terminal.Terminal;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/** Runs Kserf's command line in the test's JVM. */
public final class CommandsWithoutAProcess {
  /** Represents output that is redirected to a file. */
  private static final Terminal NONE =
      new Terminal() {
        @Override
        public boolean isInteractive() {
          return false;
        }

        @Override
        public Size size() {
          throw new IllegalStateException("there is no terminal");
        }
      };

  private CommandsWithoutAProcess() {}

  /**
   * @param words arguments after the program's name
   * @return the exit code
   */
  public static int run(
      List<String> words, Map<String, String> environment, PrintStream out, PrintStream err) {
    var console =
        new CommandConsole(
            InputStream.nullInputStream(), out, err, environment, interrupt -> {}, NONE);
    return new Cli(console).run(words);
  }
}
