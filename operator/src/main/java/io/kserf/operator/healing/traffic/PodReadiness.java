package io.kserf.operator.healing.traffic;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.operator.cluster.workload.ClusterNode;
import io.kserf.operator.conditions.Durations;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Decides which pods of one policy's nodes are marked not ready, so that Services send them no
 * requests, and keeps the pods in that state. No limit applies. Thread-safe.
 *
 * <ul>
 *   <li>Interchangeable pods are marked as soon as their node is silent. A mistake costs capacity
 *       for some seconds.
 *   <li>Other pods wait for {@code otherPodsAfter} or a fence, because their operators may fail
 *       over.
 *   <li>Pods are ready again as soon as the member or the kubelet is back. If the node flaps, they
 *       wait for {@code recovery.stableFor}.
 * </ul>
 */
public final class PodReadiness {
  /**
   * The time between two writes of the same state. A state is written again after a refusal, and
   * while the kubelet of a flapping node undoes the marks.
   */
  private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(1);

  private final Writer writer;
  private final InstantSource clock;
  private final Runnable changed;
  private final SortedMap<String, State> nodes = new TreeMap<>(); // guarded by this

  /** The pods of a node that are marked. */
  public enum Scope {
    NONE,
    INTERCHANGEABLE,
    ALL
  }

  /** Writes to the pods. */
  public interface Writer {
    /**
     * Marks the pods in scope, or with {@link Scope#NONE} marks all marked pods ready again. Does
     * not block.
     *
     * @param onDone is called later, exactly once, with a line for each pod that could not be
     *     written
     */
    void write(String node, Scope scope, Consumer<List<String>> onDone);
  }

  private static final class State {
    Scope wanted = Scope.INTERCHANGEABLE;
    Scope written = Scope.NONE;
    boolean isWriting;
    boolean isReported;
    boolean mayBeOverwritten;
    List<String> problems = List.of();
    Instant lastWrite = Instant.MIN;
  }

  /**
   * @param changed is called, on any thread, when a write has ended
   */
  public PodReadiness(Writer writer, InstantSource clock, Runnable changed) {
    this.writer = writer;
    this.clock = clock;
    this.changed = changed;
  }

  /** Takes over the nodes whose pods a previous leader has marked. */
  public synchronized void adopt(List<String> marked) {
    for (var name : marked) {
      var state = new State();
      state.written = Scope.INTERCHANGEABLE;
      state.isReported = true;
      state.mayBeOverwritten = true;
      nodes.putIfAbsent(name, state);
    }
  }

  /** Whether the pods of a node are marked, or are about to be. */
  public synchronized boolean tracks(String node) {
    return nodes.containsKey(node);
  }

  /**
   * Applies the diagnoses.
   *
   * @param fenced the UIDs of the nodes whose machines are proven to be off
   */
  public synchronized void update(
      SerfHealingPolicy policy, List<NodeHealth> findings, Set<String> fenced) {
    var spec = policy.getSpec();
    var now = clock.instant();
    nodes.keySet().retainAll(findings.stream().map(NodeHealth::name).collect(Collectors.toSet()));
    for (var node : findings) {
      boolean mayMark =
          spec.traffic().markPodsNotReady().enabled()
              && !NodeExemption.isPaused(policy)
              && !NodeExemption.isPaused(node.node());
      var state = nodes.get(node.name());
      boolean isHeld = false;
      if (node.finding().isSilent() && mayMark) {
        state = nodes.computeIfAbsent(node.name(), _ -> new State());
        boolean isLongGone =
            node.finding().isCertain()
                && node.isAwayFor(
                    Durations.parse(spec.traffic().markPodsNotReady().otherPodsAfter()), now);
        state.wanted =
            isLongGone || fenced.contains(node.uid()) ? Scope.ALL : Scope.INTERCHANGEABLE;
      } else if (state == null) {
        continue;
      } else if (mayMark
          && node.isFlapping()
          && node.diagnosis() != Diagnosis.INSUFFICIENT_DATA
          && !node.isUpFor(Durations.parse(spec.recovery().stableFor()), now)) {
        isHeld = true;
        state.wanted = Scope.INTERCHANGEABLE;
      } else if (node.upSince().isPresent()) {
        // The status of the pods is outdated until their kubelet reaches the API server.
        state.wanted = ClusterNode.isReady(node.node()) ? Scope.NONE : Scope.INTERCHANGEABLE;
      } else if (node.diagnosis() == Diagnosis.AGENT_DOWN
          || node.diagnosis() == Diagnosis.PARTITIONED) {
        // The machine answers, so its kubelet corrects the pods. The node stays tracked, because a
        // returning member passes through this state, and its pods must then be released or held.
        state.mayBeOverwritten = true;
        continue;
      }
      if (spec.mode() == SerfHealingPolicySpec.Mode.OBSERVE) {
        onWritten(node.name(), state, state.wanted, List.of());
        state.mayBeOverwritten =
            true; // After a change to Enforce mode, the state must really be written.
      } else {
        write(node.name(), state, isHeld);
      }
    }
  }

  /**
   * Runs one write at a time for each node. When a write finishes, the state that is wanted by then
   * is written.
   */
  private void write(String name, State state, boolean isHeld) {
    var now = clock.instant();
    boolean isRepeatDue =
        (isHeld || !state.problems.isEmpty())
            && !now.isBefore(state.lastWrite.plus(REPEAT_INTERVAL));
    boolean isUpToDate = state.wanted == state.written && !state.mayBeOverwritten;
    if (state.isWriting || (isUpToDate && !isRepeatDue)) {
      return;
    }
    state.mayBeOverwritten = false;
    var scope = state.wanted;
    state.isWriting = true;
    state.lastWrite = now;
    writer.write(
        name,
        scope,
        problems -> {
          synchronized (this) {
            state.isWriting = false;
            onWritten(name, state, scope, problems);
            if (state.equals(nodes.get(name)) && state.wanted != state.written) {
              write(name, state, false);
            }
          }
          changed.run();
        });
  }

  private void onWritten(String name, State state, Scope scope, List<String> problems) {
    state.written = scope;
    state.problems = problems;
    state.isReported |= problems.isEmpty();
    // If the pods cannot be marked ready again, their kubelet does it.
    if (scope == Scope.NONE && state.wanted == Scope.NONE) {
      nodes.remove(name, state);
    }
  }

  /** The nodes whose pods are marked, or in mode Observe would be, sorted by name. */
  public synchronized List<String> markedNodes() {
    return nodes.entrySet().stream()
        .filter(node -> node.getValue().isReported)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Why pods could not be marked at the last attempt, by node. */
  public synchronized Map<String, String> problems() {
    var problems = new TreeMap<String, String>();
    nodes.forEach(
        (name, state) -> {
          if (!state.problems.isEmpty()) {
            problems.put(
                name,
                "%d pods cannot be marked: %s"
                    .formatted(state.problems.size(), state.problems.getFirst()));
          }
        });
    return problems;
  }
}
