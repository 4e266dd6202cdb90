package io.kserf.reloader;

import io.kserf.privileged.MutualTlsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * {@code kserf reloader IP PORT TLS_DIRECTORY PODS_DIRECTORY}. The operator starts this command; it
 * is not meant for users.
 */
public final class ReloaderMain {
  public static final String COMMAND = "reloader";

  private ReloaderMain() {}

  public static void main(String... args) {
    if (args.length != 5) {
      System.err.println("Usage: kserf " + COMMAND + " IP PORT TLS_DIRECTORY PODS_DIRECTORY");
      System.exit(1);
    }
    try (var commands = new ReloadCommands(Path.of(args[4]), Path.of("/proc"), ReloaderMain::log);
        var server =
            new MutualTlsServer(
                new InetSocketAddress(InetAddress.ofLiteral(args[1]), Integer.parseInt(args[2])),
                Path.of(args[3]),
                commands,
                ReloaderMain::log)) {
      log("the reloader is waiting for the operator on port " + server.port());
      Thread.currentThread().join();
    } catch (IOException | InterruptedException | RuntimeException e) {
      log("the reloader exits after an error: " + e);
      System.exit(1);
    }
  }

  private static void log(String line) {
    System.out.println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + line);
  }
}
