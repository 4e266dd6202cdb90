package io.kserf.healing.evidence;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Instants;
import io.kserf.rpc.protocol.RpcAddressProbe;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes and paths that work only in part. Not thread-safe.
 *
 * <ul>
 *   <li>Agents take turns to probe a batch of canaries, so that every canary is probed within
 *       {@value #ROUNDS_PER_SWEEP} rounds, and every pair eventually. On average, an agent sends at
 *       most one probe per round, whatever the size of the cluster.
 *   <li>A miss starts an {@link Investigation} of the canary's node. If the agent misses most of
 *       its batch, only one of these nodes and its own node are investigated.
 *   <li>A node whose canaries have never answered is not investigated, because it may be starting,
 *       or may be isolated on purpose.
 *   <li>If more than one canary and more than a tenth of all are silent, or {@value
 *       #MAX_INVESTIGATIONS} in any cluster, the cause is probably a NetworkPolicy or the network
 *       plugin. Then no node is blamed.
 *   <li>The {@link EchoMonitor} finds the faults that a connection to a canary does not show.
 * </ul>
 */
public final class PodNetworkMonitor {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** A standby only has to learn which canaries answer. */
  private static final Duration STANDBY_INTERVAL = Duration.ofSeconds(10);

  private static final int ROUNDS_PER_SWEEP = 10;
  private static final int ROUNDS_PER_ECHO_ROUND = 2;
  private static final int OBSERVERS = 5;
  private static final int QUORUM = 3;
  static final int MAX_INVESTIGATIONS = 20;

  private static final Duration POD_READ_INTERVAL = Duration.ofSeconds(5);

  /** An investigation without a result makes room for others after this time. */
  private static final Duration INCONCLUSIVE_AFTER = Duration.ofSeconds(90);

  private final Effects effects;
  private final InstantSource clock;
  private final EchoMonitor echoes;
  private final SortedMap<String, Investigation> investigations = new TreeMap<>();
  private final Set<Canary> answered = new HashSet<>();
  private final Map<Canary, Instant> listedAt = new HashMap<>();

  /** The UIDs of the Nodes whose canaries have answered this or an earlier operator. */
  private final Set<String> everAnswered = new HashSet<>();

  /** When a canary of each Node last answered, by the Node's UID. */
  private final Map<String, Instant> lastAnswers = new HashMap<>();

  /** The canaries that did not answer their last sweep promptly. */
  private final Set<Canary> justMissed = new HashSet<>();

  /**
   * When a canary of each Node last failed to answer two agents in a row promptly, by the Node's
   * UID.
   */
  private final Map<String, Instant> lastRepeatedMisses = new HashMap<>();

  /** The number of sweeps in a row that have missed each canary. */
  private final Map<Canary, Integer> misses = new HashMap<>();

  /** The unanswered requests of investigations, each as its prober and its suspect. */
  private final Set<List<Canary>> pending = new HashSet<>();

  private List<Canary> canaries = List.of();
  private Map<String, ? extends KnownNode> nodes = Map.of();
  private boolean leads;
  private long sweepRequests;
  private long rounds;
  private long echoRounds;
  private @Nullable Instant lastRound;
  private Instant widespreadUntil;
  private Instant investigatingSince;
  private String widespreadMessage = "";

  /**
   * No method blocks. Each callback is called later, exactly once, on the thread of the monitor.
   */
  public interface Effects extends EchoMonitor.Effects {

    /** Returns the canaries in a stable order. The list may be outdated. */
    List<Canary> canaries();

    /**
     * @param then gets an empty value if the agent has not answered within a few seconds
     */
    void probeFrom(String agent, List<String> addresses, Consumer<Optional<RpcAddressProbe>> then);

    /**
     * Reads the addresses of a node's running pods, each with a port. The most telling ones come
     * first.
     *
     * @param then gets an empty value if the request has failed
     */
    void readPodAddresses(String node, Consumer<Optional<List<String>>> then);
  }

  /**
   * @param failures by node. A node that is down has silent pods too, which the caller must rule
   *     out
   * @param widespread the description of a fault that affects many nodes
   * @param unprobed the sorted names of the nodes without a canary that has answered
   * @param unproven a sentence for each echo probe that has not passed on all nodes yet
   * @param nextIn when the next round is due
   */
  public record Result(
      Map<String, GrayFailure> failures,
      Optional<String> widespread,
      List<String> unprobed,
      List<String> unproven,
      Duration nextIn) {
    static final Result NONE =
        new Result(Map.of(), Optional.empty(), List.of(), List.of(), Duration.ofDays(1));
  }

  PodNetworkMonitor(Effects effects, InstantSource clock) {
    this.effects = effects;
    this.clock = clock;
    echoes = new EchoMonitor(effects, clock);
    widespreadUntil = clock.instant();
    investigatingSince = widespreadUntil;
  }

  /**
   * Starts the probes that are due, and concludes from those that have ended.
   *
   * @param selected the latest diagnoses of the policy's nodes, by name
   * @param healedFor the faults for which Nodes are being healed, by UID
   */
  Result observe(
      Map<String, ? extends KnownNode> selected,
      Map<String, GrayFailure.Kind> healedFor,
      boolean isLeader) {
    nodes = selected;
    var now = clock.instant();
    if (!mayInvestigate(now)) {
      investigatingSince = now;
    }
    leads = isLeader;
    followCanaries();
    investigations.values().removeIf(it -> !isInService(it.canary) || it.isCleared(now));
    var failures = conclude(now);
    if (isWidespread(failures, now)) {
      investigations.clear();
      failures.clear();
    }
    var interval = leads ? INTERVAL : STANDBY_INTERVAL;
    if (lastRound == null || !now.isBefore(lastRound.plus(interval))) {
      lastRound = now;
      sweep();
      investigations.values().forEach(this::investigate);
      if (!leads || rounds % ROUNDS_PER_ECHO_ROUND == 0) {
        var inService = canaries.stream().filter(this::isInService).toList();
        echoes.run(
            new EchoRound(echoRounds++, inService, probersFrom(0).toList(), nodes, healedFor),
            leads);
      }
      rounds++;
    }
    Optional<String> widespread = Optional.empty();
    if (now.isBefore(widespreadUntil)) {
      widespread = Optional.of(widespreadMessage);
    } else if (leads) {
      var echo = echoes.conclude(quorum(), widespreadLimit());
      widespread = echo.widespread();
      echo.failures()
          .forEach(
              (node, found) ->
                  failures.merge(
                      node, found, (first, second) -> first.degradesNode() ? first : second));
    }
    return new Result(
        failures,
        widespread,
        unprobedNodes(),
        echoes.unproven(canaries),
        Duration.between(now, lastRound.plus(interval)).plusMillis(1));
  }

  private List<String> unprobedNodes() {
    var probed = answered.stream().map(Canary::node).collect(Collectors.toSet());
    return nodes.keySet().stream().filter(name -> !probed.contains(name)).sorted().toList();
  }

  private boolean mayInvestigate(Instant now) {
    return leads && !now.isBefore(widespreadUntil);
  }

  /**
   * Returns the part of the latest result that is about one Node.
   *
   * @param healedFor selects the probe whose answers can prove a recovery
   */
  Evidence.PodNetwork evidenceOf(Node node, Optional<GrayFailure.Kind> healedFor, Result result) {
    var name = ResourceNames.nameOf(node);
    var uid = node.getMetadata().getUid();
    var failure = Optional.ofNullable(result.failures().get(name));
    var hostSilentFrom = Optional.ofNullable(investigations.get(name)).map(it -> it.hostSilentFrom);
    var failedEcho = failure.map(GrayFailure::kind).flatMap(echoes::resultsOf);
    if (failedEcho.isPresent()) {
      // The node has answered the control of that probe.
      hostSilentFrom =
          failedEcho.get().lastRepeatedFailure(name).map(it -> it.plus(Timings.EVIDENCE_LIFETIME));
    }
    var lastAnswer = Optional.ofNullable(lastAnswers.get(uid));
    var lastMiss = lastRepeatedMisses.getOrDefault(uid, investigatingSince);
    var proof = healedFor.flatMap(echoes::resultsOf);
    if (proof.isPresent()) {
      lastAnswer = proof.get().lastPass(name);
      lastMiss = Instants.later(lastMiss, proof.get().lastRepeatedFailure(name).orElse(lastMiss));
    }
    return new Evidence.PodNetwork(
        failure, hostSilentFrom, lastAnswer, Instants.later(investigatingSince, lastMiss), !leads);
  }

  private void followCanaries() {
    var latest = effects.canaries();
    if (!latest.equals(canaries)) {
      canaries = latest;
      var current = Set.copyOf(latest);
      answered.retainAll(current);
      listedAt.keySet().retainAll(current);
      latest.forEach(it -> listedAt.putIfAbsent(it, clock.instant()));
      everAnswered.retainAll(
          nodes.values().stream().map(KnownNode::uid).collect(Collectors.toSet()));
      lastAnswers.keySet().retainAll(everAnswered);
      lastRepeatedMisses.keySet().retainAll(everAnswered);
      justMissed.retainAll(current);
      misses.keySet().retainAll(current);
      investigations.values().removeIf(it -> !current.contains(it.canary));
    }
  }

  private int quorum() {
    long inService = answered.stream().filter(this::isInService).limit(QUORUM + 1).count();
    return Math.clamp(inService - 1, 2, QUORUM);
  }

  private int widespreadLimit() {
    return Math.clamp(nodes.size() / 10, 1, MAX_INVESTIGATIONS - 1);
  }

  private Map<String, GrayFailure> conclude(Instant now) {
    int quorum = quorum();
    var failures = new TreeMap<String, GrayFailure>();
    investigations.forEach(
        (node, it) -> it.conclude(quorum, now).ifPresent(found -> failures.put(node, found)));
    investigations
        .values()
        .removeIf(
            it ->
                !failures.containsKey(it.canary.node())
                    && now.isAfter(it.startedAt.plus(INCONCLUSIVE_AFTER)));
    return failures;
  }

  private boolean isWidespread(Map<String, GrayFailure> failures, Instant now) {
    var silent =
        misses.entrySet().stream()
            .filter(it -> it.getValue() >= Investigation.STREAK && isExpectedToAnswer(it.getKey()))
            .map(it -> it.getKey().node());
    var blamed =
        failures.entrySet().stream()
            .filter(it -> it.getValue().degradesNode())
            .map(Map.Entry::getKey);
    long affected =
        Stream.concat(silent, blamed)
            .distinct()
            .filter(name -> nodes.get(name) instanceof KnownNode node && node.isUp())
            .count();
    int limit = widespreadLimit();
    if (affected > limit) {
      widespreadUntil = now.plus(Timings.WIDESPREAD_COOLDOWN);
      widespreadMessage =
          "the canary pods of more than %d of %d nodes are unreachable, so no node is blamed: check the network plugin, and that NetworkPolicies allow TCP port 9 of these pods"
              .formatted(limit, nodes.size());
    }
    return now.isBefore(widespreadUntil);
  }

  /** Each batch gets the next prober in each sweep, and so meets all probers in turn. */
  private void sweep() {
    int size = canaries.size();
    int batches = Math.ceilDiv(size, RpcRequest.ProbeAddresses.MAX_ADDRESSES);
    for (int i = 0; i < Math.ceilDiv(batches, ROUNDS_PER_SWEEP); i++) {
      int batch = (int) (sweepRequests % batches);
      long turn = sweepRequests++ / batches + (long) batch * size / batches;
      var targets =
          IntStream.iterate(batch, index -> index < size, index -> index + batches)
              .mapToObj(canaries::get)
              .filter(this::isInService);
      probersFrom(turn)
          .findFirst()
          .ifPresent(prober -> sweep(prober, targets.filter(it -> !it.equals(prober)).toList()));
    }
  }

  private void sweep(Canary prober, List<Canary> targets) {
    effects.probeFrom(
        prober.node(),
        targets.stream().map(Canary::address).toList(),
        answer -> answer.ifPresent(probe -> onSweep(prober, targets, probe)));
  }

  private void onSweep(Canary prober, List<Canary> targets, RpcAddressProbe probe) {
    for (var target : targets) {
      if (nodes.get(target.node()) instanceof KnownNode node) {
        record(target, node, probe);
      }
    }
    var missed = targets.stream().filter(it -> !probe.prompt().contains(it.address())).toList();
    if (missed.size() > 1 && missed.size() * 2 > targets.size()) {
      suspect(prober, missed.getFirst());
      suspect(missed.getFirst(), prober);
    } else {
      missed.forEach(target -> suspect(target, prober));
    }
  }

  private void record(Canary canary, KnownNode node, RpcAddressProbe probe) {
    if (probe.answers(canary.address())) {
      lastAnswers.put(node.uid(), clock.instant());
      everAnswered.add(node.uid());
      answered.add(canary);
      misses.remove(canary);
    } else {
      misses.merge(canary, 1, Integer::sum);
    }
    if (probe.prompt().contains(canary.address())) {
      justMissed.remove(canary);
    } else if (!justMissed.add(canary)) {
      lastRepeatedMisses.put(node.uid(), clock.instant());
    }
    // The canary has answered an earlier operator, which must be remembered if the condition goes.
    if (ReportedCondition.showsNetworkFault(node.node())) {
      everAnswered.add(node.uid());
    }
  }

  private boolean isExpectedToAnswer(Canary canary) {
    var now = clock.instant();
    boolean hasStarted =
        now.isAfter(listedAt.getOrDefault(canary, now).plus(Timings.CANARY_STARTUP_TIME));
    return isInService(canary)
        && nodes.get(canary.node()) instanceof KnownNode node
        && (answered.contains(canary)
            || ReportedCondition.showsNetworkFault(node.node())
            || (hasStarted && everAnswered.contains(node.uid())));
  }

  private void suspect(Canary canary, Canary firstObserver) {
    var now = clock.instant();
    if (!mayInvestigate(now)
        || !isExpectedToAnswer(canary)
        || investigations.containsKey(canary.node())) {
      return;
    }
    // Broken paths must not use up the room for a node that several agents have missed.
    if (investigations.size() == MAX_INVESTIGATIONS && misses.getOrDefault(canary, 0) > 1) {
      investigations.values().stream()
          .filter(it -> it.isReachedBySome(now))
          .findFirst()
          .ifPresent(it -> investigations.remove(it.canary.node()));
    }
    if (investigations.size() < MAX_INVESTIGATIONS) {
      var investigation = new Investigation(canary, now);
      investigation.paths.put(firstObserver, new Investigation.Path());
      investigations.put(canary.node(), investigation);
      readPods(investigation);
    }
  }

  private void readPods(Investigation investigation) {
    var now = clock.instant();
    if (!now.isBefore(investigation.nextPodRead)) {
      investigation.nextPodRead = now.plus(POD_READ_INTERVAL);
      effects.readPodAddresses(
          investigation.canary.node(), pods -> pods.ifPresent(it -> investigation.onPods(it, now)));
    }
  }

  private void investigate(Investigation investigation) {
    readPods(investigation);
    chooseObservers(investigation);
    if (!investigation.knowsPods(clock.instant())) {
      return;
    }
    investigation.paths.keySet().forEach(observer -> probe(investigation, observer));
    if (canProbe(investigation.canary)) {
      probe(investigation, investigation.canary);
    } else {
      investigation.onSuspectSilent();
    }
  }

  /** An observer in the suspect's own zone tells a broken node from a broken link between zones. */
  private void chooseObservers(Investigation investigation) {
    var suspect = investigation.canary;
    var paths = investigation.paths;
    paths.keySet().removeIf(it -> !canProbe(it) || !answered.contains(it));
    if (paths.size() < OBSERVERS) {
      var candidates =
          probersFrom(suspect.node().hashCode())
              .filter(it -> !it.equals(suspect) && answered.contains(it))
              .toList();
      var neighbour = candidates.stream().filter(it -> zoneOf(it).equals(zoneOf(suspect))).limit(1);
      Stream.concat(neighbour, candidates.stream())
          .distinct()
          .filter(it -> !paths.containsKey(it))
          .limit(OBSERVERS - paths.size())
          .toList()
          .forEach(it -> paths.put(it, new Investigation.Path()));
    }
  }

  private void probe(Investigation investigation, Canary prober) {
    var request = List.of(prober, investigation.canary);
    if (pending.add(request)) {
      var pods = investigation.pods();
      var witnesses = investigation.witnessesFor(prober);
      var addresses =
          Stream.of(pods, List.of(investigation.canary.host()), witnesses)
              .flatMap(List::stream)
              .toList();
      effects.probeFrom(
          prober.node(),
          addresses,
          answer -> {
            pending.remove(request);
            answer.ifPresent(
                it -> investigation.onProbe(prober, pods, witnesses, it, clock.instant()));
          });
    }
  }

  private Stream<Canary> probersFrom(long position) {
    return LongStream.range(position, position + canaries.size())
        .mapToObj(index -> canaries.get(Math.floorMod(index, canaries.size())))
        .filter(this::canProbe);
  }

  private boolean canProbe(Canary canary) {
    return isInService(canary)
        && effects.reports().answers(canary.node())
        && nodes.get(canary.node()) instanceof KnownNode node
        && node.degradation().filter(fault -> !fault.kind().isInNodeStatus()).isEmpty();
  }

  /** Kubernetes itself keeps traffic away from a node that is not Ready. */
  private boolean isInService(Canary canary) {
    return nodes.get(canary.node()) instanceof KnownNode node && ClusterNode.isReady(node.node());
  }

  private String zoneOf(Canary canary) {
    return nodes.get(canary.node()) instanceof KnownNode node ? node.zone() : "";
  }
}
