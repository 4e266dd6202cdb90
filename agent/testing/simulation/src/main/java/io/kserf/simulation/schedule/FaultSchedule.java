package io.kserf.simulation.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A cluster, and the faults that happen to it.
 *
 * @param nodes the number of members; the first three are the seeds
 * @param seed determines every random choice
 * @param encrypted whether the cluster has a key
 * @param steps sorted by time
 */
public record FaultSchedule(int nodes, long seed, boolean encrypted, List<Step> steps) {
  public FaultSchedule {
    steps = steps.stream().sorted(Comparator.comparingLong(Step::atMillis)).toList();
  }

  FaultSchedule with(List<Step> others) {
    return new FaultSchedule(nodes, seed, encrypted, others);
  }

  /**
   * Reads the format of {@link #toString}; lines that start with {@code #} are comments.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static FaultSchedule parse(String text) {
    int nodes = 0;
    long seed = 1;
    boolean encrypted = false;
    var steps = new ArrayList<Step>();
    for (String line : text.lines().map(String::strip).toList()) {
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String[] words = line.split("\\s+");
      switch (words[0]) {
        case "nodes" -> nodes = Integer.parseInt(words[1]);
        case "seed" -> seed = Long.parseLong(words[1]);
        case "encrypted" -> encrypted = true;
        default -> steps.add(Step.parse(line));
      }
    }
    if (nodes < 2) {
      throw new IllegalArgumentException("a schedule needs a line such as 'nodes 10'");
    }
    return new FaultSchedule(nodes, seed, encrypted, steps);
  }

  /** Formats an inclusive range of host numbers. */
  static String range(int first, int last) {
    return first == last ? String.valueOf(first) : first + "-" + last;
  }

  @Override
  public String toString() {
    var text = new StringBuilder("nodes " + nodes + "\nseed " + seed + "\n");
    if (encrypted) {
      text.append("encrypted\n");
    }
    steps.forEach(step -> text.append(step).append('\n'));
    return text.toString();
  }
}
