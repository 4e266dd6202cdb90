package io.kserf.rpc.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How the members of a cluster see it.
 *
 * @param groups members that agree, the largest group first
 * @param lines what the largest group sees, then all that is wrong. There is one if all agree
 * @param silent why alive members have not answered, by name
 */
public record RpcComparison(List<Group> groups, List<String> lines, Map<String, String> silent) {
  public RpcComparison {
    groups = List.copyOf(groups);
    lines = List.copyOf(lines);
    silent = Map.copyOf(silent);
  }

  /**
   * @param members names of those that agree
   * @param alive the addresses of the members that they see alive, by name
   */
  public record Group(List<String> members, Map<String, String> alive) {
    public Group {
      members = List.copyOf(members);
      alive = Map.copyOf(alive);
    }
  }

  /** For users: the lines, and one for each silent member. */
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
