package io.kserf.connections;

import io.kserf.connections.netfilter.Connection;
import io.kserf.connections.netfilter.DataPath;
import io.kserf.connections.sync.SyncServer;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.rpc.protocol.ResetSync;
import io.kserf.swim.Address;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes this node avoids, and to which it resets its connections.
 *
 * <ul>
 *   <li>Gossip only says when to look. The decision rests on this node's own probes of the
 *       addresses that the operator has listed, and of some pods to which it has connections. One
 *       answer, however late, and even a refusal, is a sign of life.
 *   <li>Silence is counted in rounds of probes, and a round counts only if most of a few other
 *       nodes, the witnesses, answer it. So a node that is cut off, paused or short of CPU measures
 *       no silence.
 *   <li>A node whose member is unreachable or failed is avoided after {@value #ROUNDS_TO_AVOID}
 *       silent rounds.
 *   <li>Connections to a node whose member has failed are reset after {@value #ROUNDS_TO_RESET}
 *       silent rounds.
 *   <li>A node that the operator lists as degraded gets no rules, whatever its member's state.
 *       After {@value #ROUNDS_TO_AVOID} rounds in which its pods are silent, it is passed to the
 *       {@link Rebalancer}.
 *   <li>Ranges that the operator adds meanwhile get no rule until they have been silent for {@value
 *       #ROUNDS_FOR_NEW_RANGES} rounds. A range that contains another node's address is ignored.
 *   <li>Connections to a node's spared ports are left alone in every phase.
 *   <li>Nothing is done while more members are lost than alive, because this node may be cut off.
 *       Only members that have a Node count: the member of a deleted Node stays failed for a long
 *       time.
 *   <li>A node's rules are removed at its first sign of life, when the operator no longer lists it,
 *       and after {@link #RULE_LIFETIME} in any case.
 * </ul>
 *
 * <p>Thread-safe, but only one thread may call {@link #tick}.
 */
final class ResetController implements SyncServer.Receiver {
  private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);

  /** Two rounds of probes span 0.5 s. */
  private static final int ROUNDS_TO_AVOID = 2;

  /**
   * Seven rounds span 3 s, the same silence as the operator requires for a diagnosis of NodeDown.
   */
  private static final int ROUNDS_TO_RESET = 7;

  private static final int ROUNDS_FOR_NEW_RANGES = 3;

  /** By then Kubernetes has removed the node's endpoints, and its addresses may be reused. */
  static final Duration RULE_LIFETIME = Duration.ofMinutes(2);

  /** Without news from the operator for this long, its list may contain reused addresses. */
  static final Duration LIST_LIFETIME = Duration.ofMinutes(10);

  /** The probe interval for a machine that answers although its member is lost. */
  static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

  /** If the witnesses miss more rounds in a row, the silence so far proves nothing. */
  private static final int MAX_UNWITNESSED_ROUNDS = 4;

  /** Longer than the 500 ms in which a socket answers only one provocation. */
  private static final Duration SWEEP_INTERVAL = Duration.ofMillis(600);

  /** Old kernels answer 1,000 provocations per second, so many connections need many sweeps. */
  private static final int MAX_SWEEPS = 30;

  private static final int WITNESSES = 3;

  private final DataPath dataPath;
  private final Rebalancer rebalancer;
  private final Prober prober;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final Consumer<String> log;

  // All guarded by this.
  private Map<String, WatchedNode> watched = Map.of();
  private final Map<String, Member> members = new HashMap<>();
  private final Map<String, Incident> incidents = new TreeMap<>();
  private final Map<String, Integer> unreported = new HashMap<>();
  private Instant syncedAt = Instant.MIN;
  private Instant nextProbeAt = Instant.MIN;
  private List<List<WatchedNode>> rules = List.of(List.of(), List.of());

  private int unwitnessedRounds;

  /** Opens TCP connections in the background. */
  interface Prober {
    /** Calls {@code onAnswer}, on any thread, if the connection is accepted or refused. */
    void probe(Address address, Runnable onAnswer);
  }

  /** The state of a member, as the local agent reports it. */
  enum State {
    ALIVE,
    UNREACHABLE,
    FAILED
  }

  /** Another member of the cluster, with its gossip address. */
  record Member(Address address, State state) {}

  private enum Phase {
    PROBING,
    REBALANCING,
    AVOIDING,
    RESETTING,
    EXPIRED
  }

  /** A watched node whose member is lost, or that is degraded. */
  private static final class Incident {
    WatchedNode listed; // as the operator has sent it
    WatchedNode probed; // without the ranges that are ignored
    WatchedNode node; // with only the ranges that may get rules
    int newRangeRounds;
    Phase phase = Phase.PROBING;
    int silentRounds;
    Instant expiresAt = Instant.MAX;
    List<Address> sampledPods = List.of();
    boolean needsSample = true;
    @Nullable Address answeredAt;
    Instant recheckAt = Instant.MIN;
    Instant sweepAt = Instant.MAX;
    int sweeps;
    final Set<Integer> counted = new HashSet<>();

    Incident(WatchedNode listed, WatchedNode probed) {
      this.listed = listed;
      this.probed = probed;
      this.node = probed;
    }

    /** Whether this node's own rule would answer a probe of the address. */
    boolean rejects(Address address) {
      return phase == Phase.RESETTING && node.hasPod(address);
    }

    boolean hasRules() {
      return phase == Phase.AVOIDING || phase == Phase.RESETTING;
    }
  }

  /**
   * @param clock must not jump
   */
  ResetController(
      DataPath dataPath,
      Prober prober,
      InstantSource clock,
      RandomGenerator random,
      Consumer<String> log) {
    this.dataPath = dataPath;
    this.prober = prober;
    this.clock = clock;
    this.random = random;
    this.log = log;
    rebalancer = new Rebalancer(dataPath, clock);
  }

  @Override
  public synchronized ResetSync.Report sync(Map<String, WatchedNode> nodes) {
    watched = nodes;
    syncedAt = clock.instant();
    var resets = Map.copyOf(unreported);
    unreported.clear();
    notifyAll();
    return new ResetSync.Report(problem(), resets);
  }

  synchronized String problem() {
    if (members.isEmpty()) {
      return "the local agent does not answer, or knows no other member";
    }
    int alive = membersWithNode(State.ALIVE).size();
    int lost = membersWithNode(State.UNREACHABLE, State.FAILED).size();
    if (alive < 2) {
      return "too few witnesses: at least 2 other nodes must be alive, but the agent sees " + alive;
    }
    if (mayBeCutOff(alive - 1, lost + 1)) {
      return "%d of %d other nodes are lost, so after one more failure the node would assume that it is cut off: repair or delete the lost Nodes"
          .formatted(lost, alive + lost);
    }
    boolean needsWitnesses =
        incidents.values().stream()
            .anyMatch(incident -> incident.phase != Phase.EXPIRED && incident.answeredAt == null);
    return needsWitnesses && unwitnessedRounds > MAX_UNWITNESSED_ROUNDS
        ? "too few witnesses answer: check that the gossip port of the other nodes is open for TCP"
        : "";
  }

  private static boolean mayBeCutOff(int alive, int lost) {
    return lost > alive;
  }

  private List<Member> membersWithNode(State... states) {
    var wanted = List.of(states);
    return members.entrySet().stream()
        .filter(entry -> watched.containsKey(entry.getKey()))
        .map(Map.Entry::getValue)
        .filter(member -> wanted.contains(member.state()))
        .toList();
  }

  /** Replaces the members. The local member is not among them. */
  synchronized void setMembers(Map<String, Member> current) {
    members.clear();
    members.putAll(current);
    notifyAll();
  }

  /** Calls {@link #tick} whenever something may be due, until the thread is interrupted. */
  synchronized void run() throws InterruptedException {
    while (true) {
      tick();
      boolean isIdle =
          incidents.values().stream().allMatch(incident -> incident.phase == Phase.EXPIRED);
      wait(isIdle ? 0 : 50);
    }
  }

  synchronized void tick() {
    var now = clock.instant();
    updateIncidents(now);
    incidents.values().forEach(incident -> advance(incident, now));
    var wanted = List.of(nodesIn(Phase.AVOIDING, Phase.RESETTING), nodesIn(Phase.RESETTING));
    if (!wanted.equals(rules)) {
      dataPath.setRules(wanted.getFirst(), wanted.getLast());
      rules = wanted;
    }
    sweep(now);
    rebalancer.tick(nodesIn(Phase.REBALANCING));
    if (!now.isBefore(nextProbeAt)) {
      probe(now);
    }
  }

  private List<WatchedNode> nodesIn(Phase... phases) {
    return incidents.values().stream()
        .filter(incident -> incident.node.isEnforced() && List.of(phases).contains(incident.phase))
        .map(incident -> incident.node)
        .toList();
  }

  private void updateIncidents(Instant now) {
    var lost = new HashMap<String, WatchedNode>();
    members.forEach(
        (name, member) -> {
          if (watched.get(name) instanceof WatchedNode node
              && !node.isSpared()
              && (node.isDegraded() || member.state() != State.ALIVE)) {
            lost.put(name, node);
          }
        });
    if (mayBeCutOff(
            membersWithNode(State.ALIVE).size(),
            membersWithNode(State.UNREACHABLE, State.FAILED).size())
        || now.isAfter(syncedAt.plus(LIST_LIFETIME))) {
      lost.clear();
    }
    for (var incident : List.copyOf(incidents.values())) {
      var node = lost.get(incident.node.name());
      if (node == null
          || node.isEnforced() != incident.node.isEnforced()
          || !node.probes().equals(incident.node.probes())) {
        enter(incident, Phase.PROBING, now);
        incidents.remove(incident.node.name());
      } else if (!node.equals(incident.listed)) {
        // The operator has supplied the addresses of the pods, or has withdrawn some.
        incident.listed = node;
        incident.probed = withoutOtherNodes(node);
        incident.node = incident.probed.withOnlyPods(incident.node.pods()::contains);
        incident.newRangeRounds = 0;
        incident.needsSample = true;
      }
    }
    lost.forEach(
        (name, node) ->
            incidents.computeIfAbsent(name, _ -> new Incident(node, withoutOtherNodes(node))));
  }

  private WatchedNode withoutOtherNodes(WatchedNode node) {
    var others = membersWithNode(State.ALIVE);
    return node.withOnlyPods(
        range -> others.stream().map(Member::address).noneMatch(range::contains));
  }

  private void advance(Incident incident, Instant now) {
    if (incident.newRangeRounds >= ROUNDS_FOR_NEW_RANGES
        && !incident.node.equals(incident.probed)) {
      incident.node = incident.probed;
      incident.sweeps = 0;
      incident.sweepAt = incident.hasRules() ? now : Instant.MAX;
    }
    boolean hasFailed =
        members.get(incident.node.name()) instanceof Member member
            && member.state() == State.FAILED;
    Phase phase;
    if (incident.node.isDegraded()) {
      phase = incident.silentRounds >= ROUNDS_TO_AVOID ? Phase.REBALANCING : Phase.PROBING;
    } else if (!now.isBefore(incident.expiresAt)) {
      phase = Phase.EXPIRED;
    } else if (hasFailed && incident.silentRounds >= ROUNDS_TO_RESET) {
      phase = Phase.RESETTING;
    } else {
      phase = incident.silentRounds >= ROUNDS_TO_AVOID ? Phase.AVOIDING : Phase.PROBING;
    }
    enter(incident, phase, now);
  }

  private void enter(Incident incident, Phase phase, Instant now) {
    if (phase == incident.phase) {
      return;
    }
    boolean hadRules = incident.hasRules();
    incident.phase = phase;
    incident.sweeps = 0;
    incident.sweepAt = Instant.MAX;
    var name = incident.node.name();
    if (incident.hasRules()) {
      incident.sweepAt = now;
      incident.expiresAt = hadRules ? incident.expiresAt : now.plus(RULE_LIFETIME);
      report(
          incident,
          phase == Phase.AVOIDING
              ? "new connections avoid node %s, which is unreachable"
              : "resetting the connections to node %s, which is down",
          name);
    } else if (hadRules) {
      incident.expiresAt = phase == Phase.EXPIRED ? incident.expiresAt : Instant.MAX;
      report(incident, "the rules for node %s are removed", name);
    } else if (phase == Phase.REBALANCING) {
      report(incident, "rebalancing the connections that the pods of node %s do not answer", name);
    }
  }

  /** Acts on the existing connections of all incidents that are due, with one listing. */
  private void sweep(Instant now) {
    var due =
        incidents.values().stream().filter(incident -> !now.isBefore(incident.sweepAt)).toList();
    if (due.isEmpty()) {
      return;
    }
    var connections = connectionsTo(due);
    for (var incident : due) {
      var own = connections.stream().filter(it -> it.isAffectedByLossOf(incident.node)).toList();
      boolean resets = incident.phase == Phase.RESETTING;
      boolean isEnforced = incident.node.isEnforced();
      int count = 0;
      for (var connection : own) {
        if (isEnforced && !connection.isOpen() && connection.isTranslated()) {
          dataPath.rebalance(connection);
        } else if (isEnforced && resets && connection.state() != Connection.State.CLOSED) {
          dataPath.provoke(connection);
        }
        count += resets && connection.isOpen() && incident.counted.add(connection.id()) ? 1 : 0;
      }
      if (count > 0) {
        unreported.merge(incident.node.name(), count, Integer::sum);
        report(incident, "reset %d connections to node %s", count, incident.node.name());
      }
      boolean repeats = isEnforced && resets && !own.isEmpty() && ++incident.sweeps < MAX_SWEEPS;
      incident.sweepAt = repeats ? clock.instant().plus(SWEEP_INTERVAL) : Instant.MAX;
    }
  }

  private List<Connection> connectionsTo(List<Incident> some) {
    return dataPath.connections(
        connection ->
            connection.server().port() != WatchedNode.POD_PROBE_PORT
                && some.stream().anyMatch(incident -> connection.leadsTo(incident.probed)));
  }

  /** Probes the lost nodes, and then the witnesses. */
  private void probe(Instant now) {
    var due =
        incidents.values().stream()
            .filter(
                incident -> incident.phase != Phase.EXPIRED && !now.isBefore(incident.recheckAt))
            .toList();
    if (due.isEmpty()) {
      return;
    }

    var silent = new ArrayList<Incident>();
    for (var incident : due) {
      if (incident.answeredAt instanceof Address address) {
        // Only one port is probed while the machine answers, because every node does the same.
        incident.answeredAt = null;
        prober.probe(address, () -> onAnswer(incident, address));
      } else {
        silent.add(incident);
      }
    }
    samplePods(silent.stream().filter(incident -> incident.needsSample).toList());
    nextProbeAt = clock.instant().plus(PROBE_INTERVAL);
    for (var incident : silent) {
      Stream.concat(incident.node.probes().stream(), incident.sampledPods.stream())
          .filter(address -> !incident.rejects(address))
          .forEach(address -> prober.probe(address, () -> onAnswer(incident, address)));
    }
    if (!silent.isEmpty()) {
      probeWitnesses(silent);
    }
  }

  /**
   * A firewall may block all ports of a node whose pods still answer, so some pods are probed too.
   */
  private void samplePods(List<Incident> some) {
    var connections = some.isEmpty() ? List.<Connection>of() : connectionsTo(some);
    for (var incident : some) {
      incident.needsSample = false;
      incident.sampledPods =
          incident.probed.sample(
              connections.stream()
                  .filter(connection -> connection.leadsTo(incident.probed) && connection.isOpen())
                  .map(Connection::server)
                  .distinct()
                  .toList());
    }
  }

  private synchronized void onAnswer(Incident incident, Address address) {
    if (!incident.rejects(address)) {
      incident.newRangeRounds = 0;
      incident.answeredAt = address;
      incident.needsSample = true;
      incident.silentRounds = 0;
      incident.recheckAt = clock.instant().plus(RECHECK_INTERVAL);
      notifyAll();
    }
  }

  private void probeWitnesses(List<Incident> silent) {
    if (++unwitnessedRounds > MAX_UNWITNESSED_ROUNDS) {
      silent.forEach(incident -> incident.silentRounds = 0);
    }
    var alive = new ArrayList<>(membersWithNode(State.ALIVE));
    Collections.shuffle(alive, random);
    var witnesses = alive.subList(0, Math.min(WITNESSES, alive.size()));
    var targets = silent.stream().map(incident -> incident.probed).toList();
    var missing = new AtomicInteger(witnesses.size() / 2 + 1);
    for (var witness : witnesses) {
      prober.probe(
          witness.address(),
          () -> {
            if (missing.decrementAndGet() == 0) {
              onWitnessed(silent, targets);
            }
          });
    }
  }

  private synchronized void onWitnessed(List<Incident> probed, List<WatchedNode> targets) {
    unwitnessedRounds = 0;
    for (var incident : probed) {
      if (incident.answeredAt == null) {
        incident.silentRounds++;
        incident.newRangeRounds += targets.contains(incident.probed) ? 1 : 0;
      }
    }
    notifyAll();
  }

  private void report(Incident incident, String format, Object... arguments) {
    log.accept(format.formatted(arguments) + (incident.node.isEnforced() ? "" : " (dry run)"));
  }
}
