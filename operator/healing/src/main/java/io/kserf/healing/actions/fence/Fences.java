package io.kserf.healing.actions.fence;

import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.operator.common.util.Digest;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Facts about a SerfFence. Pure. */
public final class Fences {

  private Fences() {}

  /** The states that raise an alert if they last. */
  public enum Problem {
    /** The operator has turned the machine off, and has not turned it on yet. */
    MACHINE_OFF,
    NO_PROOF,
    /** The node is not released, and the operator does not keep its machine off. */
    NOT_RELEASED,
    NEEDS_USER
  }

  /** Returns what an administrator has to know about if it lasts. */
  public static Optional<Problem> problemOf(SerfFence fence) {
    var status = fence.statusOrEmpty();
    return Optional.ofNullable(status.waitingFor())
        .map(
            what ->
                switch (what) {
                  case USER -> Problem.NEEDS_USER;
                  case PROOF -> Problem.NO_PROOF;
                  case POWER -> Problem.MACHINE_OFF;
                  case RELEASE -> status.turnedOff() ? Problem.MACHINE_OFF : Problem.NOT_RELEASED;
                  // A request may have been executed, although its device no longer says so.
                  case EVIDENCE, DELAY, LIMIT -> status.turnedOff() ? Problem.NO_PROOF : null;
                  case NODE ->
                      status.releaseFailure() == null || fence.isTakenOver()
                          ? null
                          : Problem.NOT_RELEASED;
                });
  }

  /**
   * Returns the value of {@link SerfFence#OFF_ANNOTATION} that counts. It is void once the node has
   * renewed its Lease, or a backup has restored the fence.
   */
  public static String confirmationOf(SerfFence fence, @Nullable Instant leaseRenewTime) {
    return Digest.of(fence.getMetadata().getUid(), String.valueOf(leaseRenewTime)).substring(0, 8);
  }

  /** Whether a healing is still active, so that its fence may turn the machine off. */
  public static boolean mayRequest(SerfHealing healing) {
    return !healing.isMarkedForDeletion()
        && healing.getStatus() != null
        && healing.getStatus().outcome() == null;
  }

  static boolean hasFinalizer(SerfFence fence) {
    return fence.hasFinalizer(SerfFence.FINALIZER);
  }

  /** Returns the labels that a fence gets together with a change of its finalizer. */
  public static Map<String, String> labelsOf(SerfFence fence) {
    return fence.isFinished() ? Map.of(SerfHealing.FINISHED_LABEL, "true") : Map.of();
  }
}
