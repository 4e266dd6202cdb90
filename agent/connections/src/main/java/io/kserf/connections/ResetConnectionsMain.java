package io.kserf.connections;

import io.kserf.connections.netfilter.Netfilter;
import io.kserf.connections.sync.SyncServer;
import io.kserf.rpc.ReconnectOptions;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.RpcReconnector;
import io.kserf.rpc.protocol.ResetSync;
import io.kserf.rpc.tls.ClientTls;
import io.kserf.swim.Address;
import io.kserf.swim.SocketError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Random;

/**
 * {@code kserf reset-connections NODE IP PORT AGENT_PORT DIRECTORY}. The operator starts this
 * command; it is not meant for users.
 *
 * <p>The directory contains the files of the SerfCluster's reader Secret in {@code reader/}, and
 * the certificates of the {@link SyncServer} in {@code tls/}. If the kernel refuses a request
 * later, the process exits, which removes its rules, and the kubelet starts it again.
 */
public final class ResetConnectionsMain {
  public static final String COMMAND = "reset-connections";

  /** Longer than the silence before a reset, so that late answers still count. */
  private static final int PROBE_TIMEOUT_MILLIS = 5_000;

  private ResetConnectionsMain() {}

  public static void main(String... args) {
    if (args.length != 6) {
      System.err.println("Usage: kserf " + COMMAND + " NODE IP PORT AGENT_PORT DIRECTORY");
    } else {
      try {
        var listen =
            Address.of(InetAddress.ofLiteral(args[2]).getAddress(), Integer.parseInt(args[3]));
        run(
            args[1],
            listen,
            listen.withPort(Integer.parseInt(args[4])).toString(),
            Path.of(args[5]));
      } catch (IOException | InterruptedException | RuntimeException e) {
        log("exiting after an error: " + e);
      }
    }
    Runtime.getRuntime().halt(1);
  }

  private static void run(String node, Address listen, String agent, Path directory)
      throws IOException, InterruptedException {
    var tls = directory.resolve("tls");
    Netfilter netfilter;
    try {
      netfilter = Rehearsal.open("kserf_" + listen.port());
    } catch (Rehearsal.UnsupportedNodeException e) {
      // The process keeps running, so that the operator can show the reason in the policy's status.
      log("connections cannot be reset on this node: " + e.getMessage());
      var report = new ResetSync.Report(String.valueOf(e.getMessage()), Map.of());
      try (var _ =
          new SyncServer(socketAddress(listen), tls, _ -> report, ResetConnectionsMain::log)) {
        Thread.currentThread().join();
        return;
      }
    }
    var controller =
        new ResetController(
            netfilter,
            ResetConnectionsMain::probe,
            () -> Instant.EPOCH.plusNanos(System.nanoTime()),
            new Random(),
            ResetConnectionsMain::log);
    var options =
        ReconnectOptions.of(readerOptions(agent, directory.resolve("reader")))
            .withPauses(Duration.ofMillis(200), Duration.ofSeconds(2));
    var members = new AgentMembers(node, controller);
    try (netfilter;
        var _ = RpcReconnector.start(options, members);
        var _ = new SyncServer(socketAddress(listen), tls, controller, ResetConnectionsMain::log)) {
      log("the rehearsal has passed; waiting for the operator on " + listen);
      controller.run();
    }
  }

  private static RpcOptions readerOptions(String agent, Path secret) throws IOException {
    return RpcOptions.of(agent)
        .withAuthKey(Files.readString(secret.resolve("token")))
        .withTls(
            ClientTls.trusting(secret.resolve("ca.crt"))
                .withCertificate(secret.resolve("tls.crt"), secret.resolve("tls.key"))
                .withServerName(Files.readString(secret.resolve("server-name"))));
  }

  static void probe(Address address, Runnable onAnswer) {
    Thread.startVirtualThread(
        () -> {
          try (var socket = new Socket()) {
            socket.connect(socketAddress(address), PROBE_TIMEOUT_MILLIS);
          } catch (IOException e) {
            if (SocketError.of(e) != SocketError.REFUSED) {
              return; // A router or this kernel has answered instead of the machine, or nobody has.
            }
          }
          onAnswer.run();
        });
  }

  private static InetSocketAddress socketAddress(Address address) {
    return new InetSocketAddress(InetAddress.ofLiteral(address.ipText()), address.port());
  }

  private static void log(String line) {
    System.out.println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + line);
  }
}
