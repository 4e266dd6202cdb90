package io.kserf.operator.healing.kubernetes;

import io.kserf.api.v1alpha1.SerfHealingPolicy;
import io.kserf.operator.agentclient.AgentReport;
import io.kserf.operator.agentclient.PortProbeResult;
import io.kserf.operator.membership.AgentView;
import io.kserf.rpc.RpcPortProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Port probes by the agents in the simulated network. Each port has answered before. */
final class ProbingAgents implements NodeReports {
  /** As for real agents, and for the operator that waits for them. */
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(800);

  private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(1500);

  private final SimulatedCluster simulatedCluster;
  private final SimulatedProcess simulatedProcess;
  private final AgentLines agents;
  private final int port;

  ProbingAgents(
      SimulatedCluster simulatedCluster,
      SimulatedProcess simulatedProcess,
      AgentLines agents,
      SerfHealingPolicy policy) {
    this.simulatedCluster = simulatedCluster;
    this.simulatedProcess = simulatedProcess;
    this.agents = agents;
    this.port = policy.getSpec().evidence().probePort();
  }

  @Override
  public List<AgentReport> reports() {
    return agents.reports();
  }

  @Override
  public Map<String, PortProbeResult> probe(Collection<String> nodes) {
    if (nodes.isEmpty()) {
      return Map.of();
    }
    var asked =
        agents.views().stream().map(AgentView::agent).filter(of -> !nodes.contains(of)).toList();
    var sorted = nodes.stream().sorted().toList();
    var answers = new ArrayList<RpcPortProbe>();
    asked.forEach(agent -> ask(agent, PortProbeResult.targets(sorted, asked, agent), answers));
    simulatedCluster.time().runUntil(() -> answers.size() == asked.size(), REQUEST_TIMEOUT);
    return PortProbeResult.count(port, nodes, answers, Set.of());
  }

  /** Makes the agent probe the nodes. It sends the result to the operator after all probes. */
  private void ask(String agent, List<String> nodes, List<RpcPortProbe> answers) {
    simulatedProcess.call(
        simulatedCluster.machineOf(agent).address(),
        REQUEST_TIMEOUT,
        () -> simulatedCluster.askAgent(agent).map(alive -> probeNodes(agent, nodes, answers)),
        accepted -> {});
  }

  private boolean probeNodes(String agent, List<String> nodes, List<RpcPortProbe> answers) {
    var from = simulatedCluster.kernelOf(agent).process();
    var answering = new TreeSet<String>();
    for (var node : nodes) {
      from.call(
          simulatedCluster.kernelOf(node).address(),
          PROBE_TIMEOUT,
          () -> Optional.of(node),
          answer -> answer.ifPresent(answering::add));
    }
    var _ =
        from.timers()
            .after(
                PROBE_TIMEOUT.plusMillis(1).toNanos(),
                () ->
                    from.call(
                        SimulatedCluster.OPERATOR,
                        REQUEST_TIMEOUT,
                        () -> Optional.of(answers.add(probe(nodes, answering))),
                        received -> {}));
    return true;
  }

  private static RpcPortProbe probe(List<String> nodes, Set<String> answering) {
    return new RpcPortProbe(
        List.copyOf(answering),
        List.of(),
        nodes.stream().filter(node -> !answering.contains(node)).toList());
  }
}
