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

/** By RPC, with commands that HashiCorp's agents know, too. */
public final class RemoteAgent implements FollowedAgent {
  /** Not coalesced, if the agent supports that. */
  private static final String ALL_EVENTS = "raw:*";

  private static final Duration COMPARISON_TIMEOUT = Duration.ofMinutes(1);

  private final RpcOptions options;
  private final String name;
  private final RpcClient client;
  private final Runnable afterwards;

  private RemoteAgent(RpcOptions options, String name, RpcClient client, Runnable afterwards) {
    this.options = options;
    this.name = name;
    this.client = client;
    this.afterwards = afterwards;
  }

  /**
   * @throws RpcException if the agent cannot be reached or refuses the client
   */
  public static FollowedAgent connect(RpcOptions options) {
    return connect(options, options.address(), () -> {});
  }

  /**
   * @param name as the user would name the agent
   * @param afterwards called when the connection is closed
   * @throws RpcException as {@link #connect(RpcOptions)}, without a call of {@code afterwards}
   */
  public static FollowedAgent connect(RpcOptions options, String name, Runnable afterwards) {
    return new RemoteAgent(options, name, RpcClient.connect(options), afterwards);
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
      // This client may not read it.
    }
    List<Map<String, Object>> past = log.readPast(now);
    client.stream(ALL_EVENTS, handler);
    return past;
  }

  /** By another connection: an agent answers one request of a client after the other. */
  @Override
  public RpcComparison compareViews() {
    var patient = options.withTimeouts(options.connectTimeout(), COMPARISON_TIMEOUT);
    try (RpcClient other = RpcClient.connect(patient)) {
      return other.compareViews();
    } catch (RpcException e) {
      throw e.reason().contains("Unsupported command")
          ? new IllegalStateException(
              "HashiCorp's agents do not compare members: use kserf members -compare -spectate=HOST",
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
