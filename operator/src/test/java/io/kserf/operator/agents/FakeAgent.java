package io.kserf.operator.agents;

import io.kserf.operator.agents.connection.RpcCredentials;
import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcPortProbe;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcRequestReader;
import io.kserf.rpc.protocol.RpcResponse;
import io.kserf.rpc.tls.TlsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * An agent as the operator sees it: Serf's RPC on loopback, and a list of members that the test
 * sets. Streams report each change of it.
 */
public final class FakeAgent implements AutoCloseable {
  private final String name;
  private final String token;
  private final ServerSocket server;
  private final Optional<TlsServer> tls;
  private final List<FakeAgentConnection> clients = new CopyOnWriteArrayList<>();
  private final List<RpcRequest> requests = new CopyOnWriteArrayList<>();
  private volatile List<RpcMember> members = List.of();
  private volatile CountDownLatch hanging = new CountDownLatch(0);
  private volatile CountDownLatch holding = new CountDownLatch(0);
  private volatile String refusal = "";
  private volatile String unreachable = "";
  private volatile boolean losesAnswers;
  private volatile Runnable onMessage = () -> {};
  private volatile boolean cutsAnswers;
  private final AtomicInteger received = new AtomicInteger();
  private volatile Duration pause = Duration.ZERO;

  private volatile List<RpcQueryRecord> answers = List.of();
  private volatile Set<String> reachable = Set.of();
  private volatile Set<String> partlyReachable = Set.of();
  private final Set<String> answeredProbes = ConcurrentHashMap.newKeySet();
  private volatile Map<String, String> udpFailures = Map.of();

  private volatile Map<String, Integer> keys = Map.of();
  private volatile Map<String, String> handlerFailures = Map.of();
  private volatile Function<RpcRequest.SyncHandlers, HandlerSync.Report> handlers =
      _ -> new HandlerSync.Report(List.of(), List.of());
  private volatile boolean hasEndpoints;
  private volatile BooleanSupplier hasPodProblems = () -> false;
  private volatile FakeKeys keyrings = new FakeKeys();
  private final AtomicInteger connections = new AtomicInteger();

  private FakeAgent(String name, String token, ServerSocket server, Optional<TlsServer> tls) {
    this.tls = tls;
    this.name = name;
    this.token = token;
    this.server = server;
  }

  /** The operator's credentials for agents without TLS. */
  static RpcCredentials credentials(String token) {
    return new RpcCredentials(token, "", "", "", "");
  }

  /** On some port of 127.0.0.1. */
  public static FakeAgent start(String name, String token) {
    return start(name, token, "127.0.0.1", 0);
  }

  /** As above, with TLS. */
  public static FakeAgent start(String name, String token, TlsServer tls) {
    return start(name, token, "127.0.0.1", 0, Optional.of(tls));
  }

  public static FakeAgent start(String name, String token, String address, int port) {
    return start(name, token, address, port, Optional.empty());
  }

  /** At this port of this address of loopback. */
  public static FakeAgent start(
      String name, String token, String address, int port, Optional<TlsServer> tls) {
    try {
      var server = new ServerSocket();
      server.setReuseAddress(true);
      server.bind(new InetSocketAddress(InetAddress.getByName(address), port));
      var agent = new FakeAgent(name, token, server, tls);
      agent.sees(alive(name));
      Thread.ofVirtual().start(agent::accept);
      return agent;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static RpcMember alive(String name) {
    return member(name, "alive", Map.of());
  }

  public static RpcMember failed(String name) {
    return member(name, "failed", Map.of());
  }

  public static RpcMember member(String name, String status, Map<String, String> tags) {
    return new RpcMember(
        name, new byte[] {10, 0, 0, 1}, 7946, tags, status, "", 1, 5, 2, 2, 5, 4, false);
  }

  public AgentEndpoint agent() {
    return new AgentEndpoint(name, address(), "1", tls.isPresent());
  }

  public String address() {
    var ip = server.getInetAddress().getHostAddress();
    return (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + server.getLocalPort();
  }

  /** How many connections were made to it so far. */
  public int connections() {
    return connections.get();
  }

  /** How many connections there are to it now. */
  public int connected() {
    return clients.size();
  }

  /** Every request but handshakes and authentications. */
  public List<RpcRequest> requests() {
    return List.copyOf(requests);
  }

  /** How many requests it has received, whether answered or not. */
  int received() {
    return received.get();
  }

  public <T extends RpcRequest> List<T> requests(Class<T> type) {
    return requests.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Replaces its members; streams report all of them. */
  public void sees(RpcMember... now) {
    members = List.of(now);
    stream(new RpcEvent.Members("member-update", members));
  }

  /**
   * Replaces its members; streams report only the changed one.
   *
   * @param now is not copied
   */
  public void seesChange(List<RpcMember> now, RpcMember changed) {
    members = now;
    stream(new RpcEvent.Members("member-" + changed.status(), List.of(changed)));
  }

  /** Changes the members as if the event had been dropped. */
  public void seesWithoutEvent(List<RpcMember> all) {
    members = List.copyOf(all);
  }

  /** Sets the nodes that answer its port probes. */
  public void reaches(String... nodes) {
    reaches(Set.of(nodes));
  }

  public void reaches(Set<String> nodes) {
    reachable = nodes;
  }

  /** Sets the nodes whose second address never answers it. */
  void missesSecondAddressOf(String... nodes) {
    partlyReachable = Set.of(nodes);
  }

  /** As if the agent had restarted. */
  void forgetsProbes() {
    answeredProbes.clear();
  }

  private RpcPortProbe probe(List<String> nodes) {
    var answering = nodes.stream().filter(reachable::contains).toList();
    answeredProbes.addAll(answering);
    answeredProbes.removeAll(partlyReachable);
    return new RpcPortProbe(
        answering,
        answering.stream().filter(partlyReachable::contains).toList(),
        nodes.stream()
            .filter(node -> answeredProbes.contains(node) && !answering.contains(node))
            .toList());
  }

  /** Sets the keys that it reports, in base64. Without any it reports that encryption is off. */
  public void reportsKeys(String... held) {
    keys = Arrays.stream(held).collect(Collectors.toMap(key -> key, key -> 1));
  }

  /** Sets the keyrings of its cluster, which key requests change. */
  public void usesKeyrings(FakeKeys kept) {
    keyrings = kept;
  }

  /** Answers nothing until {@link #wakes}, and keeps its connections. */
  public void hangs() {
    hanging = new CountDownLatch(1);
  }

  public void wakes() {
    hanging.countDown();
  }

  /** Accepts user events, and answers when {@link #letsEventsGo} is called. */
  public void holdsEvents() {
    holding = new CountDownLatch(1);
  }

  public void letsEventsGo() {
    holding.countDown();
  }

  /** Answers every join with this error; an empty text is success. */
  public void joinsWith(String error) {
    unreachable = error;
  }

  /** Waits this long before each answer. */
  public void answersAfter(Duration each) {
    pause = each;
  }

  /** Closes each connection in the middle of its first answer after the handshake. */
  public void cutsAnswers(boolean cuts) {
    cutsAnswers = cuts;
  }

  /** Refuses every user event and query with this text. */
  public void refuses(String text) {
    refusal = text;
  }

  /** Accepts user events, and closes the connection instead of answering. */
  public void losesAnswers(boolean loses) {
    losesAnswers = loses;
  }

  /** Sets a task that runs for each user event or query, before it is answered. */
  public void onMessage(Runnable task) {
    onMessage = task;
  }

  /** Sets the records with which it answers every query at once. */
  public void answers(RpcQueryRecord... replies) {
    answers = List.of(replies);
  }

  public void dropConnections() {
    clients.forEach(FakeAgentConnection::close); // Each leaves the list when its thread notices.
  }

  @Override
  public void close() {
    wakes();
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    dropConnections();
  }

  private void accept() {
    try {
      while (true) {
        var socket = server.accept();
        connections.incrementAndGet();
        Thread.ofVirtual().start(() -> admit(socket));
      }
    } catch (IOException e) {
      // Closed by the test.
    }
  }

  private void admit(Socket accepted) {
    try (accepted) {
      var client =
          new FakeAgentConnection(tls.isPresent() ? tls.get().handshake(accepted) : accepted);
      clients.add(client);
      if (server
          .isClosed()) { // The connection was accepted earlier, and is not among those that were
        // closed.
        client.close();
      }
      serve(client);
    } catch (IOException e) {
      // The client has no valid certificate.
    }
  }

  private void serve(FakeAgentConnection client) {
    try (client) {
      var calls = new RpcRequestReader(client.socket.getInputStream());
      for (var call = calls.next(); call.isPresent(); call = calls.next()) {
        received.incrementAndGet();
        hanging.await();
        Thread.sleep(pause);
        client.cut = cutsAnswers && !(call.get().request() instanceof RpcRequest.Handshake);
        answer(client, call.get());
      }
    } catch (IOException e) {
      // The client or the test closed it.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      clients.remove(client);
    }
  }

  private void answer(FakeAgentConnection client, RpcCall call)
      throws IOException, InterruptedException {
    long seq = call.seq();
    if (!(call.request() instanceof RpcRequest.Handshake)
        && !(call.request() instanceof RpcRequest.Auth)) {
      requests.add(call.request());
    }
    if (call.request() instanceof RpcRequest.Event) {
      holding.await();
    }
    if (call.request() instanceof RpcRequest.Event || call.request() instanceof RpcRequest.Query) {
      onMessage.run();
    }
    switch (call.request()) {
      case RpcRequest.Auth auth ->
          client.write(
              RpcEncoder.response(
                  seq, auth.authKey().equals(token) ? "" : "Invalid authentication token"));
      case RpcRequest.Members all ->
          client.write(RpcEncoder.response(seq, "", new RpcResponse.MemberList(members)));
      case RpcRequest.MembersFiltered some ->
          client.write(RpcEncoder.response(seq, "", new RpcResponse.MemberList(matching(some))));

      case RpcRequest.Query query -> query(client, seq);
      case RpcRequest.ProbePort probePort ->
          client.write(RpcEncoder.response(seq, "", probe(probePort.nodes())));
      case RpcRequest.Stats stats ->
          client.write(
              RpcEncoder.response(
                  seq,
                  "",
                  new RpcResponse.Stats(
                      Map.of(
                          "agent",
                          Map.of("name", name),
                          "udp_failures",
                          udpFailures,
                          "handler_failures",
                          handlerFailures,
                          "handlers",
                          handlerStats()))));
      case RpcRequest.SyncHandlers sync -> {
        hasEndpoints = !sync.endpoints().isEmpty();
        client.write(RpcEncoder.response(seq, "", handlers.apply(sync)));
      }
      case RpcRequest.Join join ->
          client.write(
              RpcEncoder.response(
                  seq, unreachable, new RpcResponse.Joined(join.existing().size())));
      case RpcRequest.StreamEvents stream -> {
        client.write(RpcEncoder.response(seq, ""));
        client.streams.add(seq);
      }
      case RpcRequest.ListKeys list -> client.write(keys(seq));
      case RpcRequest.InstallKey install ->
          client.write(
              FakeKeys.response(
                  seq,
                  keyrings.execute(new KeyOperation(KeyOperation.Type.INSTALL, install.key()))));
      case RpcRequest.UseKey use ->
          client.write(
              FakeKeys.response(
                  seq, keyrings.execute(new KeyOperation(KeyOperation.Type.USE, use.key()))));
      case RpcRequest.RemoveKey remove ->
          client.write(
              FakeKeys.response(
                  seq, keyrings.execute(new KeyOperation(KeyOperation.Type.REMOVE, remove.key()))));
      case RpcRequest.SetEncryption set ->
          client.write(RpcEncoder.response(seq, keyrings.setEncryption(name, set)));
      case RpcRequest.Event _ -> event(client, seq);
      case RpcRequest.LamportTime _ ->
          client.write(
              RpcEncoder.response(
                  seq, "", new RpcResponse.Sent(requests(RpcRequest.Event.class).size())));
      default -> client.write(RpcEncoder.response(seq, ""));
    }
  }

  private Map<String, String> handlerStats() {
    if (hasPodProblems.getAsBoolean()) {
      return Map.of("pods", "1", "pod_problems", "true");
    }
    return hasEndpoints ? Map.of("pods", "1") : Map.of();
  }

  private List<RpcMember> matching(RpcRequest.MembersFiltered filter) {
    return members.stream()
        .filter(member -> filter.status().isEmpty() || member.status().matches(filter.status()))
        .filter(member -> filter.name().isEmpty() || member.name().matches(filter.name()))
        .filter(
            member ->
                filter.tags().entrySet().stream()
                    .allMatch(
                        tag ->
                            member.tags().getOrDefault(tag.getKey(), "").matches(tag.getValue())))
        .toList();
  }

  private void query(FakeAgentConnection client, long seq) throws IOException {
    if (!refusal.isEmpty()) {
      client.write(RpcEncoder.response(seq, refusal));
      return;
    }
    client.write(RpcEncoder.response(seq, ""));
    for (var answer : answers) {
      client.write(RpcEncoder.response(seq, "", answer));
    }
  }

  private byte[] keys(long seq) {
    var listed = keyrings.list();
    if (listed.numNodes() > 0) {
      return RpcEncoder.response(seq, "", listed);
    }
    var held = keys;
    return held.isEmpty()
        ? RpcEncoder.response(
            seq,
            "1/1 nodes reported failure",
            new RpcResponse.Keys(
                Map.of(), Map.of(), Map.of(name, "encryption not enabled"), 1, 1, 1))
        : RpcEncoder.response(seq, "", new RpcResponse.Keys(held, held, Map.of(), 0, 1, 1));
  }

  private void event(FakeAgentConnection client, long seq) throws IOException {
    if (!refusal.isEmpty()) {
      client.write(RpcEncoder.response(seq, refusal));
    } else if (losesAnswers) {
      client.close();
    } else {
      client.write(RpcEncoder.response(seq, ""));
    }
  }

  /** Sets the code that delivers to pods. */
  public void deliversWith(Function<RpcRequest.SyncHandlers, HandlerSync.Report> delivery) {
    handlers = delivery;
  }

  public void reportsPodProblemsIf(BooleanSupplier condition) {
    hasPodProblems = condition;
  }

  /** Loses its connections and its list of pods. */
  public void restarts() {
    hasEndpoints = false;
    dropConnections();
  }

  public void reportsFailedScripts(Map<String, String> reasonByScript) {
    handlerFailures = reasonByScript;
  }

  /** Makes the agent's statistics report that UDP packets to this member are lost. */
  public void failsToReachByUdp(String member) {
    udpFailures = Map.of(member, "5");
  }

  private void stream(RpcEvent record) {
    for (var client : clients) {
      for (long seq : client.streams) {
        try {
          client.write(RpcEncoder.response(seq, "", record));
        } catch (IOException e) {
          client.close();
        }
      }
    }
  }
}
