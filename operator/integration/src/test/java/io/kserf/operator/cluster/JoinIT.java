package io.kserf.operator.cluster;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.failed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Patience;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The operator makes separated agents join each other, at a real API server. */
@Tag("full")
class JoinIT {
  private static final Duration SOON = Patience.DEADLINE;

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private ClusterFixture fixture;
  private List<String> nodes;
  private List<FakeAgent> agents;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
    nodes = Stream.of("a", "b", "c", "d").map(fixture.fakeNodes::node).toList();
    fixture.cluster("");
    // They see each other from the start, so that none is told to join before the test begins.
    agents = nodes.stream().map(node -> fixture.fakeNodes.agent(node, view(0, 1, 2, 3))).toList();
    fixture.awaitStatus(
        SOON,
        status ->
            ClusterFixture.has(status, 4, 0)
                && status.condition("Converged").filter(c -> c.isTrue()).isPresent());
  }

  @Test
  void afterATotalOutageAllAgentsAreInstructedToJoinOne() {
    agents.forEach(agent -> agent.sees(alive(agent.agent().name())));

    awaitJoins(0, 1, 1, 1);
    awaitConvergedFalseThenTrue();
  }

  /** Waits until exactly these agents have received join requests, one or more each. */
  private void awaitJoins(Integer... expected) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(agents)
                    .extracting(agent -> agent.requests(RpcRequest.Join.class).isEmpty() ? 0 : 1)
                    .containsExactly(expected));
  }

  /**
   * Condition Converged is false while the agents are separated, and true once they see each other.
   */
  private void awaitConvergedFalseThenTrue() {
    fixture.awaitStatus(
        SOON,
        status ->
            status
                .condition("Converged")
                .filter(c -> !c.isTrue() && c.reason().matches("MembersMissing|ViewsDiffer"))
                .isPresent());
    agents.forEach(agent -> agent.sees(view(0, 1, 2, 3)));
    fixture.awaitStatus(
        SOON,
        status ->
            ClusterFixture.has(status, 4, 0)
                && status.condition("Converged").filter(c -> c.isTrue()).isPresent());
  }

  /** These agents are alive, and the others have failed. */
  private RpcMember[] view(Integer... alive) {
    var there = List.of(alive);
    return Stream.of(0, 1, 2, 3)
        .map(index -> there.contains(index) ? alive(name(index)) : failed(name(index)))
        .toArray(RpcMember[]::new);
  }

  private String name(int index) {
    return nodes.get(index);
  }
}
