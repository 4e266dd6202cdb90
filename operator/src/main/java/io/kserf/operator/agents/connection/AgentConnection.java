package io.kserf.operator.agents.connection;

import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.agents.AgentTimeouts;
import io.kserf.rpc.ReconnectOptions;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.RpcReconnector;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.tls.TlsClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator's connection to one agent, until it is closed.
 *
 * <p>An agent that is an observer streams member events. After an event the operator requests the
 * list of members, so that the order in which events and responses arrive does not matter. Other
 * agents are only polled for whether they answer.
 *
 * <p>Each poll runs on a new virtual thread. No thread waits between two polls, because thousands
 * of stacks would take megabytes. Only {@link #call} and the {@code newClient} methods block.
 */
public final class AgentConnection implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AgentConnection.class);

  /** An agent that answers is polled again after a call of {@link #check}, or after this time. */
  private static final Duration LONGEST_PAUSE = Duration.ofDays(1);

  /** The number of polls without backoff while an agent may be starting. */
  private static final int QUICK_RETRIES = 10;

  private final AgentEndpoint agent;
  private final RpcOptions options;
  private final AgentTimeouts timeouts;
  private final ConnectionPolicy connectionPolicy;
  private final Runnable changed;
  private final Consumer<HandlerStats> pollListener;
  private final WakeSignal wakeSignal = new WakeSignal();
  private final MemberListFetcher memberListFetcher;

  private final AtomicBoolean isBeingVerified = new AtomicBoolean();
  private final AtomicInteger quickRetries = new AtomicInteger();

  /** Null between two polls. */
  private volatile @Nullable Thread thread;

  private volatile boolean closed;
  private volatile boolean observer;
  private volatile boolean wasPolled;
  private volatile AgentReport report; // written by updateReport only
  private volatile List<BlockedPath> blockedPaths = List.of();
  private volatile HandlerStats handlerStats = HandlerStats.NONE;
  private Instant pathsReadAt = Instant.MIN; // used by the thread only

  /** Null while the agent is polled. */
  private volatile @Nullable RpcReconnector reconnector;

  /** Null while the agent is polled or disconnected. */
  private volatile @Nullable RpcClient client;

  /**
   * @param changed called on any thread when the report has changed; must not block
   * @param pollListener called after each poll that the agent has answered; must not block
   */
  public AgentConnection(
      AgentEndpoint agent,
      RpcCredentials credentials,
      TlsFiles files,
      AgentTimeouts timeouts,
      ConnectionPolicy connectionPolicy,
      Runnable changed,
      Consumer<HandlerStats> pollListener) {
    this.agent = agent;
    var plain =
        RpcOptions.of(agent.rpcAddress())
            .withAuthKey(credentials.token())
            .withTimeouts(timeouts.connect(), timeouts.call());
    this.options = agent.tls() ? plain.withTls(files.clientFor(credentials)) : plain;
    this.timeouts = timeouts;
    this.connectionPolicy = connectionPolicy;
    this.changed = changed;
    this.pollListener = pollListener;
    this.memberListFetcher =
        new MemberListFetcher(agent.name(), timeouts.refresh(), System::nanoTime);
    this.report = AgentReport.unknown(agent, Instant.now());
  }

  public AgentEndpoint agent() {
    return agent;
  }

  public AgentReport report() {
    return report;
  }

  /** Paths from the agent to other members that do not work. */
  public List<BlockedPath> blockedPaths() {
    return blockedPaths;
  }

  public HandlerStats handlerStats() {
    return handlerStats;
  }

  /** Sets whether the agent is an observer. */
  public void setObserver(boolean isObserver) {
    if (observer != isObserver) {
      observer = isObserver;
      wakeSignal.signal();
    }
  }

  /** Checks immediately whether the agent still answers. */
  public void check() {
    wakeSignal.signal();
  }

  /** Polls the agent now. A container that has just started may need a moment to open its port. */
  public void expectStart() {
    quickRetries.set(QUICK_RETRIES);
    reconnectNow();
    check();
  }

  public boolean isObserver() {
    return observer;
  }

  /** Skips the backoff after a failed connection attempt, because the agent may be back. */
  public void reconnectNow() {
    if (report.problem() != null) {
      Optional.ofNullable(reconnector).ifPresent(RpcReconnector::reconnectNow);
      wakeSignal.signal();
    }
  }

  /**
   * Marks the agent unreachable unless it answers within {@link AgentTimeouts#verifyAlive}, even if
   * it is busy with other requests. An agent that has not been polled yet is also checked,
   * repeatedly if necessary, because its answer may prevent a healing.
   */
  public void verifyAlive() {
    var current = client;
    boolean mayAnswer = report.answers() || reconnector == null && !wasPolled;
    if (!mayAnswer || !isBeingVerified.compareAndSet(false, true)) {
      return;
    }
    if (current == null) {
      Thread.ofVirtual().name("verify-" + agent.name()).start(this::verifyOnNewConnection);
    } else {
      current
          .within(timeouts.verifyAlive())
          .async(RpcClient::stats)
          .whenComplete(
              (stats, failure) -> {
                isBeingVerified.set(false);
                timeoutIn(failure).ifPresent(timeout -> giveUp(current, timeout));
              });
    }
  }

  private void verifyOnNewConnection() {
    var limits = options.withTimeouts(timeouts.verifyAlive(), timeouts.verifyAlive());
    try {
      if (!connectionPolicy.urgent.run(() -> closed || askOnce(limits))) {
        wakeSignal.signal(); // From now on the agent is polled through the queue for silent agents.
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      isBeingVerified.set(false);
    }
  }

  /** Empty if the agent has answered, or if the connection was closed before. */
  private static Optional<RpcException> timeoutIn(@Nullable Throwable failure) {
    return failure instanceof CompletionException
            && failure.getCause() instanceof RpcException reason
            && reason.timedOut()
        ? Optional.of(reason)
        : Optional.empty();
  }

  private void giveUp(RpcClient silent, RpcException why) {
    silent.close(why);
    markUnreachable(why);
  }

  /**
   * Sends a request that the agent answers immediately, on the open connection if there is one.
   *
   * @throws RpcException if the agent refuses the request or does not answer
   */
  public <T> T call(Function<RpcClient, T> request) {
    try {
      return client instanceof RpcClient open
          ? request.apply(open)
          : connectionPolicy.answering.run(
              () -> {
                try (var once = RpcClient.connect(options)) {
                  return request.apply(once);
                }
              });
    } catch (RpcException e) {
      if (!e.refused()) {
        check();
      }
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RpcException("interrupted while waiting for a connection", e);
    }
  }

  /**
   * Opens a separate connection for slow requests, because an agent executes the requests on one
   * connection sequentially.
   */
  public RpcClient newClient() {
    return newClient(timeouts.slowCall());
  }

  /** Opens a connection with different certificates. */
  public RpcClient newClient(TlsClient tls) {
    return RpcClient.connect(options.withTls(tls));
  }

  /**
   * Opens a connection for requests that other members answer. In a large cluster, or with the WAN
   * profile, the agent may need 30 seconds to report a failure.
   */
  public RpcClient newPatientClient() {
    return newClient(timeouts.slowCall().multipliedBy(3));
  }

  /** Opens a separate connection with this timeout for each request. */
  public RpcClient newClient(Duration call) {
    return RpcClient.connect(options.withTimeouts(timeouts.connect(), call));
  }

  @Override
  public void close() {
    closed = true;
    wakeSignal.signal();
    Optional.ofNullable(thread).ifPresent(Thread::interrupt);
  }

  /** Starts the thread that runs the next poll, or that keeps the connection open. */
  public void start() {
    var next = Thread.ofVirtual().name("agent-" + agent.name()).unstarted(this::run);
    thread = next; // Set before the thread checks closed, so that close() can interrupt it.
    next.start();
  }

  private void run() {
    if (closed) {
      return;
    }
    try {
      var pause = connect();
      thread = null;
      wakeSignal.pause(pause).thenRun(this::start);
    } catch (InterruptedException _) {
      // The connection was closed.
    }
  }

  /** Returns how long to wait until the next connection. */
  private Duration connect() throws InterruptedException {
    try {
      if (!shouldStayConnected()) {
        return poll();
      }
      stayConnected();
      return Duration.ZERO;
    } catch (RuntimeException e) {
      LOG.warn("agent {}: internal error, connecting again", agent.name(), e);
      markUnreachable(new RpcException("internal error: " + e, e));
      Thread.sleep(timeouts.backoffMax());
      return Duration.ZERO;
    }
  }

  private boolean shouldStayConnected() {
    return observer || !connectionPolicy.isPolling();
  }

  /** Keeps a connection open, and returns when the agent should be polled instead. */
  private void stayConnected() throws InterruptedException {
    var reconnect =
        ReconnectOptions.of(options).withPauses(timeouts.backoffMin(), timeouts.backoffMax());
    RpcClient streaming = null;
    RpcClient.Subscription events = null;
    connectionPolicy.answering.awaitTurn();
    try (var connecting = RpcReconnector.start(reconnect, new ConnectionListener())) {
      reconnector = connecting;
      while (!closed && shouldStayConnected()) {
        boolean observing = observer;
        var current = client;
        if (current != null) {
          if (observing && (events == null || streaming != current)) {
            // Subscribes before the first request, so that no change after its response is missed.
            events = subscribe(current);
            streaming = current;
          } else if (!observing && events != null) {
            events.stop();
            events = null;
          }
          ask(current, observing, current::close);
        }
        var refresh = timeouts.refresh();
        if (wakeSignal.await(refresh)) {
          Thread.sleep(timeouts.debounce());
        }
      }
    } finally {
      reconnector = null;
      client = null;
    }
  }

  /** Returns null if the agent refuses the stream or does not answer. */
  private RpcClient.@Nullable Subscription subscribe(RpcClient current) {
    try {
      var events = current.stream("raw:*,member-unreachable,member-reachable", this::onEvent);
      memberListFetcher.onSubscribed();
      return events;
    } catch (RpcException e) {
      if (!e.refused()) {
        current.close(e);
      }
      return null;
    }
  }

  private void onEvent(RpcEvent event) {
    if (event instanceof RpcEvent.Members members) {
      memberListFetcher.invalidate(members);
      wakeSignal.signal();
    }
  }

  /** Polls the agent over a short-lived connection, and returns the delay until the next poll. */
  private Duration poll() throws InterruptedException {
    var queue = report.answers() ? connectionPolicy.answering : connectionPolicy.silent;
    boolean answers = queue.run(() -> askOnce(options));
    wasPolled = true;
    if (answers) {
      quickRetries.set(0);
      return LONGEST_PAUSE;
    }
    boolean mayBeStarting = quickRetries.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
    return mayBeStarting ? timeouts.backoffMin() : timeouts.backoffMax();
  }

  /** Returns whether the agent has answered. */
  private boolean askOnce(RpcOptions limits) {
    try (var once = RpcClient.connect(limits)) {
      return ask(once, false, _ -> {});
    } catch (RpcException e) {
      markUnreachable(e);
      return false;
    }
  }

  /**
   * @param giveUp closes the connection when the agent does not answer on it
   * @return whether the agent has answered
   */
  private boolean ask(RpcClient calls, boolean observing, Consumer<RpcException> giveUp) {
    try {
      var stats = calls.stats();
      // All agents of a cluster have the same credentials, and a new node may get the address of a
      // dead one.
      var name = stats.getOrDefault("agent", Map.of()).getOrDefault("name", "");
      if (!name.equals(agent.name())) {
        throw new RpcException(
            "the agent at %s belongs to node %s".formatted(agent.rpcAddress(), name));
      }
      if (observing) {

        var view = memberListFetcher.fetch(calls, report.viewIfAsked());
        updateReport(last -> last.answering(view, Instant.now()));
        updateBlockedPaths(stats);
      } else {

        // A check on a separate connection may finish after the agent has become an observer.
        updateReport(last -> last.answering(observer ? last.view() : null, Instant.now()));
      }
      updateHandlerStats(HandlerStats.of(stats));
      pollListener.accept(handlerStats);
      return true;
    } catch (RpcException e) {
      // Only a timeout closes the connection. After other errors it may already have been replaced.
      if (e.timedOut()) {
        giveUp.accept(e);
      }
      markUnreachable(e);
      return false;
    } catch (RuntimeException e) {
      LOG.warn("agent {}: its answer cannot be used", agent.name(), e);
      markUnreachable(new RpcException("its answer cannot be used: " + e, e));
      return false;
    }
  }

  private void markUnreachable(RpcException why) {
    updateReport(
        last ->
            last.unreachable(
                Objects.requireNonNullElse(why.getMessage(), "no answer"), Instant.now()));
  }

  private void updateHandlerStats(HandlerStats stats) {
    if (!stats.equals(handlerStats)) {
      handlerStats = stats;
      changed.run();
    }
  }

  private void updateBlockedPaths(Map<String, Map<String, String>> stats) {
    var now = Instant.now();
    if (now.isBefore(pathsReadAt.plus(timeouts.refresh()))) {
      return;
    }
    pathsReadAt = now;
    var previous = blockedPaths;
    blockedPaths = BlockedPath.parse(stats, agent.name(), now);
    if (!blockedPaths.isEmpty() || !previous.isEmpty()) {
      changed.run();
    }
  }

  private final class ConnectionListener implements RpcReconnector.Listener {
    @Override
    public void connected(RpcClient connected) {
      client = connected;
      wakeSignal.signal();
    }

    @Override
    public void disconnected(RpcException why) {
      client = null;
      markUnreachable(why);
    }
  }

  private void updateReport(UnaryOperator<AgentReport> change) {
    boolean isChanged;
    synchronized (this) {
      var previous = report;
      var next = change.apply(previous);
      isChanged = !next.equals(previous);
      if (isChanged) { // Keeping the old report avoids retaining a new copy of thousands of equal
        // members.
        report = next;
      }
    }
    if (isChanged && !closed) {
      changed.run();
    }
  }
}
