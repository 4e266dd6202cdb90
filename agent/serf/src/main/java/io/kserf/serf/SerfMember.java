package io.kserf.serf;

import io.kserf.swim.Address;
import java.util.Map;

/**
 * The data of a member at one moment.
 *
 * @param name unique in the cluster
 * @param address the advertised address, with the gossip port
 * @param tags the member's own tags; immutable
 * @param status as this member sees it: others may be a moment ahead or behind
 * @param failureCause {@link FailureCause#UNKNOWN} unless it has failed
 * @param versions protocol numbers as the member advertised them
 * @param isUnreachable whether several members get no answer from it, not even from its kernel.
 *     This is an early warning that is withdrawn when the member answers again, so use it only for
 *     actions that can be undone. True only while the status is {@link MemberStatus#ALIVE}
 */
public record SerfMember(
    String name,
    Address address,
    Map<String, String> tags,
    MemberStatus status,
    FailureCause failureCause,
    Versions versions,
    boolean isUnreachable) {

  /** A member that is not unreachable. */
  public SerfMember(
      String name,
      Address address,
      Map<String, String> tags,
      MemberStatus status,
      FailureCause failureCause,
      Versions versions) {
    this(name, address, tags, status, failureCause, versions, false);
  }

  /**
   * Protocol versions of memberlist and of Serf: for each the lowest and highest supported version,
   * and the one in use.
   */
  public record Versions(
      int protocolMin,
      int protocolMax,
      int protocolCurrent,
      int delegateMin,
      int delegateMax,
      int delegateCurrent) {}

  /** Whether it has neither failed nor announced its leave. It may be unreachable. */
  public boolean isAlive() {
    return status == MemberStatus.ALIVE;
  }

  /** The tag's value, or the empty string. */
  public String tag(String key) {
    return tags.getOrDefault(key, "");
  }
}
