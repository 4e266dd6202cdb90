package io.kserf.healing.evidence;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.GrayFailures;
import io.kserf.operator.common.util.Enums;
import java.util.Objects;

/**
 * A value of a node condition. Each of Kserf's own two conditions tells a new operator what its
 * predecessor has found.
 *
 * @param status empty if the Node has no condition of this type
 */
public record ReportedCondition(String type, String status, String reason, String message) {
  /** The type of the condition that is False once a node is diagnosed as down. */
  public static final String REACHABLE = "SerfReachable";

  /** The type of the condition that exists while a node is degraded. */
  public static final String DEGRADED = "SerfDegraded";

  public static final ReportedCondition NODE_DOWN =
      new ReportedCondition(
          REACHABLE,
          "False",
          "NodeDown",
          "all evidence of a SerfHealingPolicy shows that the node is down");
  public static final ReportedCondition AGENT_DOWN =
      new ReportedCondition(
          REACHABLE, "True", "AgentDown", "the node is alive, but its agent is not");
  public static final ReportedCondition REBOOTING =
      new ReportedCondition(
          REACHABLE, "Unknown", "Rebooting", "the node has shut down, and may come back");
  public static final ReportedCondition MEMBER_ALIVE =
      new ReportedCondition(REACHABLE, "True", "MemberAlive", "the node's member is alive");

  public static ReportedCondition absent(String type) {
    return new ReportedCondition(type, "", "", "");
  }

  public static ReportedCondition degradedBy(GrayFailure failure) {
    return new ReportedCondition(DEGRADED, "True", Enums.nameOf(failure.kind()), failure.message());
  }

  /** Returns the value that a Node has. */
  public static ReportedCondition of(Node node, String type) {
    for (var condition : node.getStatus().getConditions()) {
      if (type.equals(condition.getType())) {
        return new ReportedCondition(
            type,
            Objects.toString(condition.getStatus(), ""),
            Objects.toString(condition.getReason(), ""),
            Objects.toString(condition.getMessage(), ""));
      }
    }
    return absent(type);
  }

  public boolean matches(GrayFailures.UnhealthyCondition unhealthy) {
    return type.equals(unhealthy.type()) && status.equals(Enums.nameOf(unhealthy.status()));
  }

  public boolean isAbsent() {
    return status.isEmpty();
  }

  /** Whether the two values differ at most in their messages. */
  public boolean isLike(ReportedCondition other) {
    return status.equals(other.status) && reason.equals(other.reason);
  }

  /**
   * Whether a Node has this value. The message counts only where it varies, in {@link #DEGRADED}.
   */
  public boolean isOn(Node node) {
    var present = of(node, type);
    return type.equals(DEGRADED) ? equals(present) : isLike(present);
  }

  /** Whether an operator has diagnosed the node as down, and has not seen it since. */
  static boolean showsDown(Node node) {
    return of(node, REACHABLE).status.equals(NODE_DOWN.status);
  }

  static boolean showsDegraded(Node node, GrayFailure.Kind kind) {
    return of(node, DEGRADED).reason.equals(kind.reason);
  }

  static boolean showsNetworkFault(Node node) {
    return GrayFailure.Kind.named(of(node, DEGRADED).reason)
        .filter(kind -> !kind.isInNodeStatus())
        .isPresent();
  }
}
