package io.kserf.operator.healing.fence;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.operator.healing.steps.HookRequest;
import io.kserf.operator.healing.steps.NodeMarks;
import io.kserf.operator.healing.steps.StepOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What a {@link FenceController} asks its runner to do next. The runner performs the effect, and
 * passes its result to {@code then}, which returns the next effect. If a request to the API server
 * fails and the result has no value for that, the runner abandons the pass and starts a new one.
 */
public sealed interface FenceEffect {
  /**
   * Ends the pass. The next pass is due after the pause, or when the fence or its evidence changes.
   */
  record Wait(Duration pause) implements FenceEffect {}

  /** Deletes the fence, and ends the pass. */
  record Delete() implements FenceEffect {}

  /** Reads the objects that the fence depends on from the API server. */
  record Observe(Function<Observation, FenceEffect> then) implements FenceEffect {}

  /**
   * Asks the API servers on the other control plane nodes whether they and their etcd are ready.
   */
  record CheckQuorum(Function<Quorum, FenceEffect> then) implements FenceEffect {}

  /** Lists all fences from the API server. */
  record ListFences(Function<List<SerfFence>, FenceEffect> then) implements FenceEffect {}

  /**
   * Writes the status. The request fails if the stored status is no longer that of {@code fence}.
   */
  record WriteStatus(SerfFence fence, SerfFenceStatus status, Function<SerfFence, FenceEffect> then)
      implements FenceEffect {}

  /** Adds or removes the finalizer. The request fails if the fence has changed. */
  record SetFinalizer(SerfFence fence, boolean isPresent, Function<SerfFence, FenceEffect> then)
      implements FenceEffect {
    /** The labels to add in the same request. */
    public Map<String, String> labels() {
      return fence.isFinished() ? Map.of(SerfHealing.FINISHED_LABEL, "true") : Map.of();
    }
  }

  /** Sends a request to a method, or checks on its Job. */
  record Power(
      Fence.Method method,
      PowerAction action,
      Node node,
      HookRequest request,
      Function<PowerResult, FenceEffect> then)
      implements FenceEffect {}

  /** Starts the hook, or checks on it. */
  record RunHook(Fence.Hook hook, HookRequest request, Function<StepOutcome, FenceEffect> then)
      implements FenceEffect {}

  /** Deletes the Jobs of the fence that have not finished. */
  record CancelJobs(HookRequest request, Supplier<FenceEffect> then) implements FenceEffect {}

  /** Releases the Leases that the node has not renewed since {@code failureTime}. */
  record ReleaseLeases(
      Instant failureTime, BooleanSupplier mayAct, Function<StepOutcome, FenceEffect> then)
      implements FenceEffect {}

  /**
   * Deletes the pods that Kubernetes has marked for deletion, without waiting for their kubelet.
   * The outcome depends only on the pods that existed at {@code proofTime}.
   */
  record ReleasePods(
      Instant proofTime, BooleanSupplier mayAct, Function<StepOutcome, FenceEffect> then)
      implements FenceEffect {}

  /**
   * Writes the taints of a Node, unless it has changed since it was read.
   *
   * @param then gets the reason if the request has failed
   */
  record WriteMarks(Node node, NodeMarks marks, Function<Optional<String>, FenceEffect> then)
      implements FenceEffect {}

  /**
   * The objects that a fence depends on.
   *
   * @param node empty if the Node was deleted, or if another Node has its name
   * @param leaseRenewTime of the node's Lease; empty if it has none
   * @param isRequested whether the healing that has requested the fence is still active
   * @param secretVersions the resourceVersion of each method's Secret, or an empty string
   */
  record Observation(
      Optional<Node> node,
      Optional<Instant> leaseRenewTime,
      boolean isRequested,
      List<String> secretVersions) {}

  /**
   * @param members the number of control plane nodes, including the fence's node
   * @param readyOthers the number of other control plane nodes whose API server is ready
   */
  record Quorum(int members, int readyOthers) {
    static final Quorum UNKNOWN = new Quorum(0, 0);

    boolean isKept() {
      return readyOthers * 2 > members;
    }
  }
}
