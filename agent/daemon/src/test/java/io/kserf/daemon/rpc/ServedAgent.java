package io.kserf.daemon.rpc;

import io.kserf.binaries.Patience;
import io.kserf.daemon.Loopback;
import io.kserf.daemon.agent.Agent;
import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.log.LogLine;
import io.kserf.daemon.log.LogWriter;
import io.kserf.daemon.rpc.RpcServer.RpcTimeouts;
import io.kserf.rpc.RpcOptions;
import io.kserf.swim.Log.Level;
import io.kserf.swim.Telemetry;
import java.io.IOException;
import java.net.Socket;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** An agent in this process, with its RPC port. */
public record ServedAgent(
    Agent agent, RpcServer server, List<String> logged, CompletableFuture<Void> left)
    implements AutoCloseable {
  public static final String IP = Loopback.address(31);

  /** Longer than a test waits for anything, so that no timeout of the server ends a connection. */
  static final RpcTimeouts NO_TIMEOUTS =
      new RpcTimeouts(Duration.ofHours(1), Duration.ofHours(1), Duration.ofSeconds(5));

  /** Starts the agent on free ports, unless the flags specify ports. */
  public static ServedAgent start(String name, String... flags) {
    return start(NO_TIMEOUTS, name, flags);
  }

  static ServedAgent start(RpcTimeouts timeouts, String name, String... flags) {
    return start(timeouts, Telemetry.none(), name, flags);
  }

  static ServedAgent start(
      RpcTimeouts timeouts, Telemetry serverTelemetry, String name, String... flags) {
    var words =
        new ArrayList<>(List.of("-node=" + name, "-bind=" + IP + ":0", "-rpc-addr=" + IP + ":0"));
    words.addAll(List.of(flags));
    var config = AgentConfig.read(words, Map.of());
    var log = new LogWriter(Clock.systemUTC());
    var logged = new CopyOnWriteArrayList<String>();
    log.follow(Level.DEBUG, (LogLine line) -> logged.add(line.text()));
    var agent = Agent.start(config, log, Telemetry.none());
    var left = new CompletableFuture<Void>();
    var server =
        RpcServer.start(
            config.rpc(), agent, log, serverTelemetry, () -> left.complete(null), timeouts);
    return new ServedAgent(agent, server, logged, left);
  }

  Socket connect() throws IOException {
    var socket = new Socket(server.address().getAddress(), server.address().getPort());
    socket.setSoTimeout((int) Patience.DEADLINE.toMillis());
    return socket;
  }

  public String rpcAddress() {
    return server.address().getAddress().getHostAddress() + ":" + server.address().getPort();
  }

  /** Returns options for a client of this agent, with timeouts that only guard against hanging. */
  public RpcOptions options() {
    return RpcOptions.of(rpcAddress()).withTimeouts(Patience.DEADLINE, Patience.DEADLINE);
  }

  @Override
  public void close() {
    server.close();
    agent.close();
  }
}
