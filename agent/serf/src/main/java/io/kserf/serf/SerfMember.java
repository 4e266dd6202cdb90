package io.kserf.serf;

import io.kserf.swim.Address;
import java.util.Map;

/**
 * An immutable snapshot of a member.
 *
 * @param name the name, which is unique in the cluster
 * @param address the advertised address, with the gossip port
 * @param tags the member's tags; immutable
 * @param status the status as the local member sees it. Other members may briefly disagree
 * @param failureCause {@link FailureCause#UNKNOWN} unless the member has failed
 * @param versions the protocol versions that the member advertises
 * @param isUnreachable whether several members get no response from this member, not even from its
 *     kernel. This early warning is withdrawn when the member responds again, so use it only for
 *     actions that can be undone. It is true only while the status is {@link MemberStatus#ALIVE}
 */
public record SerfMember(
    String name,
    Address address,
    Map<String, String> tags,
    MemberStatus status,
    FailureCause failureCause,
    Versions versions,
    boolean isUnreachable) {

  /** Creates a member that is reachable. */
  public SerfMember(
      String name,
      Address address,
      Map<String, String> tags,
      MemberStatus status,
      FailureCause failureCause,
      Versions versions) {
    this(name, address, tags, status, failureCause, versions, false);
  }

  /** The lowest, highest and current protocol versions of memberlist and of Serf (the delegate). */
  public record Versions(
      int protocolMin,
      int protocolMax,
      int protocolCurrent,
      int delegateMin,
      int delegateMax,
      int delegateCurrent) {}

  /**
   * Returns whether the member has neither failed nor announced a leave. It may still be
   * unreachable.
   */
  public boolean isAlive() {
    return status == MemberStatus.ALIVE;
  }

  /** Returns the value of a tag, or an empty string if the tag is not set. */
  public String tag(String key) {
    return tags.getOrDefault(key, "");
  }
}
