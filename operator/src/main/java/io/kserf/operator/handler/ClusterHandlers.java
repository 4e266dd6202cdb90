package io.kserf.operator.handler;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.operator.agents.connection.HandlerStats;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Synchronizes the agents of one cluster with its SerfHandlers and running {@link Delivery
 * deliveries}. Each request carries everything that the agent should have, so an agent that has
 * restarted or missed a request needs no special treatment. Each node has at most one request in
 * progress, on a thread of its own. Thread-safe.
 */
public final class ClusterHandlers {
  private static final Duration MIN_PAUSE = Duration.ofMillis(10);
  private static final Duration MAX_PAUSE_WHILE_DELIVERING = Duration.ofSeconds(2);

  /**
   * The interval between polls of an agent with a lasting problem. It grows as needed to stay below
   * ten polls per second in total.
   */
  private static final Duration IDLE_PAUSE = Duration.ofSeconds(15);

  private final Agents agents;
  private final Predicate<Receiver> stillHasAddress;
  private final Consumer<ResourceID> statusChanged;
  private final Clock clock;

  // All guarded by this.
  private final Map<ResourceID, Registration> handlers = new HashMap<>();
  private final Map<String, Node> nodes = new HashMap<>();
  private final List<Delivery> deliveries = new ArrayList<>();

  /** The nodes whose polls were due while this operator was not allowed to send requests. */
  private final Set<String> postponed = new HashSet<>();

  /** The agents of the cluster. */
  interface Agents {
    /** Empty if the node has no agent. */
    Optional<AgentReport> report(String node);

    /** The number of agents that answer. */
    int answering();

    /** Whether this operator may send requests. */
    boolean isActive();

    /** Sends a request, and blocks until the agent has responded. Throws {@link RpcException}. */
    HandlerSync.Report sync(String node, Supplier<RpcRequest.SyncHandlers> request);
  }

  /**
   * The state of a selected pod.
   *
   * @param obstacle why events cannot reach the pod, if a reason is known
   * @param isReachable whether its agent delivers to it
   * @param lastFailure why its latest request failed; empty if it did not
   */
  record PodState(
      Receiver receiver,
      Optional<String> obstacle,
      boolean isReachable,
      Optional<String> lastFailure) {}

  private record Registration(Receiver.Handler handler, Set<Receiver> receivers) {}

  private static final class Node {
    final Map<String, Receiver> receivers = new HashMap<>();
    final Map<String, Long> confirmedEpochs = new HashMap<>();
    Map<String, HandlerSync.EndpointState> states = Map.of();
    Set<String> excess = Set.of();
    @Nullable RuntimeException error;
    Optional<Instant> busySince = Optional.empty();
    CompletableFuture<Boolean> nextPoll = CompletableFuture.completedFuture(true);
    boolean isConfirming;
    boolean isPolling;

    /** Whether the agent needs another request as soon as possible. */
    boolean isOutdated;
  }

  /**
   * @param stillHasAddress reads the pod from the API server, and may block or throw
   * @param statusChanged called for each SerfHandler whose pods have changed state; must not block
   */
  ClusterHandlers(
      Agents agents,
      Predicate<Receiver> stillHasAddress,
      Consumer<ResourceID> statusChanged,
      Clock clock) {
    this.agents = agents;
    this.stillHasAddress = stillHasAddress;
    this.statusChanged = statusChanged;
    this.clock = clock;
  }

  /** Adds or replaces a SerfHandler with its pods, and returns their states. */
  List<PodState> put(Receiver.Handler handler, List<SelectedPod> pods) {
    var receivers = pods.stream().map(pod -> Receiver.of(handler, pod)).toList();
    var registration = new Registration(handler, Set.copyOf(receivers));
    synchronized (this) {
      replace(handlers.put(handler.id(), registration), registration.receivers());
      return receivers.stream().map(this::stateOf).toList();
    }
  }

  synchronized void remove(ResourceID handler) {
    replace(handlers.remove(handler), Set.of());
  }

  private void replace(@Nullable Registration previous, Set<Receiver> after) {
    Set<Receiver> before = previous == null ? Set.of() : previous.receivers();
    var changed = new HashSet<String>();
    for (var receiver : before) {
      if (!after.contains(receiver)) {
        node(receiver.pod().node()).receivers.remove(receiver.id());
        changed.add(receiver.pod().node());
      }
    }
    for (var receiver : after) {
      if (!before.contains(receiver)) {
        node(receiver.pod().node()).receivers.put(receiver.id(), receiver);
        changed.add(receiver.pod().node());
      }
    }
    changed.forEach(this::pollNow);
  }

  /** Polls the agents of all nodes that have selected pods. */
  synchronized void pollAll() {
    List.copyOf(nodes.keySet()).forEach(this::pollNow);
  }

  /**
   * Polls an agent that has come back, has restarted, has a new problem with a pod, or has
   * endpoints of a previous operator.
   */
  synchronized void onAgentAnswered(String name, HandlerStats stats) {
    if (needsPoll(name, stats)) {
      pollNow(name);
    }
    if (agents.isActive()) {
      List.copyOf(postponed).forEach(this::poll);
    }
  }

  private boolean needsPoll(String name, HandlerStats stats) {
    var node = nodes.get(name);
    if (node == null) {
      return stats.hasEndpoints()
          || deliveries.stream().anyMatch(delivery -> delivery.nodes().contains(name));
    }
    return node.isOutdated
        || stats.hasEndpoints() == node.states.isEmpty()
        || (stats.hasPodProblems() && node.nextPoll.isDone());
  }

  private void pollNow(String name) {
    node(name).busySince = Optional.empty();
    poll(name);
  }

  private synchronized void poll(String name) {
    var node = node(name);
    node.isOutdated = true;
    postponed.remove(name);
    if (node.isPolling) {
      return;
    }
    if (!agentAnswers(name)) {
      if (node.receivers.isEmpty()) {
        nodes.remove(name);
      }
    } else if (agents.isActive()) {
      node.isPolling = true;
      Thread.ofVirtual().name("handlers-" + name).start(() -> synchronize(name));
    } else {
      postponed.add(name);
    }
  }

  private Node node(String name) {
    return nodes.computeIfAbsent(name, _ -> new Node());
  }

  /**
   * Chooses the receivers of a message.
   *
   * @param isTarget whether the message is meant for a node
   * @param scriptNodes the nodes whose agents run a script for the message
   * @param sendTime when a previous operator sent the message; empty if it is sent now
   * @throws ProblemException if the namespace has too many deliveries in progress
   */
  public synchronized Delivery.Plan plan(
      HandlerSync.Message message,
      Predicate<String> isTarget,
      List<String> scriptNodes,
      Optional<Instant> sendTime) {
    var interested =
        handlers.values().stream()
            .filter(registration -> registration.handler().wants(message))
            .filter(registration -> sendTime.map(registration.handler()::existedAt).orElse(true))
            .toList();
    var targets = new ArrayList<Delivery.Target>();
    var notReady = new HashSet<String>();
    var receivers =
        interested.stream()
            .flatMap(registration -> registration.receivers().stream())
            .filter(receiver -> isTarget.test(receiver.pod().node()))
            .sorted(
                Comparator.comparing((Receiver receiver) -> receiver.pod().path())
                    .thenComparing(Receiver::id))
            .toList();
    for (var receiver : receivers) {
      var pod = receiver.pod();
      if (sendTime.map(pod::mayHaveBeenReadyAt).orElse(pod.isReady())) {
        targets.add(receiver.target());
      } else {
        notReady.add(pod.uid());
      }
    }
    scriptNodes.stream()
        .filter(isTarget)
        .forEach(node -> targets.add(new Delivery.Target(node, HandlerSync.SCRIPTS, null, null)));
    long waiting =
        deliveries.stream()
            .filter(it -> it.message().namespace().equals(message.namespace()))
            .flatMap(Delivery::targets)
            .count();
    if (!message.namespace().isEmpty() && waiting + targets.size() > TenantLimits.RECEIVERS) {
      throw ProblemException.temporary(
          TenantLimits.EXCEEDED,
          "the unfinished messages of a namespace may have %d receivers in total, so this message waits for earlier ones"
              .formatted(TenantLimits.RECEIVERS));
    }
    return Delivery.Plan.of(targets, notReady.size(), !interested.isEmpty() || !targets.isEmpty());
  }

  /**
   * Starts to deliver a message. Each receiver gets its messages in the order of these calls.
   *
   * @param changed is called when the delivery has reached all agents or is over; must not block
   */
  public synchronized Delivery start(
      HandlerSync.Message message, Delivery.Plan plan, Instant deadline, Runnable changed) {
    var delivery = new Delivery(this, message, deadline, plan, changed);
    deliveries.add(delivery);
    delivery.nodes().forEach(this::pollNow);
    return delivery;
  }

  synchronized void end(Delivery delivery) {
    deliveries.remove(delivery);
  }

  /** Sends an agent its endpoints and messages, and blocks until it has responded. */
  void synchronize(String name) {
    List<Delivery> running;
    synchronized (this) {
      node(name).isOutdated = false;
      postponed.remove(name);
      running = List.copyOf(deliveries);
    }
    var report = new HandlerSync.Report(List.of(), List.of());
    RuntimeException error = null;
    try {
      report = agents.sync(name, () -> requestFor(name));
    } catch (RuntimeException e) {
      error = e;
    }
    onReport(name, report, error, running);
  }

  private synchronized RpcRequest.SyncHandlers requestFor(String name) {
    var node = node(name);
    var receivers = SyncRequests.byPriority(node.receivers.values());
    node.excess =
        receivers.stream()
            .skip(HandlerSync.MAX_ENTRIES)
            .map(Receiver::id)
            .collect(Collectors.toSet());
    var endpoints =
        receivers.stream()
            .limit(HandlerSync.MAX_ENTRIES)
            .map(
                receiver -> receiver.endpoint(node.confirmedEpochs.getOrDefault(receiver.id(), 0L)))
            .toList();
    return SyncRequests.of(
        name, endpoints, deliveries, clock.instant(), ThreadLocalRandom.current());
  }

  private synchronized void onReport(
      String name,
      HandlerSync.Report report,
      @Nullable RuntimeException error,
      List<Delivery> running) {
    var node = node(name);
    node.isPolling = false;
    var states =
        report.endpoints().stream()
            .collect(Collectors.toMap(HandlerSync.EndpointState::id, state -> state));
    node.receivers.forEach(
        (id, receiver) -> {
          if (!Objects.equals(states.get(id), node.states.get(id))
              || (error == null) != (node.error == null)) {
            statusChanged.accept(receiver.handler().id());
          }
        });
    node.states = states;
    node.error = error;
    node.confirmedEpochs.keySet().retainAll(states.keySet());
    running.forEach(delivery -> delivery.onSync(name, report.results()));
    if (!report.results().isEmpty()) {
      // Results make room for the next messages, so a long burst must not slow the polls down.
      node.busySince = Optional.empty();
    }
    confirmAddresses(name, node);
    if (node.isOutdated) {
      poll(name);
    } else {
      scheduleNextPoll(name, node);
    }
  }

  /**
   * Confirms the epochs that the agent has reported, if the pods still have their addresses. The
   * pods are read from the API server after the report, because a watch may be late.
   */
  private void confirmAddresses(String name, Node node) {
    var epochs = new HashMap<Receiver, Long>();
    node.states.forEach(
        (id, state) -> {
          if (node.receivers.get(id) instanceof Receiver receiver
              && state.epoch() != 0
              && !state.isConfirmed()
              && state.epoch() != node.confirmedEpochs.getOrDefault(id, 0L)) {
            epochs.put(receiver, state.epoch());
          }
        });
    if (!epochs.isEmpty() && !node.isConfirming) {
      node.isConfirming = true;
      Thread.ofVirtual().name("confirm-pods-" + name).start(() -> confirm(name, node, epochs));
    }
  }

  private void confirm(String name, Node node, Map<Receiver, Long> epochs) {
    var confirmed = new HashMap<String, Long>();
    try {
      epochs.forEach(
          (receiver, epoch) -> {
            if (stillHasAddress.test(receiver)) {
              confirmed.put(receiver.id(), epoch);
            }
          });
    } catch (RuntimeException _) {
      // The API server does not answer. The next poll tries again.
    }
    synchronized (this) {
      node.isConfirming = false;
      node.confirmedEpochs.putAll(confirmed);
      if (!confirmed.isEmpty()) {
        pollNow(name);
      }
    }
  }

  /** While work is pending, the delay is a quarter of the time that the work has taken so far. */
  private void scheduleNextPoll(String name, Node node) {
    var now = clock.instant();
    var timeLeft =
        deliveries.stream()
            .filter(delivery -> delivery.pendingOn(name).findAny().isPresent())
            .map(delivery -> delivery.timeLeft(now))
            .filter(Duration::isPositive)
            .min(Comparator.naturalOrder());
    boolean isBusy =
        timeLeft.isPresent()
            || node.receivers.values().stream()
                .filter(receiver -> receiver.pod().isReady() && receiver.hasAddress())
                .anyMatch(receiver -> !isConfirmed(node, receiver));
    node.busySince = isBusy ? node.busySince.or(() -> Optional.of(now)) : Optional.empty();
    node.nextPoll.cancel(false);
    if (!isBusy && node.receivers.isEmpty()) {
      nodes.remove(name);
      return;
    }
    boolean hasFailures =
        node.error != null
            || node.states.values().stream().anyMatch(state -> !state.lastFailure().isEmpty());
    if (!isBusy && !hasFailures) {
      return; // The agent's statistics will show the next problem.
    }
    long longest =
        timeLeft
            .map(ClusterHandlers::longestPauseMillis)
            .orElse(
                Math.max(IDLE_PAUSE.toMillis(), Math.min(nodes.size(), agents.answering()) * 100L));
    long pause =
        node.busySince
            .map(since -> Duration.between(since, now).toMillis() / 4)
            .map(millis -> Math.clamp(millis, MIN_PAUSE.toMillis(), longest))
            .orElse(longest);
    node.nextPoll =
        new CompletableFuture<Boolean>().completeOnTimeout(true, pause, TimeUnit.MILLISECONDS);
    var _ = node.nextPoll.thenRun(() -> poll(name));
  }

  /**
   * Polls must happen before the deadline, because a result that is read later counts as a failure.
   */
  static long longestPauseMillis(Duration untilDeadline) {
    return Math.clamp(
        untilDeadline.toMillis() / 2, MIN_PAUSE.toMillis(), MAX_PAUSE_WHILE_DELIVERING.toMillis());
  }

  private static boolean isConfirmed(Node node, Receiver receiver) {
    return node.states.get(receiver.id()) instanceof HandlerSync.EndpointState state
        && state.isConfirmed();
  }

  private PodState stateOf(Receiver receiver) {
    var node = node(receiver.pod().node());
    var obstacle = obstacle(node, receiver);
    var lastFailure =
        Optional.ofNullable(node.states.get(receiver.id()))
            .map(HandlerSync.EndpointState::lastFailure)
            .filter(why -> !why.isEmpty());
    return new PodState(
        receiver, obstacle, obstacle.isEmpty() && isConfirmed(node, receiver), lastFailure);
  }

  /** Whether a receiver's pod and SerfHandler, or the agent of a script, still exist. */
  boolean exists(Delivery.Target target) {
    return target.pod() == null
        ? agents.report(target.node()).isPresent()
        : receiverOf(target).isPresent();
  }

  private Optional<Receiver> receiverOf(Delivery.Target target) {
    return Optional.ofNullable(nodes.get(target.node()))
        .map(node -> node.receivers.get(target.endpoint()));
  }

  boolean agentAnswers(String node) {
    return agents.report(node).filter(AgentReport::answers).isPresent();
  }

  /** Why a message cannot reach a receiver at present, if a reason is known. */
  Optional<String> obstacle(Delivery.Target target) {
    return receiverOf(target)
        .map(receiver -> obstacle(node(target.node()), receiver))
        .orElseGet(() -> agentProblem(target.node()));
  }

  private Optional<String> obstacle(Node node, Receiver receiver) {
    var name = receiver.pod().node();
    if (receiver.port().isEmpty()) {
      return Optional.of(
          "the pod has no TCP port named %s: name a port of its containers, or set the SerfHandler's spec.http.port to a number"
              .formatted(receiver.handler().http().port().getStrVal()));
    }
    if (node.excess.contains(receiver.id())) {
      return Optional.of(
          "SerfHandlers select more than %d pods on node %s: use fewer SerfHandlers"
              .formatted(HandlerSync.MAX_ENTRIES, name));
    }
    if (!agentAnswers(name)) {
      return agentProblem(name);
    }
    if (node.error instanceof RuntimeException e) {
      return Optional.of(
          "the agent on node %s did not accept its list of pods: %s"
              .formatted(name, e.getMessage()));
    }
    if (!receiver.pod().isReady()) {
      return Optional.of("the pod is not ready");
    }
    var state = node.states.get(receiver.id());
    return state == null || state.portError().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "port %d does not accept connections (%s): check the SerfHandler's spec.http.port, and that the server listens on the pod's IP address"
                .formatted(receiver.port().orElseThrow(), state.portError()));
  }

  private Optional<String> agentProblem(String node) {
    return agents.report(node).isEmpty()
        ? Optional.of(
            "node %s has no agent: check spec.nodeSelector of the SerfCluster".formatted(node))
        : Optional.of("the agent on node %s does not answer the operator".formatted(node))
            .filter(_ -> !agentAnswers(node));
  }
}
