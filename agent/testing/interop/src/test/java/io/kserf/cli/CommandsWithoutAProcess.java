package io.kserf.cli;

import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.terminal.Terminal;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/** Kserf's command line in the JVM of the test. */
public final class CommandsWithoutAProcess {
  /** Stands for output that goes into a file. */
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
