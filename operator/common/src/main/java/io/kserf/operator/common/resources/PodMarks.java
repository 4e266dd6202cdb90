package io.kserf.operator.common.resources;

import io.fabric8.kubernetes.api.model.Pod;

/**
 * Recognizes the pods that healing has marked not ready, by the reason of their {@code Ready}
 * condition. Only a ready pod is ever marked, and the mark only serves to take the pod out of its
 * Services.
 *
 * <p>Read the pod with the type, status and reason of {@code status.conditions}.
 */
public final class PodMarks {
  /** The reason of a mark that lasts only while the pod is spare. */
  public static final String SPARE_REASON = "SerfMemberUnreachable";

  /** The reason of a mark that lasts until the node is back, whatever other policies decide. */
  public static final String FINAL_REASON = "SerfMemberFailed";

  private PodMarks() {}

  /** Whether the pod has either mark. */
  public static boolean isMarked(Pod pod) {
    return hasReason(pod, SPARE_REASON) || hasReason(pod, FINAL_REASON);
  }

  /** Whether the pod is not ready for this reason. */
  public static boolean hasReason(Pod pod, String reason) {
    if (pod.getStatus() == null) {
      return false;
    }
    for (var condition : pod.getStatus().getConditions()) {
      if ("Ready".equals(condition.getType())) {
        return "False".equals(condition.getStatus()) && reason.equals(condition.getReason());
      }
    }
    return false;
  }
}
