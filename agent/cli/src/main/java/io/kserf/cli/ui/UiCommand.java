package io.kserf.cli.ui;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.kubectl.AgentAccess;
import io.kserf.cli.kubectl.Kubectl;
import io.kserf.cli.kubectl.TargetPod;
import io.kserf.cli.members.SpectateFlags;
import io.kserf.daemon.config.ConfigException;
import io.kserf.daemon.config.Endpoint;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcOptions;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** {@code kserf ui}: serves the web page of a cluster until the user interrupts it. */
public final class UiCommand implements Command {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  private final ClusterFeed feed = new ClusterFeed();
  private final AtomicInteger attempts = new AtomicInteger();
  private final SpectateFlags spectate = new SpectateFlags();
  private String listen = "127.0.0.1:0";
  private String serfCluster = "";

  @Override
  public Help help() {
    return new Help(
        "ui [options]",
        """
        Serves a read-only web page that shows the members of the cluster by zone, open incidents,
        and live events. Opens the page in a browser if there is a display. Runs until it is
        interrupted. With -spectate, the page shows any Serf, Consul or Nomad cluster without an agent.
        """,
        """
        -listen=127.0.0.1:0       Address to listen on; port 0 picks a free port. Every user of this
                                  machine can open the page. On a non-loopback address, the page
                                  requires the -rpc-auth key as its password, with any user name.
        -serfcluster=NAMESPACE/NAME
                                  Also shows what the operator reports about this SerfCluster, such as
                                  healing. Requires kubectl. 'kubectl kserf ui' does the same, and
                                  connects to the agents through the API server.
        """
            + SpectateFlags.HELP
            + AgentFlags.HELP,
        List.of(
            "kserf ui",
            "kserf ui -spectate=consul.example.com:8301",
            "kserf ui -listen=127.0.0.1:8080 -rpc-addr=10.0.0.1:7373"),
        "0 if it was interrupted, 1 if the agent could not be reached");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return spectate
        .addTo(agent.flags())
        .value("listen", value -> listen = value)
        .value("serfcluster", value -> serfCluster = value);
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    if (spectate.areGiven()) {
      if (!serfCluster.isEmpty()) {
        throw new CommandException("-spectate cannot be used with -serfcluster");
      }
      return serve(() -> SpectatorSource.start(spectate), Instant.EPOCH, agent, console);
    }
    RpcOptions options = agent.options(CALL_TIMEOUT);
    if (serfCluster.isEmpty()) {
      return serve(() -> RemoteAgent.connect(options), Instant.EPOCH, agent, console);
    }
    String[] path = serfCluster.split("/", -1);
    if (path.length != 2) {
      throw new CommandException("-serfcluster '" + serfCluster + "' is not NAMESPACE/NAME");
    }
    var kubectl = Kubectl.of(console.environment(), List.of());
    try (var _ = OperatorFollower.start(kubectl, path[0], path[1], feed)) {
      // Kubernetes Events cover the past, so the agent's earlier events are skipped.
      return serve(() -> connectToNextMember(options), Instant.now(), agent, console);
    }
  }

  /**
   * All agents of a SerfCluster share a port and credentials, so each attempt tries another one.
   */
  private RemoteAgent connectToNextMember(RpcOptions first) {
    String port = first.address().replaceFirst(".*:", ":");
    List<String> addresses = new ArrayList<>(List.of(first.address()));
    feed.state().members().values().stream()
        .filter(member -> "alive".equals(member.get("status")))
        .map(member -> String.valueOf(member.get("addr")).replaceFirst(":\\d+$", port))
        .forEach(addresses::add);
    return RemoteAgent.connect(first.withAddress(next(addresses)));
  }

  private <T> T next(List<T> choices) {
    return choices.get(attempts.getAndIncrement() % choices.size());
  }

  /**
   * Runs {@code kubectl kserf ui}, which connects to the agents through the API server.
   *
   * @param cluster the SerfCluster's name, or empty if the namespace has only one
   * @param node the node whose agent is followed, or empty for any node
   */
  public int runOnKubernetes(
      Kubectl kubectl, String cluster, String node, AgentFlags agent, CommandConsole console) {
    if (spectate.areGiven()) {
      throw new CommandException("-spectate does not use Kubernetes", "run kserf ui instead");
    }
    TargetPod first = TargetPod.choose(cluster, node, kubectl);
    // Each attempt tries another pod, because a pod on a dead node may still be marked ready.
    Supplier<ClusterSource> connector =
        () -> connect(next(TargetPod.list(first.cluster(), node, kubectl)), kubectl, console);
    try (var _ = OperatorFollower.start(kubectl, first.namespace(), first.cluster(), feed)) {
      return serve(connector, Instant.now(), agent, console);
    }
  }

  private static RemoteAgent connect(TargetPod pod, Kubectl kubectl, CommandConsole console) {
    AgentAccess access = AgentAccess.to(pod, kubectl);
    try {
      var flags = new AgentFlags(access.console(console).environment());
      return new RemoteAgent(flags.options(CALL_TIMEOUT), pod.node(), access::close);
    } catch (RuntimeException e) {
      access.close();
      throw e;
    }
  }

  private int serve(
      Supplier<ClusterSource> connector,
      Instant eventsSince,
      AgentFlags agent,
      CommandConsole console) {
    var interrupted = new CompletableFuture<Integer>();
    try (var follower = AgentFollower.start(connector, feed, eventsSince);
        var server = startServer(follower, agent.options(CALL_TIMEOUT).authKey())) {
      console.interrupts().onInterrupt(() -> interrupted.complete(0));
      String url = url(server.address());
      console.out().println("Serving the cluster at " + url + " until you press Ctrl-C.");
      openBrowser(url, console.environment());
      return interrupted.join();
    } catch (RpcException e) {
      throw CommandException.of("Error connecting to Serf agent", e);
    } catch (ConfigException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new CommandException(
          "Cannot listen on " + listen + ": " + e.getMessage(),
          "choose another address or port with -listen");
    }
  }

  /** A page that other machines can reach requires the agent's token as its password. */
  private UiServer startServer(AgentFollower follower, String token) throws IOException {
    InetSocketAddress address = Endpoint.parse("-listen", listen).resolve();
    if (address.getAddress().isLoopbackAddress()) {
      return UiServer.start(address, feed, follower::compareViews);
    }
    if (token.isEmpty()) {
      throw new CommandException(
          "A page on " + listen + " needs a password, the agent's token",
          "set rpc_auth for the agent, and pass that token with -rpc-auth");
    }
    return new UiServer(address, feed, follower::compareViews, Optional.of(token));
  }

  /** Returns the page's URL, with localhost if the server listens on all addresses. */
  private static String url(InetSocketAddress address) {
    InetAddress ip = address.getAddress();
    String host = ip.isAnyLocalAddress() ? "localhost" : ip.getHostAddress();
    return "http://%s:%d/"
        .formatted(host.contains(":") ? "[" + host + "]" : host, address.getPort());
  }

  private static void openBrowser(String url, Map<String, String> environment) {
    boolean mac = System.getProperty("os.name").toLowerCase(Locale.ROOT).startsWith("mac");
    String display =
        environment.getOrDefault("DISPLAY", "") + environment.getOrDefault("WAYLAND_DISPLAY", "");
    if (!mac && display.isEmpty()) {
      return;
    }
    try {
      new ProcessBuilder(mac ? "open" : "xdg-open", url)
          .redirectOutput(Redirect.DISCARD)
          .redirectError(Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      // The program is not installed, but the URL has already been printed.
    }
  }
}
