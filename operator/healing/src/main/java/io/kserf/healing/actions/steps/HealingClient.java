package io.kserf.healing.actions.steps;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.healing.actions.steps.StepSequence.Operation;
import java.util.List;
import java.util.Optional;

/**
 * The I/O of a {@link HealingController}. A request blocks until it is answered. If it fails, it
 * throws an unchecked exception, which ends the pass, and a new pass starts later.
 */
public interface HealingClient {
  /**
   * Returns the latest verdicts of the policies, without blocking. It may be called on any thread.
   */
  Verdicts verdicts();

  /** Reads a Node from the API server. */
  Optional<Node> readNode(String name);

  /** Reads a policy from the API server. */
  Optional<SerfHealingPolicy> readPolicy(String name);

  /** Lists the healings that are not archived, of all policies, from the API server. */
  List<SerfHealing> listHealings();

  /**
   * Writes the status, and returns the result. The request fails if the stored status is no longer
   * that of {@code healing}, which means that another operator works on it.
   */
  SerfHealing writeStatus(SerfHealing healing, SerfHealingStatus status);

  /** Corrects the record of applied steps and the taints after others have changed the Node. */
  void followNodeChanges(SerfHealing healing, Node node);

  /** Makes one attempt at a step. A refused request is an outcome, and not an exception. */
  StepOutcome attempt(Operation operation, StepRequest request);
}
