package io.kserf.app;

import io.kserf.cli.CommandsWithoutAProcess;
import io.kserf.daemon.AgentMain;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/**
 * Runs {@code kserf} in the JVM of the test: its commands, and agents that end by themselves.
 * Starting a JVM for each would take most of the time of tests that run hundreds.
 */
public final class KserfWithoutAProcess {
  private KserfWithoutAProcess() {}

  /**
   * An agent takes over the signals of this JVM, and has its environment.
   *
   * @param words arguments after the program's name
   * @param environment only used by commands
   * @return the exit code
   */
  public static int run(
      List<String> words, Map<String, String> environment, PrintStream out, PrintStream err) {
    return Kserf.runsAgent(words)
        ? AgentMain.run(words.subList(1, words.size()), out, err)
        : CommandsWithoutAProcess.run(words, environment, out, err);
  }
}
