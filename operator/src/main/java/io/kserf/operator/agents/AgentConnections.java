package io.kserf.operator.agents;

import io.kserf.operator.agents.connection.AgentConnection;
import io.kserf.operator.agents.connection.BlockedPath;
import io.kserf.operator.agents.connection.ConnectionPolicy;
import io.kserf.operator.agents.connection.HandlerStats;
import io.kserf.operator.agents.connection.PollSchedule;
import io.kserf.operator.agents.connection.RpcCredentials;
import io.kserf.operator.agents.connection.TlsFiles;
import io.kserf.operator.agents.membership.DisagreementTracker;
import io.kserf.operator.agents.membership.Partitions;
import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.agents.AgentSample;
import io.kserf.operator.common.agents.AgentTimeouts;
import io.kserf.operator.common.agents.AgentView;
import io.kserf.operator.common.agents.LostMachines;
import io.kserf.operator.common.agents.ObserverSelection;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcKeys;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.RpcQueryRecord;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The connections to the agents of one SerfCluster. Thread-safe. Only {@link AgentSessions#open}
 * and {@link NodePortProber#probe} wait for the network, up to a deadline.
 */
public final class AgentConnections implements AutoCloseable {

  private static final Executor VIRTUAL_THREADS =
      task -> Thread.ofVirtual().name("agent-answers").start(task);

  /** If the cluster has more partitions than this, its keys are neither queried nor changed. */
  private static final int MAX_PARTITIONS = 8;

  /**
   * Answers of polled agents are reported in batches, because a new operator receives 100 per
   * second.
   */
  private static final Duration ANSWER_BATCH = Duration.ofSeconds(1);

  private static final int POLL_BATCHES_PER_REFRESH = 5;

  /** Every agent may respond to a query for problems, so larger clusters are queried less often. */
  private static final int QUERIED_AGENTS_PER_REFRESH = 1000;

  private final AgentTimeouts timeouts;
  private final Runnable changed;
  private final BiConsumer<String, HandlerStats> pollListener;
  private final AgentCommandExecutor agentCommandExecutor;
  private final AgentSessions sessions;
  private final KeyringClient keyringClient;

  private final NodePortProber nodePortProber;
  private final ConnectionPolicy connectionPolicy = new ConnectionPolicy();
  private final PollSchedule pollSchedule = new PollSchedule();
  private final Thread poller = RepeatedWork.thread("agent-polls", this::pollNextBatch);
  private final Thread problemFinder = RepeatedWork.thread("agent-problems", this::findProblems);
  private final DisagreementTracker disagreementTracker = new DisagreementTracker();
  private final Instant openedAt = Instant.now();
  private final SortedMap<String, AgentConnection> connections = new TreeMap<>(); // guarded by this

  /** The connections whose agents report a failed script or a blocked path. Guarded by this. */
  private final SortedMap<String, AgentConnection> withProblems = new TreeMap<>();

  private final TlsFiles files = new TlsFiles();
  private final CertificateTrustProbe certificateTrustProbe;
  private volatile List<String> controlPlaneNodes = List.of();
  private volatile Set<String> unsettled = Set.of();
  private volatile AgentReports reports = AgentReports.NONE; // written while holding this
  private List<AgentEndpoint> endpoints = List.of(); // guarded by this
  private String token = ""; // guarded by this
  private Map<String, String> zones = Map.of(); // guarded by this
  private List<AgentConnection> chosenObservers = List.of(); // guarded by this
  private boolean closed; // guarded by this
  private boolean hasUnreportedAnswers; // guarded by this
  private List<String> agentsWhenClosed = List.of(); // guarded by this

  /**
   * @param changed called when an agent's report or a command's outcome has changed: must not block
   */
  AgentConnections(
      AgentTimeouts timeouts, Runnable changed, BiConsumer<String, HandlerStats> pollListener) {
    this.pollListener = pollListener;
    this.timeouts = timeouts;
    this.changed = changed;
    this.agentCommandExecutor = new AgentCommandExecutor(this::execute, changed, System::nanoTime);
    this.sessions = new AgentSessions(this::answering, this::to, timeouts);
    this.keyringClient = new KeyringClient(this::askEachPartition, changed, Clock.systemUTC());

    this.nodePortProber = new NodePortProber(this::observers);
    this.certificateTrustProbe = new CertificateTrustProbe(this::all, changed);
    keyringClient.start();

    nodePortProber.start();
    poller.start();
    problemFinder.start();
  }

  /** When the operator started to watch this cluster. */
  public Instant openedAt() {
    return openedAt;
  }

  /**
   * Sets the current agents and their credentials. Has no effect after {@link #close}, because the
   * SerfCluster may be deleted during a reconciliation.
   *
   * @param agents must not be changed afterwards
   * @param zones the zone of each agent that has one; must not be changed afterwards
   */
  public synchronized void update(
      List<AgentEndpoint> agents, Map<String, String> zones, RpcCredentials credentials) {
    if (closed) {
      return;
    }
    files.clientFor(credentials); // Existing connections use the new files when they reconnect.
    boolean newToken = !credentials.token().equals(token);
    if (!newToken && agents.equals(endpoints) && zones.equals(this.zones)) {
      return;
    }
    token = credentials.token();
    endpoints = agents;
    this.zones = zones;
    var wanted = new HashSet<>(agents);
    var obsolete =
        connections.values().stream()
            .filter(it -> newToken || !wanted.contains(it.agent()))
            .toList();
    obsolete.forEach(this::disconnect);
    boolean wasPolling = connectionPolicy.isPolling();
    connectionPolicy.setAgentCount(agents.size());
    if (wasPolling && !connectionPolicy.isPolling()) {
      // Nothing else would end the pause between two polls, after which an agent stays connected.
      connections.values().forEach(AgentConnection::check);
    }
    var added =
        agents.stream()
            .filter(agent -> !connections.containsKey(agent.name()))
            .sorted(AgentSample.RANDOM_ORDER)
            .toList();
    added.forEach(agent -> connect(agent, credentials));
    chooseObservers();
  }

  private void disconnect(AgentConnection connection) {
    var name = connection.agent().name();
    connection.close();
    connections.remove(name);
    withProblems.remove(name);
    reports = reports.with(name, null);
  }

  private void connect(AgentEndpoint agent, RpcCredentials credentials) {
    var connection =
        new AgentConnection(
            agent,
            credentials,
            files,
            timeouts,
            connectionPolicy,
            () -> onChange(agent.name()),
            stats -> pollListener.accept(agent.name(), stats));
    connections.put(agent.name(), connection);
    reports = reports.with(agent.name(), connection.report());
    connection.start();
  }

  /**
   * Returns the names of the agents that have not accepted these credentials yet, or of all agents
   * after {@link #close}. The credentials are probed from now on, and the cluster is reconciled
   * whenever an agent accepts them.
   */
  public synchronized List<String> agentsNotAccepting(RpcCredentials credentials) {
    return closed ? agentsWhenClosed : certificateTrustProbe.agentsNotAccepting(credentials, all());
  }

  /** Sets the names of the nodes that run an API server. */
  public void setControlPlaneNodes(List<String> nodes) {
    controlPlaneNodes = List.copyOf(nodes);
  }

  /** The control plane nodes that at least one observer cannot reach. */
  List<String> suspectedControlPlaneNodes() {
    return LostMachines.suspected(controlPlaneNodes, reports.views());
  }

  /** Stops probing new credentials. */
  public void stopTrustProbe() {
    certificateTrustProbe.stop();
  }

  private synchronized List<AgentConnection> all() {
    return List.copyOf(connections.values());
  }

  /**
   * Checks immediately whether these agents still answer, because other agents report them as
   * failed.
   */
  public synchronized void verifyAlive(Collection<String> agents) {
    agents.stream()
        .map(connections::get)
        .flatMap(Stream::ofNullable)
        .forEach(AgentConnection::verifyAlive);
  }

  /** The status of each agent. */
  public AgentReports reports() {
    return reports;
  }

  /** The connection to an agent, for direct calls; empty if there is no such agent. */
  public synchronized Optional<AgentConnection> to(String agent) {
    return Optional.ofNullable(connections.get(agent));
  }

  /** Polls an agent as soon as possible, if there is such an agent. */
  public synchronized void pollNow(String agent) {
    if (connections.get(agent) instanceof AgentConnection connection) {
      connection.reconnectNow();
      connection.check();
    }
  }

  /** Polls every agent once, at a limited rate. */
  public void pollAll() {
    pollSchedule.request(reports.answeringAgents());
  }

  /**
   * Sets the agents whose pods or members are not as they should be. They are polled regularly.
   *
   * @param agents must not be changed afterwards
   */
  public void setUnsettled(Set<String> agents) {
    unsettled = agents;
  }

  private void pollNextBatch() throws InterruptedException {
    Thread.sleep(timeouts.refresh().dividedBy(POLL_BATCHES_PER_REFRESH));
    var batch = pollSchedule.nextBatch(reports);
    if (connectionPolicy.isPolling()) {
      batch.forEach(this::pollNow);
    }
  }

  /**
   * Requests polls of the agents that are known to have problems, and finds the others with one
   * Serf query. An agent responds for as long as it has a problem, so a lost packet only causes a
   * delay.
   */
  private void findProblems() throws InterruptedException {
    var observers = observers();
    if (!connectionPolicy.isPolling() || observers.isEmpty()) {
      Thread.sleep(timeouts.refresh());
      return;
    }
    pollSchedule.request(unsettled);
    pollSchedule.request(scriptProblems().keySet());
    var observer = observers.get(ThreadLocalRandom.current().nextInt(observers.size()));
    try (var client = observer.newClient()) {
      client.query(RpcQuery.forProblems(), this::onProblemResponse);
      Thread.sleep(
          timeouts
              .refresh()
              .multipliedBy(Math.ceilDiv(reports.size(), QUERIED_AGENTS_PER_REFRESH)));
    } catch (RpcException _) {
      // The observer's own connection reports why it does not answer.
      Thread.sleep(timeouts.refresh());
    }
  }

  private void onProblemResponse(RpcQueryRecord record) {
    if (record instanceof RpcQueryRecord.Response response && reports.answers(response.from())) {
      pollSchedule.request(List.of(response.from()));
    }
  }

  /** The statistics of the agents that answer and whose scripts have a problem, by agent. */
  public synchronized SortedMap<String, HandlerStats> scriptProblems() {
    var problems = new TreeMap<String, HandlerStats>();
    withProblems.forEach(
        (name, connection) -> {
          if (connection.report().answers() && connection.handlerStats().hasProblems()) {
            problems.put(name, connection.handlerStats());
          }
        });
    return problems;
  }

  /** Members about which the agents disagree. */
  public DisagreementTracker disagreements() {
    return disagreementTracker;
  }

  /** Network paths between members that do not work, as reported by observers. */
  public synchronized List<BlockedPath> blockedPaths() {
    return withProblems.values().stream()
        .flatMap(connection -> connection.blockedPaths().stream())
        .toList();
  }

  /** Sends commands to the agents. */
  public AgentCommandExecutor commands() {
    return agentCommandExecutor;
  }

  /** Sends events and queries. */
  public AgentSessions sessions() {
    return sessions;
  }

  /** Reads and changes the cluster's keys. */
  public KeyringClient keyringClient() {
    return keyringClient;
  }

  /** Lets agents probe TCP ports of nodes. */
  public NodePortProber portProber() {
    return nodePortProber;
  }

  /**
   * Sends a request to the first agent of each partition. An unreachable agent counts as a member
   * that responded with an error.
   */
  private List<RpcKeys> askEachPartition(Function<RpcClient, RpcKeys> work) {
    var first = observers().stream().findFirst().filter(this::seesAllThatAnswer);
    if (first.isPresent()) {
      return List.of(askKeys(first.get(), work));
    }
    var agents = answering();
    if (agents.isEmpty()) {
      throw new NoReachableAgentException("no agent answers");
    }
    var partitions =
        Partitions.of(
            agents.stream().map(connection -> connection.agent().name()).toList(),
            agents.stream().flatMap(agent -> agent.report().viewIfAsked().stream()).toList());
    if (partitions.size() > MAX_PARTITIONS) {
      throw new NoReachableAgentException(
          "the cluster has %d partitions, which must be joined first".formatted(partitions.size()));
    }
    return partitions.stream()
        .flatMap(
            partition ->
                agents.stream().filter(agent -> partition.contains(agent.agent().name())).limit(1))
        .map(agent -> askKeys(agent, work))
        .toList();
  }

  private boolean seesAllThatAnswer(AgentConnection observer) {
    return observer.report().view() instanceof AgentView view
        && reports.stream().allMatch(it -> !it.answers() || view.isAlive(it.agent().name()));
  }

  private RpcKeys askKeys(AgentConnection agent, Function<RpcClient, RpcKeys> work) {
    try (var client = agent.newPatientClient()) {
      return work.apply(client);
    } catch (RpcException e) {
      var why = Objects.requireNonNullElse(e.getMessage(), "no answer");
      return new RpcKeys(why, Map.of(), Map.of(), Map.of(agent.agent().name(), why), 1, 1, 1);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    keyringClient.close();

    nodePortProber.close();
    poller.interrupt();
    problemFinder.interrupt();
    connections.values().forEach(AgentConnection::close);
    if (!connections.isEmpty()) {
      agentsWhenClosed = List.copyOf(connections.keySet());
    }
    connections.clear();
    withProblems.clear();
    reports = AgentReports.NONE;
    chosenObservers = List.of();
    certificateTrustProbe.close();
    files.close();
  }

  private void execute(AgentCommand command) {
    var connection = to(command.agent()).orElse(null);
    if (connection == null) {
      return; // The agent is gone.
    }
    try (var client = connection.newPatientClient()) {
      command.execute(client);
    } catch (RpcException e) {
      if (!e.refused()) {
        connection.check();
      }
      throw e;
    }
  }

  /** The agents that answer. Observers come first, because they have answered most recently. */
  private synchronized List<AgentConnection> answering() {
    return connections.values().stream()
        .filter(connection -> connection.report().answers())
        .sorted(Comparator.comparing(connection -> connection.report().view() == null))
        .toList();
  }

  /** Agents that report their view. */
  private synchronized List<AgentConnection> observers() {
    return chosenObservers.stream().filter(agent -> agent.report().view() != null).toList();
  }

  private void onChange(String agent) {
    synchronized (this) {
      var connection = connections.get(agent);
      if (connection == null) {
        return;
      }
      var report = connection.report();
      var previous = reports.of(agent).orElseThrow();
      reports = reports.with(agent, report);
      if (previous.answers() && !report.answers()) {
        pollSchedule.onAgentLost();
      }
      boolean hasProblems =
          connection.handlerStats().hasProblems() || !connection.blockedPaths().isEmpty();
      withProblems.compute(agent, (_, _) -> hasProblems ? connection : null);

      var observers = observers();
      // With thousands of agents, choosing again after each report would cost too much.
      if (!candidate(report).equals(candidate(previous))
          && (connection.isObserver()
              || observers.size() < ObserverSelection.MAX_OBSERVERS
              || isFirstOfItsZone(connection, observers))) {
        chooseObservers();
      }
      // An observer's view has changed, so agents that were unreachable may be back.
      if (report.view() instanceof AgentView view) {
        reports.notAnswering().keySet().stream()
            .map(connections::get)
            .flatMap(Stream::ofNullable)
            .forEach(AgentConnection::reconnectNow);
        nodePortProber.onViewChange(view);
      }
      if (connectionPolicy.isPolling()
          && !connection.isObserver()
          && connection.report().answers()) {
        reportAnswersLater();
        return;
      }
    }
    changed.run();
  }

  private synchronized void reportAnswersLater() {
    if (!hasUnreportedAnswers) {
      hasUnreportedAnswers = true;
      CompletableFuture.delayedExecutor(
              ANSWER_BATCH.toMillis(), TimeUnit.MILLISECONDS, VIRTUAL_THREADS)
          .execute(this::reportAnswers);
    }
  }

  private void reportAnswers() {
    synchronized (this) {
      hasUnreportedAnswers = false;
    }
    changed.run();
  }

  /** Whether the agent answers from a zone without an observer, while another zone has several. */
  private boolean isFirstOfItsZone(AgentConnection connection, List<AgentConnection> observers) {
    var observedZones = observers.stream().map(this::zoneOf).collect(Collectors.toSet());
    return connection.report().answers()
        && observedZones.size() < observers.size()
        && !observedZones.contains(zoneOf(connection));
  }

  private String zoneOf(AgentConnection connection) {
    return zones.getOrDefault(connection.agent().name(), "");
  }

  private void chooseObservers() {
    var chosen = ObserverSelection.choose(reports.stream().map(this::candidate).toList());
    connections.forEach((name, connection) -> connection.setObserver(chosen.contains(name)));
    chosenObservers = connections.values().stream().filter(AgentConnection::isObserver).toList();
  }

  private ObserverSelection.Candidate candidate(AgentReport report) {
    var name = report.agent().name();
    return new ObserverSelection.Candidate(
        name, zones.getOrDefault(name, ""), report.answers(), report.view() != null);
  }
}
