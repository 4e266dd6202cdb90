package io.kserf.healing.actions.fence;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.healing.actions.steps.HookRequest;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.permission.Quorum;
import io.kserf.healing.permission.Verdict.Diagnosed;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The I/O of a {@link FenceController} for one fence. A request blocks until it is answered. If it
 * fails and its result has no value for that, it throws an unchecked exception, which ends the
 * pass.
 */
public interface FenceClient {
  /** Returns the policy's latest verdict, without blocking. It may be called on any thread. */
  Optional<Diagnosed> verdict();

  /** Returns all fences as the watch has them, without blocking. */
  List<SerfFence> watchedFences();

  /** Reads the objects that the fence depends on from the API server. */
  Observation observe();

  /**
   * Asks the API servers on the other control plane nodes whether they and their etcd are ready.
   */
  Quorum checkQuorum();

  /** Lists all fences from the API server. */
  List<SerfFence> listFences();

  /**
   * Writes the status. The request fails if the stored status is no longer that of {@code fence}.
   */
  SerfFence writeStatus(SerfFence fence, SerfFenceStatus status);

  /**
   * Adds or removes the finalizer, and adds {@link Fences#labelsOf}. The request fails if the fence
   * has changed.
   */
  SerfFence setFinalizer(SerfFence fence, boolean isPresent);

  /** Sends a request to a method, or checks on its Job. */
  PowerResult power(PowerRequest request);

  /** Starts the hook, or checks on it. */
  StepOutcome runHook(Fence.Hook hook, HookRequest request);

  /** Deletes the Jobs of the fence that have not finished. */
  void cancelJobs(HookRequest request);

  /** Releases the Leases that the node has not renewed since {@code failureTime}. */
  StepOutcome releaseLeases(Instant failureTime, BooleanSupplier mayAct);

  /**
   * Deletes the pods that do not tolerate the taint out-of-service, without waiting for their
   * kubelet. The outcome depends only on the pods that existed at {@code proofTime}.
   */
  StepOutcome releasePods(Instant proofTime, BooleanSupplier mayAct);

  /**
   * Writes the taints of a Node, unless it has changed since it was read.
   *
   * @return the reason if the request has failed
   */
  Optional<String> writeMarks(Node node, NodeMarks marks);

  /** A request to read or change the power state of a node's machine. */
  record PowerRequest(Fence.Method method, PowerAction action, Node node, HookRequest request) {}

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
}
