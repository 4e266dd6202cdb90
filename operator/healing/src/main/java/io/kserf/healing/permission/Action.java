package io.kserf.healing.permission;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.permission.Verdict.Diagnosed;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Everything that healing needs a permission for, each with the facts that decide it. */
public sealed interface Action {
  /** To write a status, investigate the pod network, or delete old objects. */
  record Reconcile() implements Action {}

  /** To send a request that two operators must never both send. */
  record SendRequest() implements Action {}

  /**
   * To announce drains, to run the Jobs of a preflight check, or to keep the condition
   * SerfReachable on Nodes.
   */
  record ChangeCluster(SerfHealingPolicySpec policy) implements Action {}

  /**
   * To mark the pods of a node not ready if other pods can take their requests.
   *
   * @param hasStarted whether this operator already looks after the node's pods
   */
  record MarkSparePods(SerfHealingPolicySpec policy, NodeHealth node, boolean hasStarted)
      implements Action {}

  /** To mark a node's other pods too. */
  record MarkOtherPods(SerfHealingPolicySpec policy, NodeHealth node) implements Action {}

  /** To let other nodes reset their connections to a node if it fails. */
  record ResetConnections(SerfHealingPolicySpec policy, NodeHealth node) implements Action {}

  /** To change the node condition SerfReachable. */
  record ReportReachability(SerfHealingPolicySpec policy, NodeHealth node) implements Action {}

  /** To set the node condition SerfDegraded, in either mode. */
  record ReportDegradation(SerfHealingPolicySpec policy, NodeHealth node) implements Action {}

  /** To heal at all, which a policy's status and the log report. */
  record HealAnyNode(HealingBudget budget) implements Action {}

  /** To create the SerfHealing of a node that is down or degraded. */
  record StartHealing(HealingBudget budget, NodeHealth node) implements Action {}

  /**
   * To continue a healing, as far as its policy's limits are concerned.
   *
   * @param cooldownStart see {@link BlockHistory#cooldownStartOf}
   */
  record ContinueHealing(HealingBudget budget, NodeHealth node, Optional<Instant> cooldownStart)
      implements Action {}

  /**
   * To run the first step on a control plane node.
   *
   * @param started the healings of all policies that have started, from the API server
   */
  record TakeTurn(SerfHealing healing, List<SerfHealing> started) implements Action {}

  /** To make an attempt at a step. */
  record RunStep(SerfHealing healing, int index, Diagnosed verdict) implements Action {}

  /** To send the next request of an attempt, whose earlier requests may have been slow. */
  record ContinueAttempt(SerfHealing healing, Verdict atStart, Verdict latest) implements Action {}

  /** To undo anything that a policy has done. */
  record UndoForPolicy(SerfHealingPolicySpec policy) implements Action {}

  /** To undo the steps on a node, or to turn its machine on again. */
  record UndoOnNode(Node node) implements Action {}

  /** To count the present time towards a fence's delay. */
  record CountFenceDelay(FenceState fence) implements Action {}

  /** To take one of the places that {@code limits.maxFenced} allows. */
  record ClaimFence(FenceState fence) implements Action {}

  /** To send a request that turns a machine off. */
  record TurnMachineOff(FenceState fence) implements Action {}

  /** To release a machine that was off already. */
  record ReleaseMachine(Diagnosed verdict) implements Action {}
}
