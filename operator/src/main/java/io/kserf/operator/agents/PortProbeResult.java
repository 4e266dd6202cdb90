package io.kserf.operator.agents;

import io.kserf.rpc.protocol.RpcPortProbe;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The result of probing a TCP port of a node that has answered there before.
 *
 * @param agents how many agents probed it, 1 or more
 * @param answered how many of them got an answer; a refusal is one
 */
public record PortProbeResult(int port, int agents, int answered) {
  public boolean isSilentForSome() {
    return answered < agents;
  }

  /**
   * The nodes that an agent probes: these and, to prove that its probes work, those of other
   * agents.
   */
  public static List<String> targets(List<String> nodes, List<String> agents, String agent) {
    return Stream.concat(nodes.stream(), agents.stream().filter(other -> !other.equals(agent)))
        .toList();
  }

  /**
   * One answer at any address counts. Silence counts only if the node has answered at all of its
   * addresses before, and only for agents that reach another node at all addresses now.
   *
   * @param probes one of each agent
   * @param answered nodes of which the operator knows that they have answered at all addresses
   * @return results by node, without those for which nothing counts
   */
  public static Map<String, PortProbeResult> count(
      int port, Collection<String> nodes, Collection<RpcPortProbe> probes, Set<String> answered) {
    var working = probes.stream().filter(probe -> !probe.answeringFully().isEmpty()).toList();
    var results = new HashMap<String, PortProbeResult>();
    for (var node : nodes) {
      int answers = (int) probes.stream().filter(probe -> probe.answering().contains(node)).count();
      int silent =
          (int) working.stream().filter(probe -> !probe.answering().contains(node)).count();
      boolean hasAnsweredBefore =
          answered.contains(node)
              || working.stream().anyMatch(probe -> probe.silent().contains(node));
      if (answers > 0 || hasAnsweredBefore && silent > 0) {
        results.put(node, new PortProbeResult(port, answers + silent, answers));
      }
    }
    return results;
  }
}
