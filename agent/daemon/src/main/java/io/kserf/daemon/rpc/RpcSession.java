package io.kserf.daemon.rpc;

import io.kserf.daemon.agent.Agent;
import io.kserf.daemon.agent.AgentStats;
import io.kserf.daemon.agent.EventFanout;
import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.ConfigException;
import io.kserf.daemon.log.LogWriter;
import io.kserf.node.Query;
import io.kserf.rpc.protocol.RpcAddressProbe;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcPortProbe;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import io.kserf.serf.Coordinate;
import io.kserf.serf.KeyResult;
import io.kserf.serf.QueryParams;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.serf.event.HandlerFilter;
import io.kserf.spectator.SpectatorConfig;
import io.kserf.spectator.ViewCollector;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SwimException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes the requests of one connection in order, on the connection's thread. A command refuses a
 * request by throwing a {@link SerfException}, whose message is sent to the client.
 */
final class RpcSession implements AutoCloseable {
  private static final int MAX_STREAMS = 64;
  static final int MAX_QUERIES = 1024;
  private static final Duration LEAVE_ANSWER_TIMEOUT = Duration.ofSeconds(5);

  private final Agent agent;
  private final LogWriter log;
  private final RpcAuthenticator authenticator;
  private final WriteQueue writeQueue;
  private final ResponseBatch responseBatch;
  private final ClientChannel channel;
  private final Runnable onLeft;
  private final MembersBody membersBody;
  private final PortProber portProber;
  private final RecentEvents recentEvents;
  private final PendingQueries pendingQueries = new PendingQueries();
  private final Map<Long, EventFanout.Registration> streams = new HashMap<>();
  private final Set<QueryReplyStream> openQueries = ConcurrentHashMap.newKeySet();
  private Optional<Monitor> monitor = Optional.empty();

  /**
   * The Lamport time of the last event or query that was sent. For events, the event loop writes
   * this field.
   */
  private volatile long lastLamportTime;

  private record Monitor(long seq, LogWriter.Registration registration) {}

  /**
   * @param channel identifies the client in the log
   * @param onLeft called after the response to {@code leave} was sent
   * @param membersBody shared by all connections
   * @param portProber shared by all connections
   * @param recentEvents shared by all connections
   */
  RpcSession(
      Agent agent,
      LogWriter log,
      RpcAuthenticator authenticator,
      WriteQueue writeQueue,
      ClientChannel channel,
      Runnable onLeft,
      MembersBody membersBody,
      PortProber portProber,
      RecentEvents recentEvents) {
    this.recentEvents = recentEvents;
    this.agent = agent;
    this.log = log;
    this.authenticator = authenticator;
    this.writeQueue = writeQueue;
    this.responseBatch = new ResponseBatch(writeQueue);
    this.channel = channel;
    this.onLeft = onLeft;
    this.membersBody = membersBody;
    this.portProber = portProber;
  }

  /**
   * Executes a request, and blocks until it is done. The response may be batched with later ones,
   * until {@link #sendAnswers()} is called.
   *
   * @throws ConnectionRejectedException if the connection must be closed
   */
  void handle(RpcCall call) throws InterruptedException {
    RpcRequest request = call.request();
    if (!isQuick(request)) {
      sendAnswers();
    }
    boolean isHandshake = request instanceof RpcRequest.Handshake;
    if (!isHandshake && !authenticator.isHandshakeDone()) {
      refuse(call.seq(), "Handshake required", true);
    } else if (!isHandshake
        && !authenticator.isAuthenticated()
        && !(request instanceof RpcRequest.Auth)) {
      refuse(call.seq(), "Authentication required", request instanceof RpcRequest.Unsupported);
      log.log(Level.WARN, () -> "agent.ipc: Client sending commands before auth");
    } else if (!authenticator.allows(request)) {
      fail(call, "Permission denied: this token may only read");
    } else {
      try {
        execute(call.seq(), request);
      } catch (SwimException | SerfException e) {
        fail(call, String.valueOf(e.getMessage()));
      }
    }
  }

  private void execute(long seq, RpcRequest request) throws InterruptedException {
    switch (request) {
      case RpcRequest.Handshake r -> run(seq, () -> authenticator.handshake(r.version()));
      case RpcRequest.Auth r -> authenticate(seq, r.authKey());
      case RpcRequest.Members _ -> members(seq);
      case RpcRequest.MembersFiltered r when RpcMembers.matchesAll(r) -> members(seq);
      case RpcRequest.MembersFiltered r ->
          answer(
              seq,
              new RpcResponse.MemberList(
                  RpcMembers.of(RpcMembers.filter(agent.serf().members(), r))));
      case RpcRequest.Event r -> event(seq, r);
      case RpcRequest.Join r ->
          answer(seq, new RpcResponse.Joined(agent.join(r.existing(), r.replay())));
      case RpcRequest.Leave _ -> leave(seq);
      case RpcRequest.ForceLeave r -> run(seq, () -> agent.forceLeave(r.node(), r.prune()));
      case RpcRequest.Tags r -> run(seq, () -> agent.changeTags(r.deleteTags(), r.tags()));
      case RpcRequest.StreamEvents r -> stream(seq, r.type());
      case RpcRequest.Monitor r -> monitor(seq, r.logLevel());
      case RpcRequest.Stop r -> run(seq, () -> stop(r.seq()));
      case RpcRequest.Query r -> query(seq, r);
      case RpcRequest.Respond r -> run(seq, () -> pendingQueries.respond(r.id(), r.payload()));
      case RpcRequest.InstallKey r ->
          keys(seq, r, "key installation", () -> agent.serf().installKey(r.key()));
      case RpcRequest.UseKey r ->
          keys(seq, r, "primary key change", () -> agent.serf().useKey(r.key()));
      case RpcRequest.RemoveKey r ->
          keys(seq, r, "key removal", () -> agent.serf().removeKey(r.key()));
      case RpcRequest.ListKeys r -> keys(seq, r, "key listing", agent.serf()::listKeys);
      case RpcRequest.SetEncryption r ->
          run(seq, () -> agent.serf().setEncryption(r.keys(), r.acceptClear(), r.sendClear()));
      case RpcRequest.Stats _ -> answer(seq, new RpcResponse.Stats(AgentStats.of(agent)));
      case RpcRequest.GetCoordinate r -> coordinate(seq, agent.serf().coordinate(r.node()));
      case RpcRequest.ProbePort r -> answer(seq, probePort(r));
      case RpcRequest.ProbeAddresses r -> answer(seq, probe(r.addresses(), portProber::probe));
      case RpcRequest.ProbeEcho r ->
          answer(seq, probe(r.addresses(), all -> EchoProber.probe(all, r.large())));
      case RpcRequest.CompareViews _ -> compareViews(seq);
      case RpcRequest.LamportTime _ -> answer(seq, new RpcResponse.Sent(lastLamportTime));
      case RpcRequest.SyncHandlers r -> syncHandlers(seq, r);
      case RpcRequest.SyncResets _,
          RpcRequest.WatchVolumes _,
          RpcRequest.ReloadPod _,
          RpcRequest.CheckPod _ ->
          refuse(seq, RpcRequest.Unsupported.ERROR, false);
      case RpcRequest.Unsupported r -> {
        refuse(seq, RpcRequest.Unsupported.ERROR, false);
        throw new ConnectionRejectedException("command '" + r.command() + "' not recognized");
      }
    }
  }

  /**
   * Whether a request is fast enough that earlier responses may wait to be sent together with its
   * response.
   */
  private static boolean isQuick(RpcRequest request) {
    return switch (request) {
      case RpcRequest.Members _, RpcRequest.MembersFiltered _, RpcRequest.Event _ -> true;
      default -> false;
    };
  }

  /**
   * Sends all batched responses. Call it before reading, because the client may be waiting for
   * them.
   */
  void sendAnswers() throws InterruptedException {
    responseBatch.send();
  }

  /** Runs a command whose response has no body. */
  private void run(long seq, Runnable command) throws InterruptedException {
    command.run();
    responseBatch.add(RpcEncoder.response(seq, ""));
  }

  private void answer(long seq, RpcResponse body) throws InterruptedException {
    responseBatch.add(RpcEncoder.response(seq, "", body));
  }

  /**
   * Reports that a command failed. For some commands, Serf's clients expect a body even after an
   * error.
   */
  void fail(RpcCall call, String error) throws InterruptedException {
    RpcRequest request = call.request();
    if (request.hasResponseBodyOnError()) {
      RpcResponse body =
          request instanceof RpcRequest.Join
              ? new RpcResponse.Joined(0)
              : new RpcResponse.Keys(
                  request instanceof RpcRequest.ListKeys ? Map.of() : null,
                  Map.of(),
                  Map.of(),
                  0,
                  0,
                  0);
      responseBatch.add(RpcEncoder.response(call.seq(), error, body));
    } else {
      refuse(call.seq(), error, false);
    }
  }

  /** Sends an error without a body. */
  private void refuse(long seq, String error, boolean disconnect) throws InterruptedException {
    responseBatch.add(RpcEncoder.response(seq, error));
    if (disconnect) {
      throw new ConnectionRejectedException(error);
    }
  }

  private void authenticate(long seq, String token) throws InterruptedException {
    if (authenticator.authenticate(token)) {
      responseBatch.add(RpcEncoder.response(seq, ""));
    } else {
      refuse(seq, "Invalid authentication token", authenticator.hasTooManyWrongTokens());
    }
  }

  /**
   * Does not wait until the member has handled the event, so that a burst of events needs few
   * packets.
   */
  private void event(long seq, RpcRequest.Event request) throws InterruptedException {
    responseBatch.add(
        recentEvents
            .send(request, agent)
            .handle(
                (lamportTime, e) -> {
                  if (e != null) {
                    return RpcEncoder.response(seq, String.valueOf(e.getMessage()));
                  }
                  lastLamportTime = lamportTime;
                  return RpcEncoder.response(seq, "");
                }));
  }

  private void members(long seq) throws InterruptedException {
    responseBatch.add(RpcEncoder.response(seq, "", membersBody.of(agent.serf().members())));
  }

  private void keys(long seq, RpcRequest request, String operation, Supplier<KeyResult> command)
      throws InterruptedException {
    log.log(Level.INFO, () -> "agent: Initiating " + operation);
    KeyResult result = command.get();
    var body =
        new RpcResponse.Keys(
            request instanceof RpcRequest.ListKeys ? result.keys() : null,
            result.primaryKeys(),
            result.messages(),
            result.numErrors(),
            result.numNodes(),
            result.numResponses());
    responseBatch.add(RpcEncoder.response(seq, result.isSuccess() ? "" : result.summary(), body));
  }

  private void leave(long seq) throws InterruptedException {
    log.log(Level.INFO, () -> "agent.ipc: Graceful leave triggered");
    run(seq, agent::leave);
    sendAnswers();
    writeQueue.flush(LEAVE_ANSWER_TIMEOUT);
    onLeft.run();
  }

  private void stream(long seq, String type) throws InterruptedException {
    String rawPrefix = RpcRequest.StreamEvents.RAW_PREFIX;
    boolean raw = type.startsWith(rawPrefix);
    List<HandlerFilter> filters =
        HandlerFilter.parseList(raw ? type.substring(rawPrefix.length()) : type);
    require(
        filters.stream().allMatch(HandlerFilter::isValid), RpcRequest.StreamEvents.INVALID_FILTER);
    require(!streams.containsKey(seq), "Stream with given sequence exists");
    require(
        streams.size() < MAX_STREAMS, "More than " + MAX_STREAMS + " streams on one connection");
    WriteQueue.StreamQueue stream = writeQueue.newStreamQueue();
    EventFanout source = raw ? agent.rawEvents() : agent.events();
    streams.put(
        seq,
        source.add(new EventStream(seq, filters, stream, pendingQueries, channel.client(), log)));
    writeQueue.answer(RpcEncoder.response(seq, ""), stream);
  }

  private static void require(boolean condition, String error) {
    if (!condition) {
      throw new SerfException(error);
    }
  }

  private void monitor(long seq, String levelText) throws InterruptedException {
    Level level;
    try {
      level = AgentConfig.parseLogLevel(levelText);
    } catch (ConfigException e) {
      throw new SerfException("Unknown log level: " + levelText.toUpperCase(Locale.ROOT), e);
    }
    require(monitor.isEmpty(), "Monitor already exists");
    WriteQueue.StreamQueue stream = writeQueue.newStreamQueue();
    writeQueue.answer(RpcEncoder.response(seq, ""), stream);
    monitor =
        Optional.of(new Monitor(seq, log.replayAndFollow(level, new LogMonitor(seq, stream))));
  }

  private void stop(long seq) {
    EventFanout.Registration stream = streams.remove(seq);
    if (stream != null) {
      stream.cancel();
    }
    monitor.filter(running -> running.seq == seq).ifPresent(this::endMonitor);
  }

  private void endMonitor(Monitor running) {
    running.registration.cancel();
    monitor = Optional.empty();
  }

  private void query(long seq, RpcRequest.Query request) throws InterruptedException {
    var params =
        new QueryParams(
            request.filterNodes(),
            request.filterTags(),
            request.requestAck(),
            request.relayFactor(),
            request.timeout());
    require(
        openQueries.size() < MAX_QUERIES,
        "More than " + MAX_QUERIES + " queries in progress on one connection");
    Query query =
        request.event()
            ? agent.userEvent(request.name(), request.payload(), params)
            : agent.query(request.name(), request.payload(), params);
    lastLamportTime = query.lamportTime();
    WriteQueue.StreamQueue stream = writeQueue.newStreamQueue();
    query.subscribe(new QueryReplyStream(seq, stream, openQueries));
    writeQueue.answer(RpcEncoder.response(seq, ""), stream);
  }

  private void syncHandlers(long seq, RpcRequest.SyncHandlers request) throws InterruptedException {
    try {
      answer(seq, agent.podHandlers().sync(request));
    } catch (IllegalArgumentException e) {
      throw new SerfException(String.valueOf(e.getMessage()), e);
    }
  }

  private void coordinate(long seq, @Nullable Coordinate known) throws InterruptedException {
    answer(seq, new RpcResponse.Coordinate(Optional.ofNullable(known).map(RpcMembers::coordinate)));
  }

  private void compareViews(long seq) throws InterruptedException {
    var result = new ViewCollector(SpectatorConfig.of(agent.serf())).compare();
    answer(seq, RpcMembers.comparison(result));
  }

  private RpcAddressProbe probe(
      List<String> addresses, Function<List<String>, RpcAddressProbe> prober) {
    int limit = RpcRequest.ProbeAddresses.MAX_ADDRESSES;
    require(addresses.size() <= limit, "More than " + limit + " addresses");
    try {
      return prober.apply(addresses);
    } catch (IllegalArgumentException e) {
      throw new SerfException(String.valueOf(e.getMessage()), e);
    }
  }

  private RpcPortProbe probePort(RpcRequest.ProbePort request) {
    var names = Set.copyOf(request.nodes());
    require(
        names.size() <= RpcRequest.ProbePort.MAX_NODES,
        "More than " + RpcRequest.ProbePort.MAX_NODES + " nodes");
    require(request.port() != 0, "Port must be a number from 1 to 65535");
    var members =
        agent.serf().members().stream().filter(member -> names.contains(member.name())).toList();
    return portProber
        .probe(members, request.port(), request.addressTags())
        .forRequest(request.nodes(), members.stream().map(SerfMember::name).toList());
  }

  /** Ends all streams, queries and the monitor of this connection. */
  @Override
  public void close() {
    streams.values().forEach(EventFanout.Registration::cancel);
    streams.clear();
    monitor.ifPresent(this::endMonitor);
    openQueries.forEach(QueryReplyStream::cancel);
  }
}
