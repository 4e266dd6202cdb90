package io.kserf.healing.actions.traffic;

import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.SkippedPods;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.diagnosis.Findings;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.diagnosis.Recovery;
import io.kserf.healing.permission.Action;
import io.kserf.healing.permission.HoldReason;
import io.kserf.healing.permission.Permission.DryRun;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.healing.permission.Permissions;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.util.Enums;
import io.kserf.operator.common.util.IncidentLog;
import io.kserf.operator.common.util.IncidentLog.Topic;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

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

  private final Writer writer;
  private final Permissions permissions;
  private final IncidentLog log;
  private final InstantSource clock;
  private final SortedMap<String, State> nodes = new TreeMap<>();

  /** The pods of a node that are marked. */
  public enum Scope {
    NONE,
    /** Like {@link #SPARE}, but no further pod is marked. */
    STILL_SPARE,
    SPARE,
    /** Like {@link #SPARE}, for a flapping node that is back and may get requests from outside. */
    SPARE_WHILE_BACK,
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
   * @param changes what the write has tried
   */
  public record Result(List<String> problems, PodChanges changes) {
    /** Returns the result of a write that has found no pod, or has failed before it could tell. */
    public static Result of(List<String> problems) {
      return new Result(problems, new PodChanges(List.of(), List.of(), List.of()));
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
    @Nullable Instant lastWrite;

    State(String bootId) {
      this.bootId = bootId;
    }
  }

  public PodReadiness(
      Writer writer, Permissions permissions, IncidentLog log, InstantSource clock) {
    this.permissions = permissions;
    this.log = log;
    this.writer = writer;
    this.clock = clock;
  }

  /**
   * Applies the diagnoses. Call this again after each write has ended.
   *
   * @param findings all nodes that are not healthy, and the {@link #trackedNodes}
   * @param lost see {@link Findings#lostNodes}
   */
  public void update(SerfHealingPolicySpec policy, List<NodeHealth> findings, Set<String> lost) {
    nodes.keySet().retainAll(findings.stream().map(NodeHealth::name).collect(Collectors.toSet()));
    var lostNodes = new HashSet<>(lost);
    lostNodes.addAll(nodes.keySet());
    for (var node : findings) {
      if (node.finding().isSilent() && policy.traffic().markPodsNotReady().enabled()) {
        track(policy, node);
      }
      if (nodes.get(node.name()) instanceof State state) {
        // Nodes that are containers, as in kind, keep their boot ID when they restart.
        state.mayHaveStopped |=
            isWrittenOffByKubernetes(node) || !ClusterNode.bootId(node.node()).equals(state.bootId);
        if (!state.isWriting) {
          update(policy, node, state, lostNodes);
        }
      }
    }
  }

  private void track(SerfHealingPolicySpec policy, NodeHealth node) {
    if (!(permissions.permit(new Action.MarkSparePods(policy, node, false)) instanceof Held held)) {
      nodes.computeIfAbsent(node.name(), _ -> new State(ClusterNode.bootId(node.node())));
    } else if (held.reason() != HoldReason.STANDBY) {
      log.report(
          Topic.HELD,
          "pods of " + node.name(),
          Enums.nameOf(held.reason()),
          "node %s: its pods, connections and conditions are left alone: %s"
              .formatted(node.name(), held.message()));
    }
  }

  private void update(
      SerfHealingPolicySpec policy, NodeHealth node, State state, Set<String> lost) {
    var now = clock.instant();
    var permission = permissions.permit(new Action.MarkSparePods(policy, node, true));
    boolean isBack = Recovery.getsTrafficBack(node, now);
    boolean needsMarks =
        node.finding().isSilent() || Recovery.isStillFlapping(node, policy.recovery(), now);
    boolean keepsMarks =
        needsMarks
            && policy.traffic().markPodsNotReady().enabled()
            && !(permission instanceof Held);
    // A node that flaps keeps only the marks of its spare pods.
    boolean hasMarksToRemove =
        keepsMarks
            ? state.written == Scope.ALL
            : state.written != Scope.NONE || !state.problems.isEmpty();
    if (isBack && hasMarksToRemove && !state.mayHaveStopped) {
      write(node, state, Scope.NONE, lost);
    } else if (!keepsMarks) {
      if (isBack) {
        nodes.remove(node.name());
        if (state.written != Scope.NONE) {
          logChange(
              node,
              "left to the kubelet",
              "it has rebooted, or was not Ready or out of service, so its kubelet decides when its pods are ready");
        }
      } else if (hasOnlySpareMarks(state) && !state.mayHaveStopped) {
        write(node, state, Scope.STILL_SPARE, lost);
      }
    } else if (permission instanceof DryRun) {
      if (!state.isReported) {
        logChange(
            node,
            "dry run",
            "its spare pods would be marked not ready, but the policy only observes");
      }
      state.isReported = true;
    } else if (permissions.allows(new Action.MarkOtherPods(policy, node))) {
      write(node, state, Scope.ALL, lost);
    } else if (!isWrittenOffByKubernetes(node) && (state.written != Scope.ALL || isBack)) {
      write(node, state, isBack ? Scope.SPARE_WHILE_BACK : Scope.SPARE, lost);
    }
  }

  /**
   * Kubernetes marks all pods of a node that is not Ready, and no pod runs on a node that is away
   * and out of service. Such a pod is not made ready again, even if it becomes the last endpoint of
   * its Service.
   */
  private static boolean isWrittenOffByKubernetes(NodeHealth node) {
    return !ClusterNode.isReady(node.node())
        || (node.awaySince().isPresent() && NodeMarks.of(node.node()).isOutOfService());
  }

  private static boolean hasOnlySpareMarks(State state) {
    return state.written != Scope.NONE && state.written != Scope.ALL;
  }

  /** Starts a write, unless this scope has been written and no repetition is due. */
  private void write(NodeHealth node, State state, Scope scope, Set<String> lostNodes) {
    var now = clock.instant();
    var interval =
        Collections.max(
            List.of(REPEAT_INTERVAL, REPEAT_INTERVAL_PER_NODE.multipliedBy(nodes.size())));
    boolean isRepeatDue =
        (hasOnlySpareMarks(state) || !state.problems.isEmpty())
            && !Instants.isWithin(state.lastWrite, interval, now);
    if (scope == state.written && !isRepeatDue) {
      return;
    }
    state.isWriting = true;
    state.lastWrite = now;
    writer.write(node.name(), scope, lostNodes, result -> onWritten(node, state, scope, result));
  }

  private void onWritten(NodeHealth node, State state, Scope scope, Result result) {
    var changes = result.changes();
    boolean isFirst = state.written == Scope.NONE && scope != Scope.NONE;
    state.isWriting = false;
    state.written = scope;
    state.problems = result.problems();
    state.skipped = changes.skipped();
    if (!result.problems().isEmpty()) {
      log.failure(
          "changing the readiness of pods",
          "node %s: %s".formatted(node.name(), result.problems().getFirst()));
      int written = changes.toMark().size() + changes.toRelease().size() - result.problems().size();
      if (written > 0) {
        logChange(
            node,
            "some pods changed",
            "the readiness of %d pods was changed, but that of %d others was not"
                .formatted(written, result.problems().size()));
      }
      return;
    }
    state.isReported = true;
    if (isFirst || !changes.toMark().isEmpty()) {
      logChange(
          node,
          "pods marked",
          "pods marked not ready: " + changes.toMark().size() + describe(changes.skipped()));
    }
    if (!changes.toRelease().isEmpty()) {
      logChange(
          node,
          "pods made ready",
          "pods made ready again: " + changes.toRelease().size() + describe(changes.skipped()));
    }
  }

  private static String describe(List<SkippedPods> skipped) {
    var counts = new StringJoiner(", ", " (left ready: ", ")").setEmptyValue("");
    for (var pods : skipped) {
      counts.add(pods.count() + " " + pods.reason());
    }
    return counts.toString();
  }

  private void logChange(NodeHealth node, String kind, String change) {
    log.event(
        Topic.TRAFFIC,
        kind,
        "node %s: %s; the node is %s%s: %s"
            .formatted(
                node.name(),
                change,
                Enums.nameOf(node.diagnosis()),
                node.isFlapping() ? " (flapping)" : "",
                node.finding().evidence()));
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
