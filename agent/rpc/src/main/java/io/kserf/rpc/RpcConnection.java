package io.kserf.rpc;

import io.kserf.rpc.protocol.MalformedRpcException;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import io.kserf.rpc.protocol.RpcResponseReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One connection to an agent. It numbers the requests and matches each response to its request. One
 * thread reads and another writes, so an agent that has stopped reading blocks no caller.
 * Thread-safe.
 */
final class RpcConnection {
  /** The limit on pending requests and open streams. Only an overloaded agent reaches it. */
  static final int MAX_EXCHANGES = 1024;

  /** How many stopped streams are remembered, because their last records may still arrive. */
  private static final int MAX_STOPPED_STREAMS = 64;

  private static final Duration FINAL_READ_TIMEOUT = Duration.ofSeconds(1);

  private final String agent;
  private final Transport transport;
  private final BlockingQueue<byte[]> outbox = new LinkedBlockingQueue<>(MAX_EXCHANGES);
  private final Map<Long, Exchange> exchanges = new ConcurrentHashMap<>();
  private final AtomicReference<@Nullable RpcException> closeReason = new AtomicReference<>();
  private final CompletableFuture<RpcException> whenClosed = new CompletableFuture<>();
  private final Deque<Long> stoppedStreams = new ArrayDeque<>(); // guarded by this
  private final Thread writer;
  private long lastSeq; // guarded by this
  private volatile long messagesReceived; // written by the reader only

  /**
   * The first response to a request.
   *
   * @param error the agent's error text; the protocol uses the empty string for success
   */
  record Reply(String error, Optional<RpcResponse> body) {
    Reply requireSuccess() {
      if (!error.isEmpty()) {
        throw RpcException.refusal(error);
      }
      return this;
    }

    <T extends RpcResponse> T requireBody(Class<T> type) {
      return type.cast(body.orElseThrow(() -> RpcException.refusal(error)));
    }
  }

  private RpcConnection(String agent, Transport transport, ThreadFactory threads) {
    this.agent = agent;
    this.transport = transport;
    this.writer = threads.newThread(this::write);
  }

  /** Connects and starts the reader and writer threads. The caller must send the handshake. */
  static RpcConnection open(RpcOptions options, ThreadFactory threads) {
    var connection = new RpcConnection(options.address(), Connector.open(options), threads);
    threads.newThread(connection::read).start();
    return connection;
  }

  String agent() {
    return agent;
  }

  long messagesReceived() {
    return messagesReceived;
  }

  /**
   * Completes with the reason once the connection is closed and all pending requests have failed.
   */
  CompletableFuture<RpcException> whenClosed() {
    return whenClosed;
  }

  /**
   * Queues a request without blocking.
   *
   * @param records receives the records of a stream, monitor or query on the reader thread; null
   *     for other requests
   * @throws RpcException if the connection is closed, or too many requests are pending
   */
  synchronized Exchange send(RpcRequest request, @Nullable Consumer<RpcResponse> records) {
    if (exchanges.size() >= MAX_EXCHANGES) {
      throw RpcException.failure(
          "agent %s has %d unanswered requests".formatted(agent, exchanges.size()),
          "it may hang: close this connection and open another",
          null);
    }
    var exchange = new Exchange(++lastSeq, request, records);
    exchanges.put(exchange.seq, exchange);
    RpcException reason = closeReason.get();
    if (reason != null) {
      exchanges.remove(exchange.seq);
      throw reason.forCaller();
    }
    // The outbox is never full: it has room for every exchange, and answered requests have left it.
    outbox.add(RpcEncoder.request(new RpcCall(exchange.seq, request)));
    return exchange;
  }

  /**
   * A request, its reply, and the records that follow if the request starts a stream, monitor or
   * query.
   */
  final class Exchange {
    private final long seq;
    private final RpcRequest request;
    private final @Nullable Consumer<RpcResponse> records;
    private final CompletableFuture<Reply> reply = new CompletableFuture<>();
    private final CompletableFuture<@Nullable Void> end = new CompletableFuture<>();
    private final AtomicBoolean stopped = new AtomicBoolean();

    private Exchange(long seq, RpcRequest request, @Nullable Consumer<RpcResponse> records) {
      this.seq = seq;
      this.request = request;
      this.records = records;
    }

    RpcRequest request() {
      return request;
    }

    /** Completes when a query is done, and fails when the connection is closed. */
    CompletableFuture<?> end() {
      return end;
    }

    Reply awaitReply(Duration timeout) {
      try {
        return reply.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      } catch (ExecutionException e) {
        throw ((RpcException) reply.exceptionNow()).forCaller();
      } catch (TimeoutException e) {
        throw RpcException.timeout(agent, request.command(), timeout, e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new RpcException(
            "interrupted while waiting for agent %s to answer '%s'"
                .formatted(agent, request.command()));
      }
    }

    /**
     * Stops the delivery of records at once, and returns the {@code stop} request if one was sent
     * to the agent.
     */
    Optional<Exchange> stop() {
      // Agents cannot stop a query: its records arrive until its deadline.
      if (stopped.getAndSet(true) || request instanceof RpcRequest.Query) {
        return Optional.empty();
      }
      try {
        Exchange stop = send(new RpcRequest.Stop(seq), null);
        stop.reply.thenRun(() -> rememberStopped(seq));
        return Optional.of(stop);
      } catch (RpcException e) {
        return Optional.empty(); // The connection is closed, or the agent hangs.
      }
    }

    private void receive(RpcResponseReader.Header header, RpcResponseReader in) throws IOException {
      if (!reply.isDone()) {
        var first = new Reply(header.error(), in.body(request, header));
        if (records == null || !header.error().isEmpty()) {
          exchanges.remove(seq);
        }
        reply.complete(first);
      } else if (records != null && header.error().isEmpty()) {
        RpcResponse record = in.record(request);
        if (!stopped.get()) {
          runListener(() -> records.accept(record));
        }
        if (record instanceof RpcQueryRecord.Done) {
          exchanges.remove(seq);
          end.complete(null);
        }
      }
    }
  }

  /** Runs a user's callback. An exception in it must not affect other streams or calls. */
  static void runListener(Runnable listener) {
    try {
      listener.run();
    } catch (RuntimeException e) {
      System.getLogger(RpcClient.class.getName())
          .log(System.Logger.Level.WARNING, "a listener failed", e);
    }
  }

  private synchronized void rememberStopped(long seq) {
    stoppedStreams.addLast(seq);
    if (stoppedStreams.size() > MAX_STOPPED_STREAMS) {
      exchanges.remove(stoppedStreams.removeFirst());
    }
  }

  /**
   * Closes the connection and fails all pending requests with {@code reason}. Later calls have no
   * effect.
   */
  void close(RpcException reason) {
    if (!closeReason.compareAndSet(null, reason)) {
      return;
    }
    transport.close();
    writer.interrupt();
    for (Exchange exchange : exchanges.values()) {
      exchanges.remove(exchange.seq);
      exchange.reply.completeExceptionally(reason);
      exchange.end.completeExceptionally(reason);
    }
    whenClosed.complete(reason);
  }

  private void write() {
    try {
      while (closeReason.get() == null) {
        transport.output().write(outbox.take());
      }
    } catch (IOException e) {
      // An agent that rejects a client sends the reason first, so give the reader time to receive
      // it.
      whenClosed
          .copy()
          .completeOnTimeout(
              transport.explain(e), FINAL_READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .thenAccept(this::close);
    } catch (InterruptedException e) {
      // The connection was closed.
    }
  }

  private void read() {
    try {
      transport.handshake();
      writer.start();
      var in = new RpcResponseReader(transport.input());
      while (!in.isAtTlsAlert()) {
        dispatch(in);
      }
      close(
          RpcException.failure(
              "agent %s speaks TLS".formatted(agent),
              "pass the CA that issued its certificate with -rpc-tls-ca",
              null));
    } catch (IOException e) {
      close(transport.explain(e));
    } catch (MalformedRpcException e) {
      close(
          RpcException.failure(
              "agent %s does not speak Serf's RPC: %s".formatted(agent, e.getMessage()),
              "is this the agent's -rpc-addr, and not its gossip port?",
              e));
    } catch (RpcException e) {
      close(e);
    } catch (RuntimeException | OutOfMemoryError e) {
      close(new RpcException("reading from agent %s failed: %s".formatted(agent, e), e));
    }
  }

  private void dispatch(RpcResponseReader in) throws IOException {
    RpcResponseReader.Header header = in.header();
    messagesReceived = messagesReceived + 1;
    Exchange exchange = exchanges.get(header.seq());
    if (exchange == null) {
      // It is unknown whether a body follows, so the connection is unusable.
      throw new MalformedRpcException(
          "a response to request %d, which was never sent".formatted(header.seq()));
    }
    exchange.receive(header, in);
  }
}
