package io.kserf.healing.evidence;

import io.kserf.healing.evidence.GrayFailure.Kind;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds the nodes whose pods exchange small packets but no large ones, as with a wrong MTU. Agents
 * take turns to send large requests to the canaries of other nodes. An agent is a witness only if
 * another canary has answered the same request. {@link EchoResults} assigns the blame. Not
 * thread-safe.
 */
final class LargePacketProbes {
  /** An observer in the suspect's own zone tells a broken node from a broken link between zones. */
  private static final int ROUNDS_PER_NEIGHBOUR = 2;

  final EchoResults results;
  private final EchoMonitor.Effects effects;

  LargePacketProbes(EchoMonitor.Effects effects, InstantSource clock) {
    this.effects = effects;
    results =
        new EchoResults(
            Kind.LARGE_PACKETS_LOST,
            "the pods of %s answer small packets, but not large ones",
            clock);
  }

  EchoResults.Conclusion conclude(int quorum, int limit) {
    return results.conclude(quorum, limit, (_, _) -> Timings.LARGE_PACKET_GRACE);
  }

  void run(EchoRound round) {
    round.sweep(this::probe);
    for (var suspect : results.suspects()) {
      var others =
          round
              .observersFrom(round.number() + suspect.node().hashCode())
              .filter(it -> !it.equals(suspect))
              .toList();
      if (others.size() < 2) {
        continue;
      }
      var observer = others.getFirst();
      if (round.number() % ROUNDS_PER_NEIGHBOUR == 0) {
        var zone = round.zoneOf(suspect);
        observer =
            others.stream()
                .filter(it -> round.zoneOf(it).equals(zone))
                .findFirst()
                .orElse(observer);
      }
      var reference = observer.equals(others.getLast()) ? others.getFirst() : others.getLast();
      probe(observer, List.of(suspect, reference));
    }
  }

  private void probe(Canary observer, List<Canary> targets) {
    send(observer, targets, true, answered -> onProbe(observer, targets, answered));
  }

  private void onProbe(Canary observer, List<Canary> targets, List<Canary> answered) {
    answered.forEach(results::onPass);
    var missed = targets.stream().filter(it -> !answered.contains(it)).toList();
    send(
        observer,
        missed,
        false,
        controls -> {
          for (var canary : missed) {
            results.onMiss(canary, controls.contains(canary));
            if (controls.contains(canary) && !answered.isEmpty()) {
              results.addWitness(canary, observer);
            }
          }
        });
  }

  private void send(
      Canary observer, List<Canary> targets, boolean large, Consumer<List<Canary>> onAnswers) {
    if (!targets.isEmpty()) {
      effects.probeEcho(
          observer.node(),
          targets.stream().map(Canary::echo).toList(),
          large,
          answer ->
              answer.ifPresent(
                  echoes ->
                      onAnswers.accept(
                          targets.stream().filter(it -> echoes.contains(it.echo())).toList())));
    }
  }
}
