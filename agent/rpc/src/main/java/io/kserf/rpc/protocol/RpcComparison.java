package io.kserf.rpc.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of comparing the member lists of all members.
 *
 * @param groups the groups of members that agree with each other, largest first
 * @param lines a summary of the largest group's view, followed by one line for each problem
 * @param silent for each alive member that did not answer, the reason
 */
public record RpcComparison(List<Group> groups, List<String> lines, Map<String, String> silent)
    implements RpcResponse.Body {
  public RpcComparison {
    groups = List.copyOf(groups);
    lines = List.copyOf(lines);
    silent = Map.copyOf(silent);
  }

  /**
   * @param members the names of the members in this group
   * @param alive the addresses of the members that this group considers alive, by name
   */
  public record Group(List<String> members, Map<String, String> alive) {
    public Group {
      members = List.copyOf(members);
      alive = Map.copyOf(alive);
    }
  }

  /** Returns the report for users: {@link #lines}, followed by one line for each silent member. */
  public String text() {
    var all = new ArrayList<>(lines);
    new TreeMap<>(silent)
        .forEach((name, reason) -> all.add("%s does not answer: %s".formatted(name, reason)));
    return String.join("\n", all);
  }

  public boolean isUnanimous() {
    return lines.size() <= 1;
  }
}
