package io.kserf.healing.permission;

import java.util.List;

/**
 * The state of the control plane without one of its nodes.
 *
 * @param members the number of control plane nodes, including that node
 * @param readyOthers the number of other control plane nodes whose API server is ready
 * @param failures why each API server that was asked does not count as ready
 */
public record Quorum(int members, int readyOthers, List<String> failures) {
  public static final Quorum UNKNOWN = new Quorum(0, 0, List.of());

  public boolean isKept() {
    return readyOthers * 2 > members;
  }
}
