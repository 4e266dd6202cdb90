package io.kserf.rpc;

import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A stream, monitor or query, from its request until it ends. */
final class StreamSubscription implements RpcClient.Subscription {
  private static final Set<String> KSERF_EVENTS = Set.of("member-unreachable", "member-reachable");

  private final RpcConnection connection;
  private final Duration timeout;
  private final Consumer<RpcResponse> records;
  private volatile RpcConnection.Exchange exchange;

  /** Sends the request without waiting for the agent. */
  StreamSubscription(
      RpcConnection connection,
      Duration timeout,
      RpcRequest request,
      Consumer<RpcResponse> records) {
    this.connection = connection;
    this.timeout = timeout;
    this.records = records;
    this.exchange = connection.send(request, records);
  }

  /** Blocks until the agent has accepted the request. */
  StreamSubscription awaitStart() {
    try {
      exchange.awaitReply(timeout).requireSuccess();
      return this;
    } catch (RpcException e) {
      if (!e.refused()) {
        exchange.stop(); // The agent may still start the stream.
        throw e;
      }
      exchange = connection.send(withoutExtensions(e).orElseThrow(() -> e), records);
      return awaitStart();
    }
  }

  /**
   * Returns the request to try next if HashiCorp's agent has refused a filter with Kserf's
   * extensions.
   */
  private Optional<RpcRequest> withoutExtensions(RpcException refusal) {
    if (!(exchange.request() instanceof RpcRequest.StreamEvents(String filter))
        || !refusal.reason().equals(RpcRequest.StreamEvents.INVALID_FILTER)) {
      return Optional.empty();
    }
    String plain =
        Arrays.stream(
                filter.replaceFirst("^" + RpcRequest.StreamEvents.RAW_PREFIX, "").split(",", -1))
            .filter(event -> !KSERF_EVENTS.contains(event))
            .collect(Collectors.joining(","));
    // An empty filter would select all events.
    return plain.isEmpty() || plain.equals(filter)
        ? Optional.empty()
        : Optional.of(new RpcRequest.StreamEvents(plain));
  }

  /** Completes when a query is done, and fails when the connection is closed. */
  CompletableFuture<?> end() {
    return exchange.end();
  }

  @Override
  public void stop() {
    try {
      exchange.stop().ifPresent(stop -> stop.awaitReply(timeout));
    } catch (RpcException e) {
      // No more records are delivered, whether or not the agent answers.
    }
  }
}
