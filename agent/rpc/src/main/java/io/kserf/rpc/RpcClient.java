package io.kserf.rpc;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A client of one agent over one connection, see {@link RpcCalls}. It does not reconnect: {@link
 * ReconnectingRpcClient} does. A call that times out leaves the connection open; its late answer is
 * dropped.
 */
public final class RpcClient extends RpcCalls {
  private final RpcConnection connection;
  private final Duration callTimeout;

  private RpcClient(RpcConnection connection, Duration callTimeout) {
    super(connection, callTimeout);
    this.connection = connection;
    this.callTimeout = callTimeout;
  }

  /** Connects and authenticates within {@link RpcOptions#connectTimeout}. */
  public static RpcClient connect(RpcOptions options) {
    return connect(options, Thread.ofVirtual().name("kserf-rpc-", 0).factory());
  }

  /**
   * As {@link #connect(RpcOptions)}.
   *
   * @param threads creates the two threads of the connection. Use platform daemon threads in a
   *     process that makes only one call: after a virtual thread has waited for a socket, the JVM
   *     takes 0.3 s longer to exit.
   */
  public static RpcClient connect(RpcOptions options, ThreadFactory threads) {
    return new RpcClient(RpcConnection.open(options, threads), options.callTimeout());
  }

  /**
   * Runs {@code task} once when the connection is closed, for any reason, {@link #close()}
   * included; at once if it is closed already. The task must not block.
   */
  public void onClosed(Runnable task) {
    connection.whenClosed().thenRun(task);
  }

  /**
   * Streams events until {@link Subscription#stop()} or the end of the connection.
   *
   * @param filter such as {@code *}, {@code member-join,member-failed} or {@code user:deploy}. With
   *     the prefix {@code raw:} events are not coalesced, if the agent supports that.
   * @param records called on the connection's reader thread: must not block and must not call this
   *     client
   */
  public Subscription stream(String filter, Consumer<RpcEvent> records) {
    return subscribe(EventFilter.requests(filter), ResponseBodies::record, records);
  }

  /**
   * Streams events with back-pressure. Each subscriber starts its own stream, and ends it when it
   * cancels. Subscribers run on virtual threads and may block. The stream fails with an {@link
   * RpcException} if the agent refuses it, if the connection is lost, or if 1,024 records wait for
   * the subscriber.
   */
  public Flow.Publisher<RpcEvent> stream(String filter) {
    return new StreamPublisher<>(
        commands(), EventFilter.requests(filter), ResponseBodies::record, record -> record);
  }

  /**
   * Streams the agent's log: first the lines that the agent has buffered, then new ones.
   *
   * @param logLevel lowest level: TRACE, DEBUG, INFO, WARN or ERR
   * @param lines called as in {@link #stream(String, Consumer)}
   */
  public Subscription monitor(String logLevel, Consumer<String> lines) {
    return subscribe(
        List.of(new RpcRequest.Monitor(logLevel)),
        ResponseBodies::logLine,
        line -> lines.accept(line.log()));
  }

  /** Streams the agent's log with back-pressure, as {@link #stream(String)} does. */
  public Flow.Publisher<String> monitor(String logLevel) {
    return new StreamPublisher<>(
        commands(),
        List.of(new RpcRequest.Monitor(logLevel)),
        ResponseBodies::logLine,
        RpcResponse.LogLine::log);
  }

  /**
   * Sends a query to the cluster, and returns when it was sent. Answers arrive until {@link
   * RpcQueryRecord.Done}, {@link Subscription#stop()} or the end of the connection.
   *
   * @param answers called as in {@link #stream(String, Consumer)}
   */
  public Subscription query(RpcQuery query, Consumer<RpcQueryRecord> answers) {
    return subscribe(List.of(AgentCommands.query(query)), ResponseBodies::answer, answers);
  }

  /** A running stream, monitor or query. */
  public interface Subscription {
    /**
     * Stops the stream: no record is delivered afterwards. Idempotent; does not fail if the
     * connection is closed.
     */
    void stop();
  }

  /**
   * The Lamport time of the last event or query that this client has sent, or 0 if it has sent
   * none. Only Kserf's agents support it.
   */
  public long lamportTime() {
    return commands().lamportTime().await();
  }

  /** Answers a query that a stream of this client delivered. */
  public void respond(long queryId, byte[] payload) {
    commands().respond(queryId, payload).await();
  }

  @Override
  public void close() {
    connection.close();
  }

  /** Blocks until the agent has started the stream. */
  private <T extends RpcResponse> Subscription subscribe(
      List<? extends RpcRequest> candidates,
      Function<MsgpackStruct, T> decoder,
      Consumer<? super T> records) {
    var started = new CompletableFuture<Boolean>();
    var subscription =
        new StreamSubscription<>(
            commands(),
            decoder,
            new RecordListener<T>() {
              @Override
              public void started() {
                started.complete(true);
              }

              @Override
              public void record(T record) {
                records.accept(record);
              }

              @Override
              public void failed(RpcException cause) {
                started.completeExceptionally(cause);
              }
            });
    subscription.begin(candidates);
    try {
      started.get(); // Fails after the timeout of calls.
    } catch (ExecutionException e) {
      throw ((RpcException) started.exceptionNow()).forCaller();
    } catch (InterruptedException e) {
      subscription.stop();
      Thread.currentThread().interrupt();
      throw new RpcException(
          "interrupted while agent %s worked on '%s'"
              .formatted(connection.agent(), candidates.getFirst().command()));
    }
    return () -> await(subscription.stop());
  }

  /**
   * Waits for the agent's answer, but ignores a failure: no record is delivered any more in any
   * case.
   */
  private void await(CompletableFuture<?> stopped) {
    try {
      stopped.get(callTimeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      // The agent is gone, or hangs.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
