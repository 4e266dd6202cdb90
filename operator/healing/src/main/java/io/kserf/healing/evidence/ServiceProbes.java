package io.kserf.healing.evidence;

import io.kserf.healing.evidence.GrayFailure.Kind;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes whose rules for Services are stale or missing. An agent sends a request to the
 * canaries' Service, which leads to the canary of its own node, so no other node can cause a
 * failure. {@link EchoResults} assigns the blame. Not thread-safe.
 *
 * <ul>
 *   <li>Stale rules still serve an unchanged Service, so the leader changes the Service's port.
 *       Every kube-proxy must apply that change, so it is rare unless a kube-proxy has stopped.
 *   <li>Only a few agents are asked in each round. The health ports of all kube-proxies are probed
 *       in batches, and a node whose port falls silent is asked at once. That silence alone is no
 *       fault.
 *   <li>A node has a short time to apply a change if its kube-proxy has stopped for longer than a
 *       restart takes. Otherwise it has a long time, because it may be slow or reconnecting.
 *   <li>Nothing is probed while the Service cannot be read, because kube-proxy cannot read it
 *       either.
 * </ul>
 */
final class ServiceProbes {
  private static final Duration READ_INTERVAL = Duration.ofSeconds(4);
  private static final Duration ADDRESS_LIFETIME = Duration.ofSeconds(15);
  private static final Duration CHANGE_INTERVAL = Duration.ofMinutes(5);
  private static final Duration MIN_CHANGE_INTERVAL = Duration.ofSeconds(12);

  /** A kube-proxy that is back within this time causes no change. */
  private static final Duration CHANGE_DELAY = Duration.ofSeconds(6);

  private static final int FIRST_PORT = 20_000;

  /** A prime, so that regular changes do not return to the port that a stale node still serves. */
  private static final int PORTS = 9973;

  private static final int MIN_AGENTS_PER_ROUND = 2;
  private static final int MAX_ROUNDS_PER_SWEEP = 250;

  final EchoResults results;
  private final EchoMonitor.Effects effects;
  private final InstantSource clock;

  /** The nodes whose kube-proxies have answered the last probe by another node. */
  private final Set<Canary> seenByOthers = new HashSet<>();

  /** The nodes whose kube-proxies have answered the last probe by their own agents. */
  private final Set<Canary> seenLocally = new HashSet<>();

  private final Set<Canary> justMissed = new HashSet<>();
  private final Map<Canary, Instant> stoppedSince = new HashMap<>();
  private Optional<String> address = Optional.empty();
  private Instant addressSince;
  private boolean isRequesting;
  private @Nullable Instant lastRequest;
  private @Nullable Instant lastRead;
  private @Nullable Instant lastChange;

  ServiceProbes(EchoMonitor.Effects effects, InstantSource clock) {
    this.effects = effects;
    this.clock = clock;
    addressSince = clock.instant();
    results =
        new EchoResults(
            Kind.SERVICES_UNREACHABLE,
            "clients on %s cannot reach a Service that has changed (check kube-proxy)",
            clock);
  }

  EchoResults.Conclusion conclude(int quorum, int limit) {
    return results.conclude(quorum, limit, this::gracePeriodOf);
  }

  private Duration gracePeriodOf(Canary canary, Instant firstFailure) {
    var stopped = stoppedSince.get(canary);
    if (stopped == null) {
      return Timings.RUNNING_PROXY_GRACE;
    }
    var end =
        Instants.later(
            stopped.plus(Timings.PROXY_RESTART_TIME),
            firstFailure.plus(Timings.STOPPED_PROXY_GRACE));
    return Duration.between(firstFailure, end);
  }

  void run(EchoRound round, boolean leads) {
    var now = clock.instant();
    var answering =
        round.canaries().stream()
            .filter(it -> effects.reports().answers(it.node()))
            .collect(Collectors.toSet());
    seenByOthers.retainAll(answering);
    seenLocally.retainAll(Set.copyOf(round.canaries()));
    justMissed.retainAll(answering);
    stoppedSince.keySet().retainAll(answering);
    requestService(leads && isChangeDue(now), now);
    if (address.isEmpty() || !Instants.isWithin(lastRead, ADDRESS_LIFETIME, now)) {
      stoppedSince.replaceAll((_, _) -> now);
      return;
    }
    round.sweep(this::probeProxies);
    var urgent =
        Stream.of(results.suspects(), stoppedSince.keySet(), justMissed)
            .flatMap(Collection::stream)
            .filter(answering::contains)
            .distinct()
            .limit(PodNetworkMonitor.MAX_INVESTIGATIONS);
    int count =
        Math.max(
            MIN_AGENTS_PER_ROUND, Math.ceilDiv(round.observers().size(), MAX_ROUNDS_PER_SWEEP));
    var inTurn = round.observersFrom(round.number() * count).limit(count);
    for (var canary : Stream.concat(urgent, inTurn).distinct().toList()) {
      probe(canary, address.get());
    }
  }

  private boolean isChangeDue(Instant now) {
    boolean hasProxyStopped =
        stoppedSince.values().stream()
            .anyMatch(
                since -> since.isAfter(addressSince) && now.isAfter(since.plus(CHANGE_DELAY)));
    return !Instants.isWithin(
        lastChange,
        hasProxyStopped || address.isEmpty() ? MIN_CHANGE_INTERVAL : CHANGE_INTERVAL,
        now);
  }

  private void requestService(boolean changesPort, Instant now) {
    if (isRequesting || (!changesPort && Instants.isWithin(lastRequest, READ_INTERVAL, now))) {
      return;
    }
    isRequesting = true;
    lastRequest = now;
    if (changesPort) {
      lastChange = now;
      effects.applyCanaryService(
          FIRST_PORT + Math.floorMod(now.getEpochSecond(), PORTS), this::onService);
    } else {
      effects.readCanaryService(this::onService);
    }
  }

  private void onService(Optional<String> latest) {
    isRequesting = false;
    lastRead = clock.instant();
    if (!latest.equals(address)) {
      address = latest;
      addressSince = lastRead;
      results.restartGracePeriods();
    }
  }

  private void probeProxies(Canary observer, List<Canary> targets) {
    effects.probeEcho(
        observer.node(),
        targets.stream().map(Canary::kubeProxy).toList(),
        false,
        answer -> answer.ifPresent(answered -> onProxies(targets, answered)));
  }

  private void onProxies(List<Canary> targets, List<String> answered) {
    for (var canary : targets) {
      if (answered.contains(canary.kubeProxy())) {
        seenByOthers.add(canary);
        justMissed.remove(canary);
      } else if (seenByOthers.remove(canary)) {
        justMissed.add(canary);
      }
    }
  }

  private void probe(Canary canary, String service) {
    var start = clock.instant();
    effects.probeEcho(
        canary.node(),
        List.of(service, canary.echo(), canary.kubeProxy()),
        false,
        answer -> {
          if (answer.isPresent() && address.equals(Optional.of(service))) {
            onProbe(canary, service, answer.get(), start);
          }
        });
  }

  private void onProbe(Canary canary, String service, List<String> answered, Instant start) {
    justMissed.remove(canary);
    if (answered.contains(canary.kubeProxy())) {
      seenLocally.add(canary);
      stoppedSince.remove(canary);
    } else if (seenLocally.remove(canary)) {
      stoppedSince.put(canary, start);
    }
    if (!answered.contains(service)) {
      results.onMiss(canary, answered.contains(canary.echo()));
      return;
    }
    results.onPass(canary);
    results.suspects().forEach(suspect -> results.addWitness(suspect, canary));
    // The node has applied a later change, so its proxy has been replaced or has another port.
    if (stoppedSince.get(canary) instanceof Instant since && since.isBefore(addressSince)) {
      stoppedSince.remove(canary);
    }
  }
}
