package io.kserf.rpc;

import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an {@link RpcClient} connected to one of several equivalent agents. When the connection is
 * lost or the agent stops answering, it connects a new client, with exponential backoff. It never
 * repeats a call, because the agent may already have executed it. Thread-safe.
 */
public final class RpcReconnector implements AutoCloseable {
  /** After this time without a message from the agent, the reconnector sends a keep-alive. */
  static final Duration MAX_SILENCE = Duration.ofSeconds(30);

  /** No stream has the number 0, so this request has no effect, but every agent answers it. */
  private static final RpcRequest KEEP_ALIVE = new RpcRequest.Stop(0);

  /** Is notified of connection changes, on the reconnector's thread. */
  public interface Listener {
    /**
     * Receives each new client before {@link RpcReconnector#client} returns it. Events may have
     * been missed, so start your streams here and then read the current state. If a call fails here
     * for any reason other than a refusal, the reconnector connects again.
     */
    void connected(RpcClient client);

    /** Reports that the connection was lost, or that no agent could be reached. */
    default void disconnected(RpcException reason) {}
  }

  private final ReconnectOptions options;
  private final Duration callTimeout;
  private final Listener listener;
  private final WakeableTimer timer;
  private final Backoff backoff;
  private final Thread thread =
      Thread.ofVirtual().name("kserf-rpc-reconnector").unstarted(this::run);

  /** Incomplete while there is no connection. */
  private volatile CompletableFuture<RpcClient> current = new CompletableFuture<>();

  private volatile String lastFailure = "still connecting";
  private volatile boolean closed;
  private int nextAgent; // used by the thread only

  private RpcReconnector(
      ReconnectOptions options, Listener listener, WakeableTimer timer, RandomGenerator random) {
    this.options = options;
    this.callTimeout = options.agents().getFirst().callTimeout();
    this.listener = listener;
    this.timer = timer;
    this.backoff = new Backoff(options.pauseMin(), options.pauseMax(), random);
  }

  /** Starts connecting in the background, and returns at once. */
  public static RpcReconnector start(ReconnectOptions options, Listener listener) {
    return start(options, listener, new WakeableTimer.Real(), new SplittableRandom());
  }

  static RpcReconnector start(
      ReconnectOptions options, Listener listener, WakeableTimer timer, RandomGenerator random) {
    var reconnector = new RpcReconnector(options, listener, timer, random);
    reconnector.thread.start();
    return reconnector;
  }

  /**
   * Returns the connected client, waiting for up to the call timeout if there is none. Close the
   * client to force a reconnect.
   *
   * @throws RpcException if no agent was reached in time, or this reconnector is closed
   */
  public RpcClient client() {
    try {
      return current.get(callTimeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw RpcException.failure("no agent is connected: " + lastFailure, "nothing was sent", e);
    } catch (ExecutionException e) {
      throw RpcException.closedByClient();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RpcException("interrupted while waiting for a connection to an agent");
    }
  }

  /**
   * Ends the pause before the next attempt. Call it when an agent has probably become available.
   */
  public void reconnectNow() {
    timer.wakeUp();
  }

  /** Stops reconnecting and closes the client. Does not wait. */
  @Override
  public void close() {
    closed = true;
    current.thenAccept(RpcClient::close);
    thread.interrupt();
  }

  boolean hasEnded() {
    return !thread.isAlive();
  }

  private void run() {
    try {
      while (!closed) {
        RpcException reason = connectAndServe();
        if (!closed) {
          lastFailure = reason.reason();
          RpcConnection.runListener(() -> listener.disconnected(reason));
          timer.await(backoff.next());
        }
      }
    } catch (InterruptedException e) {
      // The reconnector was closed.
    } finally {
      current.completeExceptionally(RpcException.closedByClient());
    }
  }

  /** Returns the reason why no agent was reached, or why the connection ended. */
  private RpcException connectAndServe() throws InterruptedException {
    try (RpcClient client = connectToAny()) {
      return serve(client);
    } catch (RpcException e) {
      return e;
    } catch (RuntimeException e) {
      return new RpcException("internal error, please report it: " + e, e);
    }
  }

  /** Tries each agent once, and throws the first failure if none is reachable. */
  private RpcClient connectToAny() {
    List<RpcOptions> agents = options.agents();
    @Nullable RpcException firstFailure = null;
    for (int attempt = 1; ; attempt++) {
      try {
        return RpcClient.connect(agents.get(nextAgent));
      } catch (RpcException e) {
        firstFailure = firstFailure == null ? e : firstFailure;
        nextAgent = (nextAgent + 1) % agents.size();
        if (attempt == agents.size() || closed) {
          throw firstFailure;
        }
      }
    }
  }

  private RpcException serve(RpcClient client) throws InterruptedException {
    long connectedAt = timer.nanoTime();
    CompletableFuture<RpcException> whenClosed = client.connection().whenClosed();
    CompletableFuture<Void> wokenUp = whenClosed.thenRun(timer::wakeUp);
    RpcConnection.runListener(() -> notifyConnected(client));
    try {
      current.complete(client);
      keepAlive(client.connection());
    } finally {
      current = new CompletableFuture<>();
      client.close();
    }
    if (timer.nanoTime() - connectedAt >= backoff.step().toNanos()) {
      backoff.reset();
    }
    // The wake-up from the closed connection must not shorten the next pause.
    wokenUp.join();
    timer.reset();
    return whenClosed.join();
  }

  private void notifyConnected(RpcClient client) {
    try {
      listener.connected(client);
    } catch (RpcException e) {
      if (e.refused()) {
        throw e; // The agent would refuse the request on a new connection too.
      }
      client.close(e);
    }
  }

  /**
   * Sends a request whenever the agent has been silent for too long, and returns once the
   * connection is closed.
   */
  private void keepAlive(RpcConnection connection) throws InterruptedException {
    long received = connection.messagesReceived();
    long silentSince = timer.nanoTime();
    boolean probed = false;
    while (!closed && !connection.whenClosed().isDone()) {
      long now = timer.nanoTime();
      if (connection.messagesReceived() != received) {
        received = connection.messagesReceived();
        silentSince = now;
        probed = false;
      }
      Duration silence = Duration.ofNanos(now - silentSince);
      Duration limit = probed ? MAX_SILENCE.plus(callTimeout) : MAX_SILENCE;
      if (silence.compareTo(limit) < 0) {
        timer.await(limit.minus(silence));
      } else if (probed) {
        connection.close(
            RpcException.failure(
                "agent %s has sent nothing for %d s"
                    .formatted(connection.agent(), Math.max(1, silence.toSeconds())),
                "it hangs, or the network path to it is down",
                null));
      } else {
        probed = true;
        probe(connection);
      }
    }
  }

  private static void probe(RpcConnection connection) {
    try {
      connection.send(KEEP_ALIVE, null);
    } catch (RpcException e) {
      // The connection is closed, or so many requests are pending that any response will do.
    }
  }
}
