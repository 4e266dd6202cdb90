package io.kserf.cli.ui;

import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.protocol.RpcComparison;
import io.kserf.rpc.protocol.RpcCoordinate;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * The web page's connection to an agent. Except for the comparison, it uses only RPC commands that
 * HashiCorp's agent supports too.
 */
public final class RemoteAgent implements ClusterSource {
  /** Requests uncoalesced events and changes of reachability, if the agent supports them. */
  private static final String ALL_EVENTS = "raw:*,member-unreachable,member-reachable";

  private static final Duration COMPARISON_TIMEOUT = Duration.ofMinutes(1);

  private final RpcOptions options;
  private final String name;
  private final RpcClient client;
  private final Runnable afterwards;

  /**
   * Connects to the agent.
   *
   * @param name how the page refers to the agent
   * @param afterwards runs when the connection is closed, but not if this constructor fails
   */
  RemoteAgent(RpcOptions options, String name, Runnable afterwards) {
    this.options = options;
    this.name = name;
    this.client = RpcClient.connect(options);
    this.afterwards = afterwards;
  }

  /**
   * @throws RpcException if the agent cannot be reached or refuses the client
   */
  public static RemoteAgent connect(RpcOptions options) {
    return new RemoteAgent(options, options.address(), () -> {});
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<RpcMember> members() {
    return client.members();
  }

  @Override
  public List<Optional<RpcCoordinate>> coordinates(List<String> names) {
    List<CompletableFuture<Optional<RpcCoordinate>>> answers =
        names.stream().map(name -> client.async(c -> c.coordinate(name))).toList();
    try {
      return answers.stream().map(CompletableFuture::join).toList();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RpcException cause ? cause : e;
    }
  }

  @Override
  public List<Map<String, Object>> onEvent(Consumer<RpcEvent> handler) {
    Instant now = Instant.now();
    var log = new AgentLog(handler);
    try {
      client.monitor("INFO", log::onLine);
    } catch (RpcException e) {
      // This client lacks permission to read the log.
    }
    List<Map<String, Object>> past = log.readPast(now);
    client.stream(ALL_EVENTS, handler);
    return past;
  }

  /** Uses a second connection, because an agent handles the requests of one connection in order. */
  @Override
  public RpcComparison compareViews() {
    var patient = options.withTimeouts(options.connectTimeout(), COMPARISON_TIMEOUT);
    try (RpcClient other = RpcClient.connect(patient)) {
      return other.compareViews();
    } catch (RpcException e) {
      throw e.unsupportedCommand()
          ? new IllegalStateException(
              "HashiCorp's agent cannot compare views: use kserf members -compare -spectate=HOST",
              e)
          : e;
    }
  }

  @Override
  public void close() {
    client.close();
    afterwards.run();
  }
}
