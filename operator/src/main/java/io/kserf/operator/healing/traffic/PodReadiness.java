package io.kserf.operator.healing.traffic;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.SkippedPods;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.diagnosis.NodeSnapshot.MemberState;
import io.kserf.operator.healing.steps.NodeMarks;
import io.kserf.operator.healing.steps.StepDelays;
import io.kserf.operator.kubernetes.conditions.Durations;
import io.kserf.operator.kubernetes.watches.ClusterNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides when the pods of one policy's nodes are marked not ready, so that Services send them no
 * requests, and keeps the pods in that state. {@link PodChanges} leaves out the pods that do not
 * consent or have no Service. No limit applies. Not thread-safe.
 *
 * <ul>
 *   <li>Spare pods are marked as soon as their node is silent. A pod is spare if it is
 *       interchangeable and not one of the {@link LastEndpoints}, so a mistake only costs capacity
 *       for some seconds.
 *   <li>All other pods wait for the user's delay, because marking them makes requests fail or
 *       databases fail over. By default, a policy with a fence does not mark them.
 *   <li>Pods are ready again as soon as the node is back. If the node flaps, its spare pods wait
 *       for {@code recovery.stableFor}.
 *   <li>Every mark needs current evidence, and a pod is made ready only if it must still be
 *       running. In all other cases, including marks of an earlier operator, the pod is left to its
 *       kubelet, which corrects the condition within ten seconds.
 * </ul>
 */
public final class PodReadiness {
  /**
   * The time between two writes of the same scope. A write is repeated after a refusal, and for
   * spare pods, because a pod stops being spare when the other endpoints of its Service go away.
   */
  private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(1);

  /** If many nodes are lost, their writes are repeated less often, to protect the API server. */
  private static final Duration REPEAT_INTERVAL_PER_NODE = Duration.ofMillis(100);

  /** A kubelet that has just started may renew its Lease this long before it reports a reboot. */
  private static final Duration BOOT_ID_DELAY = Duration.ofSeconds(2);

  private final Writer writer;
  private final InstantSource clock;
  private final SortedMap<String, State> nodes = new TreeMap<>();

  /** The pods of a node that are marked. */
  public enum Scope {
    NONE,
    /** Like {@link #SPARE}, but no further pod is marked. */
    STILL_SPARE,
    SPARE,
    ALL
  }

  /** Writes to the pods. */
  public interface Writer {
    /**
     * Marks the pods in scope, and makes pods ready again as {@link PodChanges} describes. Does not
     * block.
     *
     * @param lostNodes the nodes whose endpoints cannot be relied on, including this node
     * @param onDone is called later, exactly once, on the caller's thread
     */
    void write(String node, Scope scope, Set<String> lostNodes, Consumer<Result> onDone);
  }

  /**
   * The result of a write.
   *
   * @param problems a line for each pod that could not be written
   * @param skipped see {@link PodChanges#skipped}
   */
  public record Result(List<String> problems, List<SkippedPods> skipped) {
    /**
     * Returns the result of a write that has skipped no pod, or has failed before it could tell.
     */
    public static Result of(List<String> problems) {
      return new Result(problems, List.of());
    }
  }

  private static final class State {
    final String bootId;

    /** Whether the pods may have stopped since they were marked, whatever their status says. */
    boolean mayHaveStopped;

    Scope written = Scope.NONE;
    boolean isWriting;
    boolean isReported;
    List<String> problems = List.of();
    List<SkippedPods> skipped = List.of();
    Instant lastWrite = Instant.MIN;

    State(String bootId) {
      this.bootId = bootId;
    }
  }

  public PodReadiness(Writer writer, InstantSource clock) {
    this.writer = writer;
    this.clock = clock;
  }

  /**
   * Applies the diagnoses. Call this again after each write has ended.
   *
   * @param findings all nodes that are not healthy, and the {@link #trackedNodes}
   * @param lostElsewhere the lost nodes that the policy does not select
   * @param isResponsible whether this operator may start to mark the pods of the named node
   */
  public void update(
      SerfHealingPolicy policy,
      List<NodeHealth> findings,
      Set<String> lostElsewhere,
      Predicate<String> isResponsible) {
    nodes.keySet().retainAll(findings.stream().map(NodeHealth::name).collect(Collectors.toSet()));
    var lostNodes = new HashSet<>(lostElsewhere);
    findings.stream()
        .filter(node -> node.isUnhealthy() || nodes.containsKey(node.name()))
        .forEach(node -> lostNodes.add(node.name()));
    for (var node : findings) {
      if (node.finding().isSilent() && mayMark(policy, node) && isResponsible.test(node.name())) {
        nodes.computeIfAbsent(node.name(), _ -> new State(ClusterNode.bootId(node.node())));
      }
      if (nodes.get(node.name()) instanceof State state) {
        // Nodes that are containers, as in kind, keep their boot ID when they restart.
        state.mayHaveStopped |=
            isGivenUp(node) || !ClusterNode.bootId(node.node()).equals(state.bootId);
        if (!state.isWriting) {
          update(policy, node, state, lostNodes);
        }
      }
    }
  }

  private void update(SerfHealingPolicy policy, NodeHealth node, State state, Set<String> lost) {
    var spec = policy.getSpec();
    var now = clock.instant();
    boolean isSilent = node.finding().isSilent();
    boolean isHeld =
        node.isFlapping()
            && node.diagnosis() != Diagnosis.INSUFFICIENT_DATA
            && !node.isUpFor(Durations.parse(spec.recovery().stableFor()), now);
    boolean hasAgent =
        node.member() == MemberState.ALIVE || node.diagnosis() == Diagnosis.PARTITIONED;
    boolean isBack = node.isUpFor(hasAgent ? Duration.ZERO : BOOT_ID_DELAY, now);
    boolean keepsMarks = (isSilent || isHeld) && mayMark(policy, node);
    // A node that flaps keeps only the marks of its spare pods.
    boolean hasMarksToRemove =
        keepsMarks
            ? state.written == Scope.ALL
            : state.written != Scope.NONE || !state.problems.isEmpty();
    if (isBack && hasMarksToRemove && !state.mayHaveStopped) {
      write(node.name(), state, Scope.NONE, lost);
    } else if (!keepsMarks) {
      if (isBack) {
        nodes.remove(node.name());
      } else if (hasOnlySpareMarks(state) && !state.mayHaveStopped) {
        write(node.name(), state, Scope.STILL_SPARE, lost);
      }
    } else if (spec.mode() == SerfHealingPolicySpec.Mode.OBSERVE) {
      state.isReported = true;
    } else if (isSilent && isPastDelay(spec, node, now)) {
      write(node.name(), state, Scope.ALL, lost);
    } else if (!isGivenUp(node) && (state.written != Scope.ALL || isBack)) {
      write(node.name(), state, Scope.SPARE, lost);
    }
  }

  /**
   * Kubernetes marks all pods of a node that is not Ready, and no pod runs on a node that is away
   * and out of service. Such a pod is not made ready again, even if it becomes the last endpoint of
   * its Service.
   */
  private static boolean isGivenUp(NodeHealth node) {
    return !ClusterNode.isReady(node.node())
        || (node.awaySince().isPresent() && NodeMarks.of(node.node()).isOutOfService());
  }

  private static boolean hasOnlySpareMarks(State state) {
    return state.written == Scope.SPARE || state.written == Scope.STILL_SPARE;
  }

  private static boolean mayMark(SerfHealingPolicy policy, NodeHealth node) {
    return policy.getSpec().traffic().markPodsNotReady().enabled()
        && !policy.getSpec().suspend()
        && !NodeExemption.isPaused(node.node());
  }

  private static boolean isPastDelay(SerfHealingPolicySpec spec, NodeHealth node, Instant now) {
    return node.diagnosis() == Diagnosis.NODE_DOWN
        && node.finding().isLeaseOverdue()
        && otherPodsAfter(spec).filter(delay -> node.isAwayFor(delay, now)).isPresent();
  }

  /**
   * Returns how long the user is willing to wait for a node: {@code otherPodsAfter}, or else the
   * delay of the first step that cannot be undone. Empty if the policy has neither.
   *
   * <p>A fence and the steps after it do not count, because a fence can be late or blocked. A mark
   * would then make a database fail over while its old primary still acknowledges writes.
   */
  private static Optional<Duration> otherPodsAfter(SerfHealingPolicySpec spec) {
    var beforeFence = spec.steps().stream().takeWhile(step -> step.fence() == null).toList();
    return Optional.ofNullable(spec.traffic().markPodsNotReady().otherPodsAfter())
        .map(Durations::parse)
        .or(() -> StepDelays.ofFirst(HealingStep::isIrreversible, beforeFence));
  }

  /** Starts a write, unless this scope has been written and no repetition is due. */
  private void write(String name, State state, Scope scope, Set<String> lostNodes) {
    var now = clock.instant();
    var interval =
        Collections.max(
            List.of(REPEAT_INTERVAL, REPEAT_INTERVAL_PER_NODE.multipliedBy(nodes.size())));
    boolean isRepeatDue =
        (hasOnlySpareMarks(state) || !state.problems.isEmpty())
            && !now.isBefore(state.lastWrite.plus(interval));
    if (scope == state.written && !isRepeatDue) {
      return;
    }
    state.isWriting = true;
    state.lastWrite = now;
    writer.write(
        name,
        scope,
        lostNodes,
        result -> {
          state.isWriting = false;
          state.written = scope;
          state.problems = result.problems();
          state.skipped = result.skipped();
          state.isReported |= result.problems().isEmpty();
        });
  }

  /** The nodes whose diagnoses the next {@link #update} needs even if they are healthy. */
  public Set<String> trackedNodes() {
    return Collections.unmodifiableSet(nodes.keySet());
  }

  /** The nodes whose pods are marked, or in mode Observe would be, sorted by name. */
  public List<String> markedNodes() {
    return nodes.entrySet().stream()
        .filter(node -> node.getValue().isReported)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The pods of a node that the last write has left ready. */
  public List<SkippedPods> skippedOn(String node) {
    return nodes.get(node) instanceof State state ? state.skipped : List.of();
  }

  /** Why pods could not be marked at the last attempt, by node. */
  public Map<String, String> problems() {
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
