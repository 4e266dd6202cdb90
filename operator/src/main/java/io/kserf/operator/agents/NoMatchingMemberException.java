package io.kserf.operator.agents;

/** Nothing was sent, because no alive member matches the target. */
public final class NoMatchingMemberException extends RuntimeException {
  /** The reason of the condition. */
  public static final String REASON = "NoMatchingMember";

  private static final long serialVersionUID = 1L;

  NoMatchingMemberException(String agent) {
    super(
        "no member that is alive has the names and tags of spec.target, as agent %s sees it: it is sent as soon as one does"
            .formatted(agent));
  }
}
