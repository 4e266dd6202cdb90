package io.kserf.operator.runtime;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.fixtures.ClusterFixture.has;

import io.kserf.binaries.Patience;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.fixtures.RunningOperator;
import io.kserf.operator.kube.ApiServer;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An operator that watches two namespaces, each with a SerfCluster of the same name. */
@OwnOperator
@Tag("full")
class SeveralNamespacesIT {
  private static final Duration SOON = Patience.DEADLINE;

  @RegisterExtension final OperatorFixture first = new OperatorFixture("first");
  @RegisterExtension final OperatorFixture second = new OperatorFixture("second");

  /** The new operator lists objects that exist already, one namespace after the other. */
  @Test
  void itFindsTheAgentsAndMembersOfEachAndKeepsThemApart() {
    ClusterFixture one = first.clusterFixture();
    ClusterFixture other = second.clusterFixture();
    FakeAgent agent = one.clusterOfOne();
    FakeAgent otherAgent = other.clusterOfOne();
    first.stopOperator();
    second.stopOperator();
    ApiServer api = one.api;

    try (var _ =
        RunningOperator.ofNamespaces(api::newOperatorClient, one.namespace, other.namespace)) {
      agent.sees(alive(agent.agent().name()), alive("x"));
      otherAgent.sees(alive(otherAgent.agent().name()), alive("y"), alive("z"));

      one.awaitStatus(SOON, status -> has(status, 2, 0));
      other.awaitStatus(SOON, status -> has(status, 3, 0));
      awaitServiceOfAllMembers(one, 2);
      awaitServiceOfAllMembers(other, 3);
    }
  }

  private static void awaitServiceOfAllMembers(ClusterFixture fixture, int members) {
    fixture.create("SerfService", "all", "ports: [{name: http, port: 80}]");
    fixture.awaitService(
        "all", status -> status.endpoints() != null && status.endpoints().ready() == members);
  }
}
