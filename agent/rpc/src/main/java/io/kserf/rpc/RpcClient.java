package io.kserf.rpc;

import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.rpc.protocol.ReloadRpc;
import io.kserf.rpc.protocol.ResetSync;
import io.kserf.rpc.protocol.RpcAddressProbe;
import io.kserf.rpc.protocol.RpcComparison;
import io.kserf.rpc.protocol.RpcCoordinate;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcPortProbe;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A client for a Serf or Kserf agent.
 *
 * <pre>{@code
 * try (var client = RpcClient.connect("127.0.0.1:7373")) {
 *   client.members().forEach(member -> System.out.println(member.name()));
 * }
 * }</pre>
 *
 * <p>The client is thread-safe. A call blocks until the agent answers, for at most {@link
 * RpcOptions#callTimeout}, and throws an {@link RpcException} if it fails. After a timeout the
 * connection stays open, and the late response is dropped. An agent executes the requests of a
 * connection in order, so a slow {@link #join} delays later calls, but not running streams.
 *
 * <p>A client has one connection and is unusable once that is lost. {@link RpcReconnector} keeps a
 * client connected.
 */
public final class RpcClient implements AutoCloseable {
  /** An agent answers {@code leave} only after it has announced the leave to its cluster. */
  private static final Duration LEAVE_TIMEOUT = Duration.ofMinutes(1);

  private final RpcConnection connection;
  private final Duration timeout;

  /** A running stream, monitor or query. */
  public interface Subscription {
    /** Stops the delivery of records. Idempotent, and does not fail if the connection is closed. */
    void stop();
  }

  private RpcClient(RpcConnection connection, Duration timeout) {
    this.connection = connection;
    this.timeout = timeout;
  }

  /** Connects to {@code host:port} or {@code unix:/path} with the default options. */
  public static RpcClient connect(String address) {
    return connect(RpcOptions.of(address));
  }

  /** Connects and authenticates within {@link RpcOptions#connectTimeout}. */
  public static RpcClient connect(RpcOptions options) {
    return connect(options, Thread.ofVirtual().name("kserf-rpc-", 0).factory());
  }

  /**
   * Connects and authenticates within {@link RpcOptions#connectTimeout}.
   *
   * @param threads creates the connection's two threads. Use platform daemon threads in a
   *     short-lived process: once a virtual thread has waited for a socket, the JVM takes 0.3 s
   *     longer to exit.
   */
  public static RpcClient connect(RpcOptions options, ThreadFactory threads) {
    long deadline = System.nanoTime() + options.connectTimeout().toNanos();
    var client = new RpcClient(RpcConnection.open(options, threads), options.callTimeout());
    try {
      client.until(deadline).execute(new RpcRequest.Handshake(RpcRequest.Handshake.VERSION));
      if (!options.authKey().isEmpty()) {
        client.until(deadline).execute(new RpcRequest.Auth(options.authKey()));
      }
      return client;
    } catch (RpcException e) {
      client.close();
      throw e;
    }
  }

  private RpcClient until(long deadlineNanos) {
    return within(Duration.ofNanos(deadlineNanos - System.nanoTime()));
  }

  /** Returns a client that shares this connection but has a different call timeout. */
  public RpcClient within(Duration callTimeout) {
    return new RpcClient(connection, callTimeout);
  }

  /**
   * Makes a call on a new virtual thread, for example {@code client.async(RpcClient::stats)}.
   * Concurrent calls may reach the agent in any order. Up to 1,024 calls can be pending on a
   * connection; further calls fail at once.
   */
  public <T> CompletableFuture<T> async(Function<RpcClient, T> call) {
    return CompletableFuture.supplyAsync(() -> call.apply(this), Thread::startVirtualThread);
  }

  public List<RpcMember> members() {
    return call(new RpcRequest.Members()).requireBody(RpcResponse.MemberList.class).members();
  }

  /**
   * Lists the members that match regular expressions, as {@code serf members} does. An empty
   * expression matches every member. The agent closes the connection if an expression is invalid.
   */
  public List<RpcMember> members(Map<String, String> tags, String status, String name) {
    return call(new RpcRequest.MembersFiltered(tags, status, name))
        .requireBody(RpcResponse.MemberList.class)
        .members();
  }

  /**
   * Makes the agent join the cluster of the members at these addresses.
   *
   * @param replay whether the agent receives the events that were sent before it joined
   * @return the number of members that the agent reached; the call fails if it reached none
   */
  public int join(List<String> addresses, boolean replay) {
    return execute(new RpcRequest.Join(addresses, replay))
        .requireBody(RpcResponse.Joined.class)
        .num();
  }

  /**
   * Sends a user event to the cluster.
   *
   * @param coalesce whether agents deliver only the newest of several events with this name
   */
  public void userEvent(String name, byte[] payload, boolean coalesce) {
    execute(new RpcRequest.Event(name, payload, coalesce));
  }

  /**
   * Like {@link #userEvent}, but sends nothing if the ID is among the last 512 that the agent has
   * received. {@link #lamportTime} then returns the time of the first event. Requires a Kserf
   * agent.
   *
   * @param id 1 to 64 characters
   */
  public void userEventOnce(String id, String name, byte[] payload, boolean coalesce) {
    execute(new RpcRequest.Event(name, payload, coalesce, id));
  }

  /** Makes the agent leave gracefully. Waits for up to a minute, regardless of the call timeout. */
  public void leave() {
    within(LEAVE_TIMEOUT).execute(new RpcRequest.Leave());
  }

  /**
   * Marks a failed member as left.
   *
   * @param prune whether the member is removed from the member list at once
   */
  public void forceLeave(String node, boolean prune) {
    execute(new RpcRequest.ForceLeave(node, prune));
  }

  /**
   * Deletes and then sets tags of the agent. Returns once the change has been sent to the cluster.
   */
  public void tags(Map<String, String> set, List<String> delete) {
    execute(new RpcRequest.Tags(set, delete));
  }

  /** Adds a key of 16, 24 or 32 bytes, in base64, to the keyring of every member. */
  public RpcKeys installKey(String key) {
    return keyOperation(new RpcRequest.InstallKey(key));
  }

  /** Makes every member encrypt with an installed key. */
  public RpcKeys useKey(String key) {
    return keyOperation(new RpcRequest.UseKey(key));
  }

  public RpcKeys removeKey(String key) {
    return keyOperation(new RpcRequest.RemoveKey(key));
  }

  /**
   * Lists the keys of all members. The result also reports members that failed or did not answer.
   */
  public RpcKeys gatherKeys() {
    return keyOperation(new RpcRequest.ListKeys());
  }

  private RpcKeys keyOperation(RpcRequest request) {
    RpcConnection.Reply reply = call(request);
    return RpcKeys.of(reply.error(), reply.requireBody(RpcResponse.Keys.class));
  }

  /**
   * Replaces the keys and cleartext settings of this agent only. Requires a Kserf agent.
   *
   * @param keys base64, with the primary key first; an empty list turns encryption off
   * @param acceptClear whether the agent also accepts unencrypted gossip
   * @param sendClear whether the agent sends unencrypted gossip; requires {@code acceptClear}
   */
  public void setEncryption(List<String> keys, boolean acceptClear, boolean sendClear) {
    execute(new RpcRequest.SetEncryption(keys, acceptClear, sendClear));
  }

  /** Returns the agent's statistics, by section and name. */
  public Map<String, Map<String, String>> stats() {
    return call(new RpcRequest.Stats()).requireBody(RpcResponse.Stats.class).sections();
  }

  /** Returns a member's network coordinate, if the agent knows it. */
  public Optional<RpcCoordinate> coordinate(String node) {
    return call(new RpcRequest.GetCoordinate(node))
        .requireBody(RpcResponse.Coordinate.class)
        .coordinate();
  }

  /**
   * Makes the agent connect to a TCP port of these members, whether or not they are alive. Takes
   * less than a second. Requires a Kserf agent.
   *
   * @param addressTags tags that hold additional IP addresses of a member's machine, for example on
   *     a storage network. A machine counts as silent only if none of its addresses answers.
   */
  public RpcPortProbe probePort(List<String> nodes, int port, List<String> addressTags) {
    return call(new RpcRequest.ProbePort(nodes, port, addressTags)).requireBody(RpcPortProbe.class);
  }

  /**
   * Makes the agent connect to at most 100 IP addresses with ports. Takes less than a second.
   * Requires a Kserf agent.
   */
  public RpcAddressProbe probeAddresses(List<String> addresses) {
    return call(new RpcRequest.ProbeAddresses(addresses)).requireBody(RpcAddressProbe.class);
  }

  /**
   * Makes the agent send a small or a large request to at most 100 IP addresses with ports, and
   * returns those that send at least as many bytes back. Takes up to 2 s. Requires a Kserf agent.
   */
  public List<String> probeEcho(List<String> addresses, boolean large) {
    return call(new RpcRequest.ProbeEcho(addresses, large))
        .requireBody(RpcAddressProbe.class)
        .prompt();
  }

  /**
   * Makes the agent compare the member lists of all members. If they differ, the call takes about
   * 30 seconds, because only lasting differences are reported. Requires a Kserf agent.
   */
  public RpcComparison compareViews() {
    return call(new RpcRequest.CompareViews()).requireBody(RpcComparison.class);
  }

  /** Used by the Kserf operator; see {@link HandlerSync}. */
  public HandlerSync.Report syncHandlers(RpcRequest.SyncHandlers request) {
    return call(request).requireBody(HandlerSync.Report.class);
  }

  /** Used by the Kserf operator; see {@link ResetSync}. */
  public ResetSync.Report syncResets(RpcRequest.SyncResets request) {
    return call(request).requireBody(ResetSync.Report.class);
  }

  /** Used by the Kserf operator; see {@link ReloadRpc}. */
  public ReloadRpc.Report watchVolumes(RpcRequest.WatchVolumes request) {
    return call(request).requireBody(ReloadRpc.Report.class);
  }

  /** Used by the Kserf operator; see {@link ReloadRpc}. */
  public ReloadRpc.Result reloadPod(RpcRequest.ReloadPod request) {
    return call(request).requireBody(ReloadRpc.Result.class);
  }

  /** Used by the Kserf operator; see {@link ReloadRpc}. */
  public ReloadRpc.Result checkPod(RpcRequest.CheckPod request) {
    return call(request).requireBody(ReloadRpc.Result.class);
  }

  /**
   * Returns the Lamport time of the last event or query sent over this connection, or 0. Requires a
   * Kserf agent.
   */
  public long lamportTime() {
    return call(new RpcRequest.LamportTime()).requireBody(RpcResponse.Sent.class).lamportTime();
  }

  /** Responds to a query that a stream of this client delivered. */
  public void respond(long queryId, byte[] payload) {
    execute(new RpcRequest.Respond(queryId, payload));
  }

  /**
   * Streams events until the subscription is stopped or the connection is closed. Returns once the
   * agent has started the stream.
   *
   * @param filter for example {@code *}, {@code member-join,member-failed} or {@code user:deploy}.
   *     With the prefix {@code raw:}, a Kserf agent does not coalesce the events.
   * @param events runs on the connection's reader thread, so it must not block or call this client
   */
  public Subscription stream(String filter, Consumer<RpcEvent> events) {
    return startStream(filter, events).awaitStart();
  }

  /**
   * Streams events with back-pressure. Each subscriber has its own stream, which ends when it
   * cancels. Subscribers run on virtual threads and may block. A subscriber gets an {@link
   * RpcException} if the agent refuses the request, the connection is lost, or more than 1,024
   * records are waiting for it.
   */
  public Flow.Publisher<RpcEvent> stream(String filter) {
    return new StreamPublisher<>(events -> startStream(filter, events));
  }

  /**
   * Streams the agent's log: first the buffered lines, then new ones.
   *
   * @param logLevel the lowest level: TRACE, DEBUG, INFO, WARN or ERR
   * @param lines must follow the rules of {@link #stream(String, Consumer)}
   */
  public Subscription monitor(String logLevel, Consumer<String> lines) {
    return startMonitor(logLevel, lines).awaitStart();
  }

  /** Streams the agent's log with back-pressure, like {@link #stream(String)}. */
  public Flow.Publisher<String> monitor(String logLevel) {
    return new StreamPublisher<>(lines -> startMonitor(logLevel, lines));
  }

  /**
   * Sends a query to the cluster, and returns once it has been sent. The last record is {@link
   * RpcQueryRecord.Done}, unless the subscription is stopped or the connection is closed first.
   *
   * @param records must follow the rules of {@link #stream(String, Consumer)}
   */
  public Subscription query(RpcQuery query, Consumer<RpcQueryRecord> records) {
    return startQuery(query, records).awaitStart();
  }

  /**
   * Sends the query once for each subscriber, like {@link #stream(String)}. The subscription
   * completes at the query's deadline.
   */
  public Flow.Publisher<RpcQueryRecord> query(RpcQuery query) {
    return new StreamPublisher<>(records -> startQuery(query, records));
  }

  private StreamSubscription startStream(String filter, Consumer<RpcEvent> events) {
    return start(new RpcRequest.StreamEvents(filter), event -> events.accept((RpcEvent) event));
  }

  private StreamSubscription startMonitor(String logLevel, Consumer<String> lines) {
    return start(
        new RpcRequest.Monitor(logLevel), line -> lines.accept(((RpcResponse.LogLine) line).log()));
  }

  private StreamSubscription startQuery(RpcQuery query, Consumer<RpcQueryRecord> records) {
    return start(query.toRequest(), record -> records.accept((RpcQueryRecord) record));
  }

  private StreamSubscription start(RpcRequest request, Consumer<RpcResponse> records) {
    return new StreamSubscription(connection, timeout, request, records);
  }

  private RpcConnection.Reply execute(RpcRequest request) {
    return call(request).requireSuccess();
  }

  private RpcConnection.Reply call(RpcRequest request) {
    return connection.send(request, null).awaitReply(timeout);
  }

  /**
   * Passes the reason to {@code task} when the connection is closed, or at once if it is already
   * closed. The task must not block.
   */
  public void onClosed(Consumer<RpcException> task) {
    connection.whenClosed().thenAccept(task);
  }

  /** Closes the connection without waiting. Pending calls fail with an {@link RpcException}. */
  @Override
  public void close() {
    close(RpcException.closedByClient());
  }

  /**
   * Closes the connection, and reports {@code reason} to pending calls and to an {@link
   * RpcReconnector}.
   */
  public void close(RpcException reason) {
    connection.close(reason);
  }

  RpcConnection connection() {
    return connection;
  }
}
