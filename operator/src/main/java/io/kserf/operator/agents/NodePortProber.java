package io.kserf.operator.agents;

import io.kserf.operator.agents.connection.AgentConnection;
import io.kserf.operator.agents.connection.WakeSignal;
import io.kserf.operator.common.agents.AgentView;
import io.kserf.operator.common.agents.PortProbeResult;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.RpcPortProbe;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has agents probe a TCP port of nodes, such as the kubelet port. A dedicated thread regularly
 * probes the registered ports of all alive members. Thread-safe.
 */
public final class NodePortProber implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodePortProber.class);
  private static final long PROBE_INTERVAL_NANOS = Duration.ofSeconds(30).toNanos();

  /**
   * The initial delay before a port that has never answered is probed again. It doubles each time.
   */
  private static final long MIN_RETRY_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

  /** The delay before new members are probed, because many may join at once. */
  private static final Duration SETTLE = Duration.ofMillis(200);

  /** Longer than an agent's own timeout for a probe. */
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(1500);

  /**
   * If a port is silent for longer than this while its member is alive, the port is considered
   * closed to agents.
   */
  private static final long MEMORY_NANOS = Duration.ofMinutes(2).toNanos();

  private final Supplier<Collection<AgentConnection>> agents;
  private final WakeSignal wakeSignal = new WakeSignal();
  private final Thread thread = RepeatedWork.thread("port-probes", this::probeLoop);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<String, PortProbeTarget> targetsByPolicy = new ConcurrentHashMap<>();
  private volatile int probedMembers;

  /**
   * When each node last answered at all of its addresses. Agents also remember this, which helps
   * the next operator, but a replaced agent does not.
   */
  private final Map<PortProbeTarget, Map<String, Long>> lastAnswers = new ConcurrentHashMap<>();

  /** The members that were alive in the last round that completed. */
  private final Map<PortProbeTarget, Set<String>> lastRounds = new ConcurrentHashMap<>();

  // Only the probing thread uses the following fields.
  private long nextFullRound = System.nanoTime() + PROBE_INTERVAL_NANOS;
  private boolean isFailing;
  private long nextRound = nextFullRound;
  private long retryDelayNanos = MIN_RETRY_DELAY_NANOS;

  /**
   * @param agents the observers
   */
  NodePortProber(Supplier<Collection<AgentConnection>> agents) {
    this.agents = agents;
  }

  void start() {
    thread.start();
  }

  /**
   * Probes new members soon, because silence is evidence only for a port that has answered before.
   */
  void onViewChange(AgentView view) {
    if (!targetsByPolicy.isEmpty() && view.members().size() != probedMembers) {
      wakeSignal.signal();
    }
  }

  /** Sets what is probed for a policy. */
  public void register(String policy, PortProbeTarget target) {
    if (!target.equals(targetsByPolicy.put(policy, target))) {
      wakeSignal.signal();
    }
  }

  /** Stops probing for a policy. */
  public void forget(String policy) {
    targetsByPolicy.remove(policy);
  }

  /** Whether the regular probes have tried all these nodes, with or without an answer. */
  public boolean hasProbed(PortProbeTarget target, Collection<String> nodes) {
    return lastRounds.getOrDefault(target, Set.of()).containsAll(nodes);
  }

  /**
   * Has agents probe the nodes of failed members. Blocks for at most 1.5 s.
   *
   * @param nodes at most 100 node names
   * @param onFailure gets the reason for each agent that could not probe
   * @return the result for each node whose port has answered before; empty if no agent can probe
   */
  public Map<String, PortProbeResult> probe(
      PortProbeTarget target, Collection<String> nodes, Consumer<String> onFailure) {
    if (nodes.isEmpty()) {
      return Map.of();
    }
    var known = lastAnswers(target);
    var probes = askAll(target, nodes.stream().sorted().toList(), onFailure);
    long now = System.nanoTime();
    probes.forEach(probe -> probe.answeringFully().forEach(node -> known.put(node, now)));
    return PortProbeResult.count(target.port(), nodes, probes, known.keySet());
  }

  private Map<String, Long> lastAnswers(PortProbeTarget target) {
    return lastAnswers.computeIfAbsent(target, _ -> new ConcurrentHashMap<>());
  }

  /** The results of all agents that answer in time and do not run on these nodes. */
  private List<RpcPortProbe> askAll(
      PortProbeTarget target, List<String> nodes, Consumer<String> onFailure) {
    var probers =
        agents.get().stream().filter(agent -> !nodes.contains(agent.agent().name())).toList();
    var proberNames = probers.stream().map(agent -> agent.agent().name()).toList();
    var requests = new ArrayList<Callable<RpcPortProbe>>();
    for (var agent : probers) {
      var targets = PortProbeResult.targets(nodes, proberNames, agent.agent().name());
      requests.add(() -> ask(agent, target, targets));
    }
    try {
      var answers = threads.invokeAll(requests, PROBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      var probes = new ArrayList<RpcPortProbe>();
      for (int i = 0; i < answers.size(); i++) {
        var answer = answers.get(i);
        var agent = "agent " + proberNames.get(i);
        switch (answer.state()) {
          case SUCCESS -> probes.add(answer.resultNow());
          case FAILED -> onFailure.accept(agent + ": " + answer.exceptionNow().getMessage());
          case RUNNING, CANCELLED -> onFailure.accept(agent + " has not answered in time");
        }
      }
      return probes;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  private static RpcPortProbe ask(
      AgentConnection agent, PortProbeTarget target, List<String> nodes) {

    var answering = new ArrayList<String>();
    var answeringPartly = new ArrayList<String>();
    var silent = new ArrayList<String>();
    var unknown = new ArrayList<String>();
    try (var client = agent.newClient()) {
      for (int from = 0; from < nodes.size(); from += RpcRequest.ProbePort.MAX_NODES) {
        var some =
            nodes.subList(from, Math.min(from + RpcRequest.ProbePort.MAX_NODES, nodes.size()));
        var probe = client.probePort(some, target.port(), target.addressTags());
        answering.addAll(probe.answering());
        answeringPartly.addAll(probe.answeringPartly());
        silent.addAll(probe.silent());
        unknown.addAll(probe.unknown());
      }
    }
    return new RpcPortProbe(answering, answeringPartly, silent, unknown);
  }

  private void probeLoop() throws InterruptedException {
    if (wakeSignal.await(Duration.ofNanos(nextRound - System.nanoTime()))) {
      Thread.sleep(SETTLE);
      retryDelayNanos = MIN_RETRY_DELAY_NANOS;
    }
    long now = System.nanoTime();
    boolean isFullRound = now - nextFullRound >= 0;
    if (isFullRound) {
      nextFullRound = now + PROBE_INTERVAL_NANOS;
    }
    nextRound = Math.min(now + retryDelayNanos, nextFullRound);
    retryDelayNanos = Math.min(2 * retryDelayNanos, PROBE_INTERVAL_NANOS);
    if (probeMembers(isFullRound)) {
      nextRound = nextFullRound;
    }
  }

  /**
   * Probes the ports of all alive members in a full round, and otherwise only the ports that have
   * not answered yet.
   *
   * @return whether every port has answered, now or before
   */
  private boolean probeMembers(boolean isFullRound) {
    var probers = new ArrayList<>(agents.get());
    Collections.shuffle(probers);
    var view = probers.stream().flatMap(agent -> agent.report().viewIfAsked().stream()).findFirst();
    if (view.isEmpty()) {
      return targetsByPolicy.isEmpty();
    }
    var alive = view.get().alive();
    probedMembers = view.get().members().size();
    var targets = Set.copyOf(targetsByPolicy.values());
    lastAnswers.keySet().retainAll(targets);
    lastRounds.keySet().retainAll(targets);
    boolean haveAllAnswered = true;
    for (PortProbeTarget target : targets) {
      var known = lastAnswers(target);
      known.keySet().retainAll(view.get().members().keySet());
      var nodes = alive.stream().filter(node -> isFullRound || !known.containsKey(node)).toList();
      try {
        var answering = probe(nodes, target, probers);
        long now = System.nanoTime();
        answering.forEach(node -> known.put(node, now));
        nodes.forEach(
            node -> known.computeIfPresent(node, (_, at) -> now - at > MEMORY_NANOS ? null : at));
        lastRounds.put(target, Set.copyOf(alive));
        isFailing = false;
      } catch (RpcException e) {
        if (!isFailing) {
          LOG.info(
              "the regular probe of port {} has failed, and is repeated: {}",
              target.port(),
              e.getMessage());
        }
        isFailing = true;
      }
      haveAllAnswered &= known.keySet().containsAll(alive);
    }
    return haveAllAnswered;
  }

  /**
   * One agent probes all other nodes, and a second one probes the first: no node probes itself.
   *
   * @return the nodes that answer at all of their addresses
   */
  private static List<String> probe(
      List<String> nodes, PortProbeTarget target, List<AgentConnection> probers) {
    var firstProber = probers.getFirst().agent().name();
    var others = nodes.stream().filter(node -> !node.equals(firstProber)).toList();
    var answering = ask(probers.getFirst(), target, others).answeringFully();
    if (probers.size() < 2 || !nodes.contains(firstProber)) {
      return answering;
    }
    var second = ask(probers.get(1), target, List.of(firstProber));
    return Stream.concat(answering.stream(), second.answeringFully().stream()).toList();
  }

  @Override
  public void close() {
    thread.interrupt();
    threads.shutdownNow();
  }
}
