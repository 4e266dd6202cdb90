package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.common.Condition;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A host's firewall keeps gossip out: the SerfCluster names the node and what to open. */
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
    fleet.cluster.drop(node, "udp dport 7946");

    fleet.times.until(
        "UDP dropped: DatagramsBlocked names the node",
        () ->
            says("DatagramsBlocked")
                && degradedMessage().contains("open port 7946/udp on " + node + " "));
    assertThat(fleet.isWhole()).as("streams hold the cluster together").isTrue();
  }

  @Test
  void allGossipIsDropped() {
    fleet.cluster.drop(node, "udp dport 7946", "tcp dport 7946");

    fleet.times.until("UDP and TCP dropped: GossipBlocked", () -> says("GossipBlocked"));
    // What it sends still gets out, so it refutes its failure now and then.
    fleet.times.until(
        "the member is back for a moment: still GossipBlocked",
        () -> !fleet.isUnhealthy(node) && says("GossipBlocked"));
    assertThat(degradedMessage()).contains("on node " + node, "open port 7946, UDP and TCP");
  }

  private boolean says(String reason) {
    return degraded().filter(condition -> condition.reason().equals(reason)).isPresent();
  }

  /** What is wrong with the cluster; empty if nothing is. */
  private String degradedMessage() {
    return degraded().map(Condition::message).orElse("");
  }

  private Optional<Condition> degraded() {
    return fleet.status().condition("Degraded").filter(Condition::isTrue);
  }
}
