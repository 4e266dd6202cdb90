package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.common.Condition;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** When a host's firewall blocks gossip, the SerfCluster names the node and the port to open. */
@ExtendWith(OnCluster.class)
@Order(10)
final class FirewallIT {
  private final Fleet fleet;
  private String node;

  FirewallIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @BeforeEach
  void chooseANode() {
    node = fleet.nodes().getLast();
  }

  @AfterEach
  void openIt() {
    fleet.cluster.drop(node);
    fleet.times.until(
        "firewall opened: all well", () -> degradedMessage().isEmpty() && fleet.isWhole());
  }

  @Test
  void datagramsAreDropped() {
    fleet.cluster.drop(node, "udp dport 9747");

    fleet.times.until(
        "UDP dropped: DatagramsBlocked names the node",
        () ->
            says("DatagramsBlocked")
                && degradedMessage().contains("UDP probes between " + node + " and "));
    assertThat(fleet.isWhole()).as("streams hold the cluster together").isTrue();
  }

  @Test
  void allGossipIsDropped() {
    fleet.cluster.drop(node, "udp dport 9747", "tcp dport 9747");

    fleet.times.until("UDP and TCP dropped: GossipBlocked", () -> says("GossipBlocked"));
    // The agent can still send, so it occasionally refutes its failure.
    fleet.times.until(
        "the member is back for a moment: still GossipBlocked",
        () -> !fleet.isUnhealthy(node) && says("GossipBlocked"));
    assertThat(degradedMessage()).contains("on node " + node, "blocks port 9747 (UDP and TCP)");
  }

  private boolean says(String reason) {
    return degraded().filter(condition -> condition.reason().equals(reason)).isPresent();
  }

  /** The message of the Degraded condition, or an empty string if the cluster is healthy. */
  private String degradedMessage() {
    return degraded().map(Condition::message).orElse("");
  }

  private Optional<Condition> degraded() {
    return fleet.status().condition("Degraded").filter(Condition::isTrue);
  }
}
