package io.kserf.app;

import io.kserf.cli.CliMain;
import io.kserf.connections.CanaryMain;
import io.kserf.connections.ResetConnectionsMain;
import io.kserf.daemon.AgentMain;
import io.kserf.reloader.ReloaderMain;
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

  /** Quarkus makes a bean of this class, and would need reflection for a private constructor. */
  Kserf() {}

  public static void main(String... args) {
    if (ImageMode.current().isNativeImage()) {
      NativeRuntime.initialize();
    }
    // Without this property, the first log record looks up the host name, which no log shows. That
    // can block on DNS, and it crashes a native executable if a virtual thread creates the record.
    System.setProperty("jboss.host.name", "localhost");
    // Netty would search the network interfaces for a hardware address, and warn if it finds none.
    System.setProperty("io.netty.machineId", "00:00:00:00:00:00:00:01");
    if (runsAgent(List.of(args))) {
      AgentMain.main(args);
    } else if (args.length > 0 && args[0].equals(ResetConnectionsMain.COMMAND)) {
      ResetConnectionsMain.main(args);
    } else if (args.length > 0 && args[0].equals(ReloaderMain.COMMAND)) {
      ReloaderMain.main(args);
    } else if (List.of(args).equals(List.of(CanaryMain.COMMAND))) {
      CanaryMain.main();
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
