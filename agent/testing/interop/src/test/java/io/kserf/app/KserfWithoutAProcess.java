package io.kserf.app;

import io.kserf.cli.CommandsWithoutAProcess;
import io.kserf.daemon.AgentMain;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/**
 * Runs {@code kserf} commands, and agents that exit by themselves, in the test's JVM. Some tests
 * run hundreds of them, and starting a JVM for each would take most of their time.
 */
public final class KserfWithoutAProcess {
  private KserfWithoutAProcess() {}

  /**
   * Runs the program. An agent takes over this JVM's signal handlers and uses its environment.
   *
   * @param words the arguments after the program's name
   * @param environment used only by commands
   * @return the exit code
   */
  public static int run(
      List<String> words, Map<String, String> environment, PrintStream out, PrintStream err) {
    return Kserf.runsAgent(words)
        ? AgentMain.run(words.subList(1, words.size()), out, err)
        : CommandsWithoutAProcess.run(words, environment, out, err);
  }
}
