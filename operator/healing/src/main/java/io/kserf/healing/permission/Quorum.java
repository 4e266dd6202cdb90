package io.kserf.healing.permission;

/**
 * The state of the control plane without one of its nodes.
 *
 * @param members the number of control plane nodes, including that node
 * @param readyOthers the number of other control plane nodes whose API server is ready
 */
public record Quorum(int members, int readyOthers) {
  public static final Quorum UNKNOWN = new Quorum(0, 0);

  public boolean isKept() {
    return readyOthers * 2 > members;
  }
}
