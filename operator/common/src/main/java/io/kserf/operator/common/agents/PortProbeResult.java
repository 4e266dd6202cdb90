package io.kserf.operator.common.agents;

import io.kserf.rpc.protocol.RpcPortProbe;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The result of probing a TCP port of a node that has answered on that port before.
 *
 * @param agents the number of agents that probed the port, at least 1
 * @param answered the number of agents that got an answer; a refused connection counts as an answer
 */
public record PortProbeResult(int port, int agents, int answered) {
  public boolean isSilentForSome() {
    return answered < agents;
  }

  /**
   * The nodes that an agent probes: the given nodes and, to prove that its probes work, the nodes
   * of the other agents.
   */
  public static List<String> targets(List<String> nodes, List<String> agents, String agent) {
    return Stream.concat(nodes.stream(), agents.stream().filter(other -> !other.equals(agent)))
        .toList();
  }

  /**
   * Counts the probes for each node. An answer at any address counts. Silence counts only if the
   * node has answered at all of its addresses before, and only for agents that currently reach
   * another node at all of its addresses. An agent that has restarted may not know the node, and
   * has not probed it.
   *
   * @param probes one probe from each agent
   * @param answered the nodes that are known to have answered at all of their addresses
   * @return the result for each node for which at least one probe counts
   */
  public static Map<String, PortProbeResult> count(
      int port, Collection<String> nodes, Collection<RpcPortProbe> probes, Set<String> answered) {
    var working = probes.stream().filter(probe -> !probe.answeringFully().isEmpty()).toList();
    var results = new HashMap<String, PortProbeResult>();
    for (var node : nodes) {
      int answers = (int) probes.stream().filter(probe -> probe.answering().contains(node)).count();
      int silent =
          (int)
              working.stream()
                  .filter(
                      probe -> !probe.answering().contains(node) && !probe.unknown().contains(node))
                  .count();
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
