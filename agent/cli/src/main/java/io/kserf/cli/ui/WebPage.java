package io.kserf.cli.ui;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.kubectl.AgentAccess;
import io.kserf.cli.kubectl.Kubectl;
import io.kserf.cli.kubectl.KubectlException;
import io.kserf.cli.kubectl.TargetPod;
import io.kserf.daemon.config.ConfigException;
import io.kserf.daemon.config.Endpoint;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcOptions;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Serves the web page of a cluster until the user interrupts it. Only {@code kserf ui} has the
 * classes for it on its class path.
 *
 * @param listen the address, as the user gave it
 * @param token the password for other machines; empty for none
 */
record WebPage(String listen, String token, CommandConsole console) {
  static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Shows the cluster as this agent sees it.
   *
   * @return the exit code
   */
  int show(RpcOptions agent) {
    return serve(() -> RemoteAgent.connect(agent), new ClusterFeed(), Instant.EPOCH);
  }

  /**
   * The same, with what the operator knows of this SerfCluster. All its agents have the same port
   * and credentials: if this one is lost, the page goes on with others.
   */
  int show(RpcOptions agent, String namespace, String serfCluster) {
    var kubectl = Kubectl.of(console.environment(), List.of());
    var feed = new ClusterFeed();
    var attempts = new AtomicInteger();
    String port = agent.address().replaceFirst(".*:", ":");
    Supplier<FollowedAgent> connect =
        () -> {
          List<String> others =
              feed.state().members().values().stream()
                  .filter(member -> "alive".equals(member.get("status")))
                  .map(member -> String.valueOf(member.get("addr")).replaceFirst(":\\d+$", port))
                  .toList();
          int attempt = attempts.getAndIncrement() % (1 + others.size());
          return RemoteAgent.connect(
              attempt == 0 ? agent : agent.withAddress(others.get(attempt - 1)));
        };
    return serveWithOperator(kubectl, namespace, serfCluster, connect, feed);
  }

  /**
   * The same, and connects to the agents through the API server.
   *
   * @param serfCluster its name; empty if there is only one
   * @param node whose agent to ask; empty for any
   * @throws KubectlException if there is no such agent, or the user lacks a permission
   */
  int show(Kubectl kubectl, String serfCluster, String node) {
    TargetPod first = TargetPod.choose(serfCluster, node, kubectl);
    var feed = new ClusterFeed();
    var attempts = new AtomicInteger();
    Supplier<FollowedAgent> connect =
        () -> {
          List<TargetPod> pods = TargetPod.list(first.cluster(), node, kubectl);
          // Another one each time: that of a dead node may still be called ready.
          return connect(pods.get(attempts.getAndIncrement() % pods.size()), kubectl);
        };
    return serveWithOperator(kubectl, first.namespace(), first.cluster(), connect, feed);
  }

  private FollowedAgent connect(TargetPod pod, Kubectl kubectl) {
    AgentAccess access = AgentAccess.to(pod, kubectl);
    try {
      var flags = new AgentFlags(access.console(console).environment());
      return RemoteAgent.connect(flags.options(CALL_TIMEOUT), pod.node(), access::close);
    } catch (RuntimeException e) {
      access.close();
      throw e;
    }
  }

  private int serveWithOperator(
      Kubectl kubectl,
      String namespace,
      String serfCluster,
      Supplier<FollowedAgent> connect,
      ClusterFeed feed) {
    try (var _ = OperatorFollower.start(kubectl, namespace, serfCluster, feed)) {
      // Kubernetes has Events about what was before.
      return serve(connect, feed, Instant.now());
    }
  }

  private int serve(Supplier<FollowedAgent> connect, ClusterFeed feed, Instant firstEventTime) {
    var interrupted = new CountDownLatch(1);
    try (var follower = AgentFollower.start(connect, feed, firstEventTime);
        var server = startServer(feed, follower)) {
      console.interrupts().onInterrupt(interrupted::countDown);
      String url = url(server.address());
      console.out().println("The cluster is shown at " + url + " until you press Ctrl-C.");
      openBrowser(url);
      interrupted.await();
      return 0;
    } catch (RpcException e) {
      throw notConnected(e);
    } catch (IOException e) {
      throw new CommandException("Cannot listen on " + listen + ": " + e.getMessage())
          .withAdvice("choose another address or port with -listen");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 1;
    }
  }

  private static CommandException notConnected(RpcException e) {
    return CommandException.of("Error connecting to Serf agent", e);
  }

  /** Other machines need the agent's token. */
  private UiServer startServer(ClusterFeed feed, AgentFollower follower) throws IOException {
    InetSocketAddress address = address();
    if (address.getAddress().isLoopbackAddress()) {
      return UiServer.start(address, feed, follower::compareViews);
    }
    if (token.isEmpty()) {
      throw new CommandException("A page on " + listen + " needs a password, the agent's token")
          .withAdvice("set rpc_auth for the agent, and give the token with -rpc-auth");
    }
    return UiServer.start(address, feed, follower::compareViews, List.of(token), Optional.empty());
  }

  private InetSocketAddress address() throws IOException {
    try {
      return Endpoint.parse("-listen", listen).resolve();
    } catch (ConfigException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
  }

  /** Of the loopback address if the server listens on all. */
  private static String url(InetSocketAddress address) {
    InetAddress ip = address.getAddress();
    String host = ip.isAnyLocalAddress() ? "localhost" : ip.getHostAddress();
    return "http://%s:%d/"
        .formatted(host.contains(":") ? "[" + host + "]" : host, address.getPort());
  }

  private void openBrowser(String url) {
    boolean mac = System.getProperty("os.name").toLowerCase(Locale.ROOT).startsWith("mac");
    Map<String, String> environment = console.environment();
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
      // There is no such program, but the user has the address.
    }
  }
}
