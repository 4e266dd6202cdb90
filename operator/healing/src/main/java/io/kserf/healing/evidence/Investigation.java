package io.kserf.healing.evidence;

import io.kserf.healing.evidence.GrayFailure.Kind;
import io.kserf.operator.common.util.Instants;
import io.kserf.rpc.protocol.RpcAddressProbe;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The probes of one suspect node by a few observers, and the rules that assign the blame. Not
 * thread-safe.
 *
 * <ul>
 *   <li>Silence counts only if its observer reaches most of the other observers' canaries at the
 *       same time.
 *   <li>A path is silent if neither the canary nor any sampled pod has answered {@value #STREAK}
 *       probes in a row. One answering pod shows that only the canary is broken.
 *   <li>The node is blamed only if enough observers count, and all of them agree. If some reach it
 *       without loss, the paths of the others are blamed.
 *   <li>A path is lossy if many probes of the host fail in separate gaps. An outage has only one
 *       gap. Probes of pods do not count, because firewalls limit the rate of their refusals.
 * </ul>
 */
final class Investigation {
  static final int STREAK = 3;

  private static final int LOSS_WINDOW = 30;

  /** A loss of 40% in each direction causes 19 misses in 7 gaps on average. */
  private static final int LOSS_MISSES = 10;

  private static final int LOSS_GAPS = 4;
  private static final int SAMPLED_PODS = 3;

  final Canary canary;
  final Instant startedAt;
  final Map<Canary, Path> paths = new LinkedHashMap<>();
  Instant nextPodRead;

  /** The time from which the host counts as silent. It is in the future while the host answers. */
  Instant hostSilentFrom;

  private List<String> otherPods = List.of();
  private @Nullable Instant podsReadAt;
  private int outgoingMisses;
  private boolean wasLossy;

  /** The results of one observer, the newest first. */
  static final class Path {
    private final Deque<Sample> samples = new ArrayDeque<>();
    private @Nullable Instant sampledAt;

    private boolean hasStreak(Predicate<Sample> test) {
      return samples.stream().limit(STREAK).filter(test).count() == STREAK;
    }

    private boolean isSilent() {
      return hasStreak(sample -> !sample.podAnswers());
    }

    private boolean isClear() {
      return hasStreak(Sample::isCanaryPrompt);
    }

    private boolean hasLoss(int minMisses, int minGaps) {
      int misses = 0;
      int gaps = 0;
      boolean wasPrompt = true;
      for (var sample : samples) {
        misses += sample.isHostPrompt() ? 0 : 1;
        gaps += wasPrompt && !sample.isHostPrompt() ? 1 : 0;
        wasPrompt = sample.isHostPrompt();
      }
      return misses >= minMisses && gaps >= minGaps;
    }
  }

  private record Sample(boolean isCanaryPrompt, boolean podAnswers, boolean isHostPrompt) {}

  Investigation(Canary canary, Instant now) {
    this.canary = canary;
    startedAt = now;
    nextPodRead = now;
    hostSilentFrom = now;
  }

  /**
   * Records the addresses of the node's running pods. If the canary is gone, its silence proves
   * nothing.
   */
  void onPods(List<String> addresses, Instant now) {
    podsReadAt = addresses.contains(canary.address()) ? now : null;
    otherPods =
        addresses.stream().filter(it -> !it.equals(canary.address())).limit(SAMPLED_PODS).toList();
  }

  List<String> pods() {
    return Stream.concat(Stream.of(canary.address()), otherPods.stream()).toList();
  }

  boolean knowsPods(Instant now) {
    return Instants.isWithin(podsReadAt, Timings.POD_LIST_LIFETIME, now);
  }

  /** The canaries with which this prober shows that its own network works. */
  List<String> witnessesFor(Canary prober) {
    return paths.keySet().stream().filter(it -> !it.equals(prober)).map(Canary::address).toList();
  }

  /** Records a probe by an observer, or by the suspect itself. */
  void onProbe(
      Canary prober,
      List<String> pods,
      List<String> witnesses,
      RpcAddressProbe probe,
      Instant now) {
    long reached = witnesses.stream().filter(probe::answers).count();
    boolean podAnswers = pods.stream().anyMatch(probe::answers);
    if (prober.equals(canary)) {
      outgoingMisses = reached == 0 ? outgoingMisses + 1 : 0;
    } else if (!podAnswers && reached * 2 <= witnesses.size()) {
      paths.replace(prober, new Path());
    } else if (paths.get(prober) instanceof Path path) {
      path.sampledAt = now;
      if (probe.answers(canary.host())) {
        hostSilentFrom = now.plus(Timings.HOST_ANSWER_LIFETIME);
      }
      path.samples.addFirst(
          new Sample(
              probe.prompt().contains(canary.address()),
              podAnswers,
              probe.prompt().contains(canary.host())));
      if (path.samples.size() > LOSS_WINDOW) {
        path.samples.removeLast();
      }
    }
  }

  /** Whether some observer reaches the node, which is therefore not to blame. */
  boolean isReachedBySome(Instant now) {
    return !observers(now, Path::isClear).isEmpty();
  }

  /** Forgets the suspect's own results, because its agent does not answer. */
  void onSuspectSilent() {
    outgoingMisses = 0;
  }

  /** Whether the suspicion has turned out to be wrong, or the fault is over. */
  boolean isCleared(Instant now) {
    var counting = observers(now, _ -> true);
    return outgoingMisses == 0
        && !counting.isEmpty()
        && observers(now, Path::isClear).equals(counting);
  }

  /**
   * @param quorum the number of observers that it takes to blame a node
   */
  Optional<GrayFailure> conclude(int quorum, Instant now) {
    int count = observers(now, _ -> true).size();
    var silent = observers(now, Path::isSilent);
    int clear = observers(now, Path::isClear).size();
    var node = canary.node();
    // Half of the evidence keeps the diagnosis, so that chance does not interrupt it.
    int divisor = wasLossy ? 2 : 1;
    int lossy =
        observers(now, path -> path.hasLoss(LOSS_MISSES / divisor, LOSS_GAPS / divisor)).size();
    wasLossy = count >= quorum && lossy == count;
    if (!knowsPods(now) || count < quorum) {
      return Optional.empty();
    }
    if (wasLossy) {
      return Optional.of(
          GrayFailure.of(
              Kind.PACKET_LOSS,
              "%d of %d nodes lose many of their packets to %s".formatted(count, count, node)));
    }
    if (silent.size() == count) {
      int reachHost =
          count - observers(now, path -> path.hasStreak(it -> !it.isHostPrompt())).size();
      return reachHost > 0
          ? silence(
              Kind.PODS_UNREACHABLE,
              "%d of %d nodes reach %s, but none reaches its pods"
                  .formatted(reachHost, count, node))
          : silence(
              Kind.HOST_UNREACHABLE,
              "%s is running, but none of %d nodes can connect to it or to its pods"
                  .formatted(node, count));
    }
    if (!silent.isEmpty() && clear * 2 > count - silent.size()) {
      return silence(
          Kind.BROKEN_PATH,
          "%s cannot reach the pods of %s, but other nodes can"
              .formatted(String.join(" and ", silent), node));
    }
    return outgoingMisses >= STREAK && clear * 2 > count
        ? Optional.of(
            GrayFailure.of(
                Kind.BAD_OBSERVER,
                "%s reaches the pods of none of %d nodes, but they reach its pods"
                    .formatted(node, paths.size())))
        : Optional.empty();
  }

  private Optional<GrayFailure> silence(Kind kind, String message) {
    var silent =
        kind == Kind.HOST_UNREACHABLE
            ? List.of(canary.address(), canary.host())
            : List.of(canary.address());
    return Optional.of(new GrayFailure(kind, message, silent));
  }

  /** The sorted names of the observers whose results are recent and match. */
  private List<String> observers(Instant now, Predicate<Path> test) {
    return paths.entrySet().stream()
        .filter(it -> Timings.isRecent(it.getValue().sampledAt, now) && test.test(it.getValue()))
        .map(it -> it.getKey().node())
        .sorted()
        .toList();
  }
}
