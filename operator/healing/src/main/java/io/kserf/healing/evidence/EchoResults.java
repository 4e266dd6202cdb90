package io.kserf.healing.evidence;

import io.kserf.healing.evidence.GrayFailure.Kind;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of one kind of echo probe, and the rules that assign the blame. Each probe has a
 * control, which is a small request directly to the same canary. A probe <em>fails</em> only if its
 * control is answered. Not thread-safe.
 *
 * <ul>
 *   <li>Failures count only if the probe has passed with the same canary before, or if an earlier
 *       leader has reported the fault.
 *   <li>A node is blamed if every probe has failed for a grace period, while the probe has worked
 *       for enough other nodes, the witnesses. One pass ends the blame.
 *   <li>If the probe fails on many nodes, none is blamed until {@link Timings#WIDESPREAD_COOLDOWN}
 *       after that has ended.
 * </ul>
 */
final class EchoResults {
  private final Kind kind;
  private final String symptom;
  private final InstantSource clock;
  private final Map<String, History> histories = new HashMap<>();
  private final Map<Canary, Streak> streaks = new HashMap<>();
  private List<Canary> reported = List.of();
  private @Nullable Instant lastWidespread;

  private static final class History {
    final Canary canary;
    @Nullable Instant lastPass;
    @Nullable Instant lastRepeatedFailure;

    /** Whether the node was blamed, and has not passed since. It gets no second grace period. */
    boolean wasBlamed;

    History(Canary canary) {
      this.canary = canary;
    }
  }

  /** Failures in a row. */
  private static final class Streak {
    final History history;
    final Set<Canary> witnesses = new HashSet<>();
    final Instant start;
    Instant end;
    int length;

    Streak(History history, Instant now) {
      this.history = history;
      start = now;
      end = now;
    }

    boolean hasLasted(Duration duration) {
      return length >= Investigation.STREAK
          && (history.wasBlamed || !end.isBefore(start.plus(duration)));
    }
  }

  /**
   * @param failures by node
   * @param widespread the description of a fault that affects many nodes
   */
  record Conclusion(Map<String, GrayFailure> failures, Optional<String> widespread) {}

  /**
   * @param symptom a sentence with a placeholder for the affected nodes
   */
  EchoResults(Kind kind, String symptom, InstantSource clock) {
    this.kind = kind;
    this.symptom = symptom;
    this.clock = clock;
  }

  /**
   * Follows the canaries, and takes over the faults that an earlier leader has reported.
   *
   * @param leadingSince since when this operator has been able to find faults itself
   */
  void startRound(EchoRound round, Instant leadingSince) {
    var current = Set.copyOf(round.canaries());
    histories.values().removeIf(it -> !current.contains(it.canary));
    streaks.keySet().retainAll(current);
    dropExpiredStreaks();
    for (var canary : round.canaries()) {
      histories.computeIfAbsent(canary.node(), _ -> new History(canary));
    }
    reported = round.canaries().stream().filter(it -> round.isReported(it, kind)).toList();
    for (var canary : reported) {
      if (historyOf(canary) instanceof History it
          && (it.lastPass == null || it.lastPass.isBefore(leadingSince))) {
        it.wasBlamed = true;
      }
    }
  }

  private void dropExpiredStreaks() {
    var now = clock.instant();
    streaks.values().removeIf(it -> !Timings.isRecent(it.end, now));
  }

  private @Nullable History historyOf(Canary canary) {
    return histories.get(canary.node()) instanceof History it && it.canary.equals(canary)
        ? it
        : null;
  }

  void onPass(Canary canary) {
    if (historyOf(canary) instanceof History history) {
      history.lastPass = clock.instant();
      history.wasBlamed = false;
      streaks.remove(canary);
    }
  }

  void onMiss(Canary canary, boolean isControlAnswered) {
    var history = historyOf(canary);
    if (history == null || (history.lastPass == null && !history.wasBlamed)) {
      return;
    }
    if (isControlAnswered) {
      var now = clock.instant();
      var streak = streaks.computeIfAbsent(canary, _ -> new Streak(history, now));
      streak.end = now;
      if (++streak.length > 1) {
        history.lastRepeatedFailure = now;
      }
    } else if (!history.wasBlamed) {
      streaks.remove(canary);
    }
  }

  /** Records that the probe works for another node while it fails for the suspect. */
  void addWitness(Canary suspect, Canary witness) {
    if (streaks.get(suspect) instanceof Streak streak) {
      streak.witnesses.add(witness);
    }
  }

  void restartGracePeriods() {
    streaks.values().removeIf(it -> !it.history.wasBlamed);
  }

  /** Returns the canaries to probe in every round, because they fail or must prove a recovery. */
  List<Canary> suspects() {
    var longestFirst =
        streaks.values().stream()
            .sorted(Comparator.comparing(it -> it.start))
            .map(it -> it.history.canary);
    return Stream.concat(reported.stream(), longestFirst)
        .distinct()
        .limit(PodNetworkMonitor.MAX_INVESTIGATIONS)
        .toList();
  }

  /**
   * @param quorum the number of witnesses that it takes to blame a node
   * @param limit the largest number of failing nodes that is not widespread
   * @param gracePeriod for a canary and the time of its first failure
   */
  Conclusion conclude(int quorum, int limit, BiFunction<Canary, Instant, Duration> gracePeriod) {
    var now = clock.instant();
    dropExpiredStreaks();
    // The nodes of a widespread fault are found one after another, so they count before they are
    // due.
    var failing =
        streaks.values().stream()
            .filter(it -> it.hasLasted(gracePeriod.apply(it.history.canary, it.start).dividedBy(3)))
            .toList();
    if (failing.size() > limit) {
      lastWidespread = now;
    }
    var overdue =
        failing.stream()
            .filter(it -> it.hasLasted(gracePeriod.apply(it.history.canary, it.start)))
            .toList();
    if (overdue.size() > limit) {
      return new Conclusion(
          Map.of(), Optional.of(symptom.formatted("many nodes") + ", so no node is blamed"));
    }
    var failures = new HashMap<String, GrayFailure>();
    for (var streak : overdue) {
      if (streak.witnesses.size() >= quorum
          && !Instants.isWithin(lastWidespread, Timings.WIDESPREAD_COOLDOWN, now)) {
        var node = streak.history.canary.node();
        streak.history.wasBlamed = true;
        failures.put(node, GrayFailure.of(kind, symptom.formatted(node)));
      }
    }
    return new Conclusion(failures, Optional.empty());
  }

  Optional<Instant> lastPass(String node) {
    return Optional.ofNullable(histories.get(node)).map(it -> it.lastPass);
  }

  /** Empty if the probe has never failed twice in a row. */
  Optional<Instant> lastRepeatedFailure(String node) {
    return Optional.ofNullable(histories.get(node)).map(it -> it.lastRepeatedFailure);
  }
}
