package io.kserf.operator.healing.diagnosis;

import io.kserf.api.v1alpha1.healing.HealingEvidence;
import io.kserf.operator.agents.AgentConnections;
import io.kserf.operator.agents.PortProbeResult;
import io.kserf.operator.agents.PortProbeTarget;
import io.kserf.operator.agents.connection.AgentReport;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The agents of one policy's SerfCluster. They also probe the policy's port on all nodes regularly.
 * Thread-safe.
 */
public final class AgentProbes implements NodeMonitor.Agents, AutoCloseable {
  private final String policy;
  private final Supplier<Optional<AgentConnections>> connections;
  private volatile PortProbeTarget target = new PortProbeTarget(0, List.of());

  /**
   * @param policy the UID of the policy
   * @param connections supplies the connections to the agents; empty while the operator does not
   *     know the SerfCluster
   */
  public AgentProbes(String policy, Supplier<Optional<AgentConnections>> connections) {
    this.policy = policy;
    this.connections = connections;
  }

  /** Sets the port and the addresses that the agents probe. */
  public void use(HealingEvidence evidence) {
    target = new PortProbeTarget(evidence.probePort(), evidence.addressTags());
    if (target.port() == 0) {
      close();
    } else {
      connections.get().ifPresent(agents -> agents.portProber().register(policy, target));
    }
  }

  @Override
  public List<AgentReport> reports() {
    return connections.get().map(AgentConnections::reports).orElse(List.of());
  }

  @Override
  public void verifyAlive(Collection<String> nodes) {
    connections.get().ifPresent(agents -> agents.verifyAlive(nodes));
  }

  @Override
  public boolean hasProbed(Collection<String> nodes) {
    return target.port() == 0
        || connections
            .get()
            .filter(agents -> agents.portProber().hasProbed(target, nodes))
            .isPresent();
  }

  @Override
  public void probe(List<String> nodes, Consumer<Map<String, PortProbeResult>> onResults) {
    var _ =
        CompletableFuture.supplyAsync(
                () -> connections.get().orElseThrow().portProber().probe(target, nodes),
                Thread::startVirtualThread)
            .exceptionally(_ -> Map.of()) // The SerfCluster was deleted.
            .thenAccept(onResults);
  }

  @Override
  public void close() {
    connections.get().ifPresent(agents -> agents.portProber().forget(policy));
  }
}
