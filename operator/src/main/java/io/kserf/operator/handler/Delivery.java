package io.kserf.operator.handler;

import io.kserf.api.v1alpha1.messages.HandlerResults;
import io.kserf.api.v1alpha1.messages.SerfQueryStatus;
import io.kserf.rpc.protocol.HandlerSync;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The delivery of one message to pods and scripts. The receivers are chosen once, when the message
 * is sent. A pod that is deleted in the meantime no longer counts. Thread-safe: the lock of the
 * cluster's {@link ClusterHandlers} guards all state.
 */
public final class Delivery implements AutoCloseable {
  private final ClusterHandlers cluster;
  private final HandlerSync.Message message;
  private final Instant deadline;
  private final Plan plan;
  private final Runnable changed;
  private final Map<Target, HandlerSync.Result> results = new HashMap<>();
  private final Set<String> nodesNotTried;
  private int answersKept;
  private boolean isAbandoned;
  private @Nullable Progress finalProgress;

  /**
   * A receiver of the message.
   *
   * @param endpoint its id at the agent
   * @param pod as {@code NAMESPACE/NAME}; null for the agent's scripts
   * @param handler the name of the SerfHandler; null for the agent's scripts
   */
  public record Target(
      String node, String endpoint, @Nullable String pod, @Nullable String handler) {
    HandlerResults.Failure failure(@Nullable Integer httpStatus, String why) {
      return new HandlerResults.Failure(pod, node, handler, httpStatus, why);
    }
  }

  /**
   * The receivers of a message.
   *
   * @param targets the receivers on each node
   * @param notReady how many selected pods are left out
   * @param hasHandlers whether any SerfHandler or script is registered for the message
   */
  public record Plan(SortedMap<String, List<Target>> targets, int notReady, boolean hasHandlers) {
    static Plan of(List<Target> targets, int notReady, boolean hasHandlers) {
      return new Plan(
          targets.stream()
              .collect(Collectors.groupingBy(Target::node, TreeMap::new, Collectors.toList())),
          notReady,
          hasHandlers);
    }

    public boolean hasReceivers() {
      return !targets.isEmpty();
    }
  }

  /**
   * The results so far.
   *
   * @param isOver whether the results are final
   * @param results empty if no SerfHandler or script is registered for the message
   * @param answers of pods to a query, as many as a status can hold
   */
  public record Progress(boolean isOver, Optional<HandlerResults> results, List<Answer> answers) {}

  /**
   * The answer of a pod to a query.
   *
   * @param pod as {@code NAMESPACE/NAME}
   */
  public record Answer(String node, String pod, byte[] body, boolean isCut) {}

  /**
   * @param changed is called when all agents were tried, and when those that answer have reported
   *     all results; must not block
   */
  Delivery(
      ClusterHandlers cluster,
      HandlerSync.Message message,
      Instant deadline,
      Plan plan,
      Runnable changed) {
    this.cluster = cluster;
    this.message = message;
    this.deadline = deadline;
    this.plan = plan;
    this.changed = changed;
    nodesNotTried = new HashSet<>(plan.targets.keySet());
  }

  HandlerSync.Message message() {
    return message;
  }

  Set<String> nodes() {
    return plan.targets.keySet();
  }

  Duration timeLeft(Instant now) {
    return Duration.between(now, deadline);
  }

  /** Whether the agent of a node has been asked to deliver. */
  boolean hasTried(String node) {
    return !nodesNotTried.contains(node);
  }

  /** The ids of the endpoints on a node that have no result yet. */
  Stream<String> pendingOn(String node) {
    return plan.targets.getOrDefault(node, List.of()).stream()
        .filter(target -> !results.containsKey(target))
        .map(Target::endpoint);
  }

  /**
   * Records the results that a node's agent has reported. They may include results of other
   * messages.
   */
  void onSync(String node, List<HandlerSync.Result> reported) {
    int before = results.size();
    for (var result : reported) {
      if (result.message().equals(message.uid())) {
        plan.targets.getOrDefault(node, List.of()).stream()
            .filter(target -> target.endpoint().equals(result.endpoint()))
            .forEach(target -> results.computeIfAbsent(target, _ -> bounded(result)));
      }
    }
    boolean wasLastNode = nodesNotTried.remove(node) && hasReachedAgents();
    if (wasLastNode || (results.size() > before && targets().noneMatch(this::isAwaited))) {
      changed.run();
    }
  }

  private boolean isAwaited(Target target) {
    return !results.containsKey(target) && cluster.agentAnswers(target.node());
  }

  /** Keeps only as many answers as a status can hold. */
  private HandlerSync.Result bounded(HandlerSync.Result result) {
    return !result.error().isEmpty() || answersKept++ < SerfQueryStatus.MAX_RESPONSES
        ? result
        : new HandlerSync.Result(result.message(), result.endpoint(), "", 0, new byte[0], true);
  }

  /** Whether every agent that answers has the message in the queues of its receivers. */
  public boolean hasReachedAgents() {
    synchronized (cluster) {
      return nodesNotTried.stream().noneMatch(cluster::agentAnswers);
    }
  }

  /** Once the results are final, they do not change. */
  public Progress progress(Instant now) {
    synchronized (cluster) {
      if (finalProgress != null) {
        return finalProgress;
      }
      var targets =
          targets()
              .filter(target -> results.containsKey(target) || cluster.exists(target))
              .toList();
      boolean isLate = isAbandoned || !now.isBefore(deadline);
      boolean isOver = isLate || targets.stream().allMatch(results::containsKey);
      var progress =
          new Progress(
              isOver,
              plan.hasHandlers ? Optional.of(summarize(targets, isLate)) : Optional.empty(),
              answers(targets));
      if (isOver) {
        finalProgress = progress;
        close();
      }
      return progress;
    }
  }

  /** Makes the results final before the deadline. An agent still delivers what it has queued. */
  public void abandon() {
    synchronized (cluster) {
      isAbandoned = true;
    }
  }

  Stream<Target> targets() {
    return plan.targets.values().stream().flatMap(List::stream);
  }

  /** A pod that several SerfHandlers select counts once, and has to accept all their requests. */
  private HandlerResults summarize(List<Target> targets, boolean isLate) {
    var accepted =
        targets.stream()
            .collect(
                Collectors.toMap(
                    target -> Objects.requireNonNullElse(target.pod(), target.node()),
                    this::hasAccepted,
                    Boolean::logicalAnd));
    int count = Collections.frequency(accepted.values(), true);
    var failures =
        targets.stream()
            .flatMap(target -> failure(target, isLate).stream())
            .limit(HandlerResults.MAX_FAILURES)
            .toList();
    return new HandlerResults(
        accepted.size(), count, plan.notReady, count + "/" + accepted.size(), failures);
  }

  private boolean hasAccepted(Target target) {
    return results.get(target) instanceof HandlerSync.Result result && result.error().isEmpty();
  }

  private Optional<HandlerResults.Failure> failure(Target target, boolean isLate) {
    var result = results.get(target);
    var why =
        result != null
            ? Optional.of(result.error()).filter(error -> !error.isEmpty())
            : cluster
                .obstacle(target)
                .or(
                    () ->
                        isLate
                            ? Optional.of(
                                isAbandoned
                                    ? "the operator has stopped waiting for the result, because too many messages are unfinished"
                                    : "not finished before the deadline")
                            : Optional.empty());
    Integer httpStatus = result == null || result.httpStatus() == 0 ? null : result.httpStatus();
    return why.map(text -> target.failure(httpStatus, text));
  }

  private List<Answer> answers(List<Target> targets) {
    var answers = new ArrayList<Answer>();
    for (var target : targets) {
      if (message.isQuery()
          && target.pod() != null
          && results.get(target) instanceof HandlerSync.Result result
          && result.error().isEmpty()
          && (result.answer().length > 0 || !result.isCut())) {
        answers.add(new Answer(target.node(), target.pod(), result.answer(), result.isCut()));
      }
    }
    answers.sort(Comparator.comparing(Answer::pod));
    return answers;
  }

  /** Stops handing the message to agents. An agent still delivers what it has queued. */
  @Override
  public void close() {
    cluster.end(this);
  }
}
