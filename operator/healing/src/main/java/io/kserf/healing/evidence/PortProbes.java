package io.kserf.healing.evidence;

import io.kserf.operator.common.agents.PortProbeResult;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Asks the agents repeatedly to probe the machines of lost members, and tracks how long each
 * machine has been silent. Not thread-safe.
 */
final class PortProbes {

  private final EvidenceCollector.Effects effects;
  private final InstantSource clock;
  private final Map<String, Probe> probes = new HashMap<>();
  private List<String> wanted = List.of();
  private boolean isRunning;
  private @Nullable Instant lastStart;

  /**
   * @param silentSince the start of the first unanswered probe in a row; the end of this probe if
   *     it was answered
   */
  private record Probe(PortProbeResult result, Instant silentSince, Instant endedAt) {}

  PortProbes(EvidenceCollector.Effects effects, InstantSource clock) {
    this.effects = effects;
    this.clock = clock;
  }

  /** Sets the nodes to probe, forgets all others, and starts a probe if one is due. */
  void request(List<String> nodes) {
    boolean hasNewNodes = !wanted.containsAll(nodes);
    wanted = nodes;
    probes.keySet().retainAll(nodes);
    var now = clock.instant();
    if (!nodes.isEmpty()
        && !isRunning
        && (hasNewNodes || !Instants.isWithin(lastStart, Timings.PROBE_INTERVAL, now))) {
      isRunning = true;
      lastStart = now;
      effects.probe(nodes, results -> onResults(results, now));
    }
  }

  private void onResults(Map<String, PortProbeResult> results, Instant startedAt) {
    isRunning = false;
    var now = clock.instant();
    probes.keySet().retainAll(results.keySet());
    results.forEach((node, result) -> record(node, result, startedAt, now));
  }

  private void record(String node, PortProbeResult result, Instant startedAt, Instant now) {
    var silent = fresh(node, startedAt).filter(last -> last.result().answered() == 0);
    if (silent.isPresent() && result.answered() > 0) {
      effects.reconnect(node); // Gossip may need longer to notice that the node is back.
    }
    var silentSince = silent.map(Probe::silentSince).orElse(startedAt);
    if (wanted.contains(node)) {
      probes.put(node, new Probe(result, result.answered() == 0 ? silentSince : now, now));
    }
  }

  /** Discards all results, so that silence is measured from the next probe. */
  void clear() {
    probes.clear();
  }

  /** The latest probe of a node; empty if there is no recent one. */
  Optional<Evidence.Port> of(String node) {
    return fresh(node, clock.instant())
        .map(
            probe ->
                new Evidence.Port(
                    probe.result(), Duration.between(probe.silentSince(), probe.endedAt())));
  }

  private Optional<Probe> fresh(String node, Instant now) {
    return Optional.ofNullable(probes.get(node))
        .filter(probe -> now.isBefore(probe.endedAt().plus(Timings.PROBE_LIFETIME)));
  }
}
