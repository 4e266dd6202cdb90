package io.kserf.app;

import io.kserf.cli.CliMain;
import io.kserf.connections.ResetConnectionsMain;
import io.kserf.daemon.AgentMain;
import io.quarkus.runtime.ImageMode;
import io.quarkus.runtime.annotations.QuarkusMain;
import java.util.List;
import java.util.Set;

/**
 * The application's main class, which runs the agent or a command. The launcher script bypasses it
 * for commands, which start faster from a short class path.
 */
@QuarkusMain
public final class Kserf {
  private static final Set<String> HELP_AND_VERSION_FLAGS =
      Set.of("-v", "--version", "-h", "-help", "--help");

  private Kserf() {}

  public static void main(String... args) {
    if (ImageMode.current().isNativeImage()) {
      NativeRuntime.initialize();
    }
    if (runsAgent(List.of(args))) {
      AgentMain.main(args);
    } else if (args.length > 0 && args[0].equals(ResetConnectionsMain.COMMAND)) {
      ResetConnectionsMain.main(args);
    } else {
      CliMain.main(args);
    }
  }

  static boolean runsAgent(List<String> words) {
    return !words.isEmpty()
        && (words.getFirst().equals("agent") || words.getFirst().equals(AgentMain.AOT_TRAINING))
        && words.stream().noneMatch(HELP_AND_VERSION_FLAGS::contains);
  }
}
