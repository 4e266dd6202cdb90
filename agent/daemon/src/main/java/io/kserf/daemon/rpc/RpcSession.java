package io.kserf.daemon.rpc;

import io.kserf.daemon.agent.Agent;
import io.kserf.daemon.agent.AgentStats;
import io.kserf.daemon.agent.EventFanout;
import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.ConfigException;
import io.kserf.daemon.log.LogWriter;
import io.kserf.node.Query;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import io.kserf.serf.Coordinate;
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
import org.jspecify.annotations.Nullable;

/**
 * Executes the requests of one connection, one after another on the connection's thread. {@link
 * #close()} ends the streams and the monitor that they have started.
 */
final class RpcSession implements AutoCloseable {
  /** A prefix that Serf does not have: streams events before coalescing. */
  private static final String RAW_PREFIX = "raw:";

  private static final int MAX_STREAMS = 64;
  static final int MAX_QUERIES = 1024;
  private static final Duration LEAVE_ANSWER_TIMEOUT = Duration.ofSeconds(1);

  private final Agent agent;
  private final LogWriter log;
  private final RpcAuthenticator authenticator;
  private final WriteQueue writeQueue;
  private final ResponseBatch responseBatch;
  private final ClientChannel channel;
  private final Runnable onLeft;
  private final MembersBody membersBody;
  private final PortProber portProber;
  private final PendingQueries pendingQueries = new PendingQueries();
  private final Map<Long, EventFanout.Registration> streams = new HashMap<>();
  private final Set<QueryReplyStream> openQueries = ConcurrentHashMap.newKeySet();
  private Optional<Monitor> monitor = Optional.empty();

  /** Of the last event or query that was sent. The event loop writes it for events. */
  private volatile long lastLamportTime;

  private record Monitor(long seq, LogWriter.Registration registration) {}

  /**
   * @param channel identifies the client in the log
   * @param onLeft called after a leave was answered
   * @param membersBody shared by all connections
   * @param portProber shared by all connections
   */
  RpcSession(
      Agent agent,
      LogWriter log,
      RpcAuthenticator authenticator,
      WriteQueue writeQueue,
      ClientChannel channel,
      Runnable onLeft,
      MembersBody membersBody,
      PortProber portProber) {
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
   * Executes a request, and blocks until that is done. The answer may be sent together with the
   * next ones, at the latest by {@link #sendAnswers()}.
   *
   * @throws ConnectionRejectedException if the connection must be closed
   */
  void handle(RpcCall call) throws InterruptedException {
    long seq = call.seq();
    if (!isQuick(call.request())) {
      sendAnswers();
    }
    String refusal = authenticator.refusal(call.request());
    if (!refusal.isEmpty()) {
      answer(seq, refusal);
      if (authenticator.shouldClose() || call.request() instanceof RpcRequest.Unsupported) {
        throw new ConnectionRejectedException(refusal);
      }
      log.log(Level.WARN, () -> "agent.ipc: Client sending commands before auth");
      return;
    }
    if (!authenticator.allows(call.request())) {
      deny(seq, call.request());
      return;
    }
    switch (call.request()) {
      case RpcRequest.Handshake r -> answer(seq, authenticator.handshake(r));
      case RpcRequest.Auth r -> auth(seq, r);
      case RpcRequest.Members _ -> members(seq);
      case RpcRequest.MembersFiltered r when RpcMembers.matchesAll(r) -> members(seq);
      case RpcRequest.MembersFiltered r -> members(seq, r);
      case RpcRequest.Event r -> event(seq, r);
      case RpcRequest.Join r -> join(seq, r);
      case RpcRequest.Leave _ -> leave(seq);
      case RpcRequest.ForceLeave r ->
          answer(seq, attempt(() -> agent.forceLeave(r.node(), r.prune())));
      case RpcRequest.Tags r ->
          answer(seq, attempt(() -> agent.changeTags(r.deleteTags(), r.tags())));
      case RpcRequest.StreamEvents r -> stream(seq, r.type());
      case RpcRequest.Monitor r -> monitor(seq, r.logLevel());
      case RpcRequest.Stop r -> stop(seq, r.seq());
      case RpcRequest.Query r -> query(seq, r);
      case RpcRequest.Respond r ->
          answer(seq, attempt(() -> pendingQueries.respond(r.id(), r.payload())));
      case RpcRequest.InstallKey _,
          RpcRequest.UseKey _,
          RpcRequest.RemoveKey _,
          RpcRequest.ListKeys _ ->
          answer(seq, KeyCommandReply.execute(call.request(), agent.serf(), log));
      case RpcRequest.SetEncryption r ->
          answer(
              seq,
              attempt(() -> agent.serf().setEncryption(r.keys(), r.acceptClear(), r.sendClear())));
      case RpcRequest.Stats _ -> answer(seq, "", new RpcResponse.Stats(AgentStats.of(agent)));
      case RpcRequest.GetCoordinate r -> coordinate(seq, agent.serf().coordinate(r.node()));
      case RpcRequest.ProbePort r -> probePort(seq, r);
      case RpcRequest.CompareViews _ -> compareViews(seq);
      case RpcRequest.LamportTime _ -> answer(seq, "", new RpcResponse.Sent(lastLamportTime));
      case RpcRequest.SyncHandlers r -> syncHandlers(seq, r);
      case RpcRequest.Unsupported r -> {
        answer(seq, "Unsupported command");
        throw new ConnectionRejectedException("command '" + r.command() + "' not recognized");
      }
    }
  }

  /** Whether earlier answers may wait to be sent together with this one. */
  private static boolean isQuick(RpcRequest request) {
    return switch (request) {
      case RpcRequest.Members _, RpcRequest.MembersFiltered _, RpcRequest.Event _ -> true;
      default -> false;
    };
  }

  /** Sends all waiting answers. Call it before reading, because the client may wait for them. */
  void sendAnswers() throws InterruptedException {
    responseBatch.send();
  }

  /** Denies a request. For some commands Serf's clients expect a body even after an error. */
  private void deny(long seq, RpcRequest request) throws InterruptedException {
    switch (request) {
      case RpcRequest.Join _ -> answer(seq, RpcAuthenticator.DENIED, new RpcResponse.Joined(0));
      case RpcRequest.InstallKey _,
          RpcRequest.UseKey _,
          RpcRequest.RemoveKey _,
          RpcRequest.ListKeys _ ->
          answer(seq, KeyCommandReply.refused(request, RpcAuthenticator.DENIED));
      default -> answer(seq, RpcAuthenticator.DENIED);
    }
  }

  private void answer(long seq, String error) throws InterruptedException {
    responseBatch.add(RpcEncoder.response(seq, error));
  }

  private void answer(long seq, String error, RpcResponse body) throws InterruptedException {
    responseBatch.add(RpcEncoder.response(seq, error, body));
  }

  private void answer(long seq, KeyCommandReply answer) throws InterruptedException {
    answer(seq, answer.error(), answer.body());
  }

  /** Runs a command. Returns the error for the client, or an empty text. */
  private static String attempt(Runnable command) {
    try {
      command.run();
      return "";
    } catch (SwimException | SerfException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private void auth(long seq, RpcRequest.Auth request) throws InterruptedException {
    String error = authenticator.authenticate(request);
    answer(seq, error);
    if (!error.isEmpty() && authenticator.shouldClose()) {
      throw new ConnectionRejectedException(error);
    }
  }

  /**
   * Does not wait until the member has handled the event, so that a burst of events needs few
   * packets.
   */
  private void event(long seq, RpcRequest.Event request) throws InterruptedException {
    responseBatch.add(
        agent
            .userEvent(request.name(), request.payload(), request.coalesce())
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

  private void members(long seq, RpcRequest.MembersFiltered filter) throws InterruptedException {
    List<SerfMember> members = RpcMembers.filter(agent.serf().members(), filter);
    answer(seq, "", new RpcResponse.MemberList(RpcMembers.of(members)));
  }

  private void join(long seq, RpcRequest.Join request) throws InterruptedException {
    int contacted = 0;
    String error = "";
    try {
      contacted = agent.join(request.existing(), request.replay());
    } catch (SwimException | SerfException e) {
      error = String.valueOf(e.getMessage());
    }
    answer(seq, error, new RpcResponse.Joined(contacted));
  }

  private void leave(long seq) throws InterruptedException {
    log.log(Level.INFO, () -> "agent.ipc: Graceful leave triggered");
    String error = attempt(agent::leave);
    answer(seq, error);
    if (error.isEmpty()) {
      sendAnswers();
      writeQueue.flush(LEAVE_ANSWER_TIMEOUT);
      onLeft.run();
    }
  }

  private void stream(long seq, String type) throws InterruptedException {
    boolean raw = type.startsWith(RAW_PREFIX);
    List<HandlerFilter> filters =
        HandlerFilter.parseList(raw ? type.substring(RAW_PREFIX.length()) : type);
    if (!filters.stream().allMatch(HandlerFilter::isValid)) {
      answer(seq, "Invalid event filter");
    } else if (streams.containsKey(seq)) {
      answer(seq, "Stream with given sequence exists");
    } else if (streams.size() >= MAX_STREAMS) {
      answer(seq, "More than " + MAX_STREAMS + " streams on one connection");
    } else {
      WriteQueue.StreamQueue stream = writeQueue.newStreamQueue();
      EventFanout source = raw ? agent.rawEvents() : agent.events();
      streams.put(
          seq,
          source.add(new EventStream(seq, filters, stream, pendingQueries, channel.client(), log)));
      writeQueue.answer(RpcEncoder.response(seq, ""), stream);
    }
  }

  private void monitor(long seq, String levelText) throws InterruptedException {
    Level level;
    try {
      level = AgentConfig.parseLogLevel(levelText);
    } catch (ConfigException e) {
      answer(seq, "Unknown log level: " + levelText.toUpperCase(Locale.ROOT));
      return;
    }
    if (monitor.isPresent()) {
      answer(seq, "Monitor already exists");
      return;
    }
    WriteQueue.StreamQueue stream = writeQueue.newStreamQueue();
    writeQueue.answer(RpcEncoder.response(seq, ""), stream);
    monitor =
        Optional.of(new Monitor(seq, log.replayAndFollow(level, new LogMonitor(seq, stream))));
  }

  private void stop(long seq, long stopped) throws InterruptedException {
    EventFanout.Registration stream = streams.remove(stopped);
    if (stream != null) {
      stream.cancel();
    }
    monitor.filter(running -> running.seq == stopped).ifPresent(this::endMonitor);
    answer(seq, "");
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
    if (openQueries.size() >= MAX_QUERIES) {
      answer(seq, "More than " + MAX_QUERIES + " queries under way on one connection");
      return;
    }
    WriteQueue.StreamQueue stream = writeQueue.newStreamQueue();
    String error =
        attempt(
            () ->
                startQuery(request, params)
                    .subscribe(new QueryReplyStream(seq, stream, openQueries)));
    if (error.isEmpty()) {
      writeQueue.answer(RpcEncoder.response(seq, ""), stream);
    } else {
      answer(seq, error);
    }
  }

  private Query startQuery(RpcRequest.Query request, QueryParams params) {
    Query query =
        request.event()
            ? agent.userEvent(request.name(), request.payload(), params)
            : agent.query(request.name(), request.payload(), params);
    lastLamportTime = query.lamportTime();
    return query;
  }

  private void syncHandlers(long seq, RpcRequest.SyncHandlers request) throws InterruptedException {
    try {
      answer(seq, "", agent.podHandlers().sync(request));
    } catch (IllegalArgumentException e) {
      answer(seq, String.valueOf(e.getMessage()));
    }
  }

  private void coordinate(long seq, @Nullable Coordinate known) throws InterruptedException {
    var coordinate = Optional.ofNullable(known).map(RpcMembers::coordinate);
    answer(seq, "", new RpcResponse.Coordinate(coordinate));
  }

  private void compareViews(long seq) throws InterruptedException {
    try {
      var result = new ViewCollector(SpectatorConfig.of(agent.serf())).compare();
      answer(seq, "", new RpcResponse.ViewsCompared(RpcMembers.comparison(result)));
    } catch (SerfException e) {
      answer(seq, String.valueOf(e.getMessage()));
    }
  }

  private void probePort(long seq, RpcRequest.ProbePort request) throws InterruptedException {
    var names = Set.copyOf(request.nodes());
    if (names.size() > RpcRequest.ProbePort.MAX_NODES) {
      answer(seq, "More than " + RpcRequest.ProbePort.MAX_NODES + " nodes");
    } else if (request.port() == 0) {
      answer(seq, "Port takes a number from 1 to 65535");
    } else {
      var members =
          agent.serf().members().stream().filter(member -> names.contains(member.name())).toList();
      answer(
          seq,
          "",
          new RpcResponse.PortProbed(
              portProber.probe(members, request.port(), request.addressTags())));
    }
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
