package io.kserf.operator.common.agents;

import io.kserf.api.v1alpha1.members.ObservedFailureCause;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One member as one agent sees it.
 *
 * @param address of the member's gossip, {@code IP:PORT}, IPv6 in brackets
 * @param failureCause null if it is unknown, or the member has not failed
 * @param isUnreachable whether several members get no answer from it, not even from its kernel;
 *     true only while the status is {@code ALIVE}
 */
public record MemberObservation(
    String name,
    String address,
    ObservedMemberStatus status,
    @Nullable ObservedFailureCause failureCause,
    Map<String, String> tags,
    boolean isUnreachable) {

  public MemberObservation {
    tags = Map.copyOf(tags);
    isUnreachable &= status == ObservedMemberStatus.ALIVE;
  }

  /** A member that is not unreachable. */
  public MemberObservation(
      String name,
      String address,
      ObservedMemberStatus status,
      @Nullable ObservedFailureCause failureCause,
      Map<String, String> tags) {
    this(name, address, status, failureCause, tags, false);
  }

  public boolean isAlive() {
    return status == ObservedMemberStatus.ALIVE;
  }
}
