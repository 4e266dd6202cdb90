package io.kserf.operator.agents;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.failed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.operator.common.agents.PortProbeResult;
import io.kserf.rpc.protocol.RpcMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two agents, a and b. A port is open on their nodes and on two others. */
class NodePortProberTest {
  private static final PortProbeTarget PORT = new PortProbeTarget(10250, List.of());
  private static final Set<String> OTHERS = Set.of("c", "d");

  private final FakeAgent a = FakeAgent.start("a", "t");
  private final FakeAgent b = FakeAgent.start("b", "t");
  private final AgentConnections cluster =
      new AgentConnections(AgentConnectionsFixture.PATIENT, () -> {}, (_, _) -> {});
  private final NodePortProber nodePortProber = cluster.portProber();

  @BeforeEach
  void start() {
    see(alive("a"), alive("b"), alive("c"), alive("d"));
    a.reaches("b", "c", "d");
    b.reaches("a", "c", "d");
    cluster.update(List.of(a.agent(), b.agent()), Map.of(), FakeAgent.credentials("t"));
    await().until(() -> cluster.reports().stream().allMatch(of -> of.viewIfAsked().isPresent()));
  }

  @AfterEach
  void stop() {
    cluster.close();
    a.close();
    b.close();
  }

  private void see(RpcMember... members) {
    List.of(a, b).forEach(agent -> agent.sees(members));
  }

  /** Waits until both agents have reached the port, which they remember. */
  private void registerPort() {
    nodePortProber.register("policy", PORT);
    awaitProbe(
        found ->
            assertThat(found)
                .hasSize(2)
                .containsEntry("c", new PortProbeResult(PORT.port(), 2, 2)));
  }

  /** On a busy machine an agent may answer too late for a probe; then it does not count. */
  private void awaitProbe(Consumer<Map<String, PortProbeResult>> expected) {
    await().untilAsserted(() -> expected.accept(nodePortProber.probe(PORT, OTHERS, _ -> {})));
  }

  @Test
  void aMachineThatStopsAnsweringIsReportedByAllAgents() {
    registerPort();
    see(alive("a"), alive("b"), alive("c"), failed("d"));
    a.reaches("b", "c");
    b.reaches("a", "c");

    awaitProbe(
        found ->
            assertThat(found)
                .containsOnly(
                    Map.entry("c", new PortProbeResult(PORT.port(), 2, 2)),
                    Map.entry("d", new PortProbeResult(PORT.port(), 2, 0))));
  }

  @Test
  void anAgentThatReachesNoPeerReportsNothing() {
    registerPort();
    a.reaches();
    b.reaches("a", "c");

    awaitProbe(
        found -> assertThat(found).containsEntry("d", new PortProbeResult(PORT.port(), 1, 0)));

    b.reaches();

    assertThat(nodePortProber.probe(PORT, OTHERS, _ -> {})).isEmpty();
  }

  /** It may still write to its disks over the second network. */
  @Test
  void aMachineWhoseSecondAddressHasNeverAnsweredIsNotSilent() {
    List.of(a, b).forEach(agent -> agent.missesSecondAddressOf("d"));
    registerPort();
    a.reaches("b");
    b.reaches("a");

    awaitProbe(found -> assertThat(found).containsOnlyKeys("c"));
  }

  @Test
  void anAgentWithoutTheSecondNetworkCountsOnlyIfItGetsAnAnswer() {
    registerPort();
    a.missesSecondAddressOf("b", "c", "d");
    a.reaches("b", "c");
    b.reaches("a");

    awaitProbe(
        found ->
            assertThat(found)
                .containsOnly(
                    Map.entry("c", new PortProbeResult(PORT.port(), 2, 1)),
                    Map.entry("d", new PortProbeResult(PORT.port(), 1, 0))));
  }

  /** The leader may have run on the machine that is lost. */
  @Test
  void anOperatorThatStartsAfterAMachineWasLostKnowsThatItIsSilent() {
    registerPort();
    see(alive("a"), alive("b"), alive("c"), failed("d"));
    a.reaches("b", "c");
    b.reaches("a", "c");

    try (var next = new AgentConnections(AgentConnectionsFixture.PATIENT, () -> {}, (_, _) -> {})) {
      next.update(List.of(a.agent(), b.agent()), Map.of(), FakeAgent.credentials("t"));
      await()
          .untilAsserted(
              () ->
                  assertThat(next.portProber().probe(PORT, Set.of("d"), _ -> {}))
                      .isEqualTo(Map.of("d", new PortProbeResult(PORT.port(), 2, 0))));
    }
  }

  @Test
  void agentsThatHaveRestartedStillProveThatAMachineIsSilent() {
    registerPort();
    List.of(a, b).forEach(FakeAgent::forgetsProbes);
    a.reaches("b", "c");
    b.reaches("a", "c");

    awaitProbe(
        found -> assertThat(found).containsEntry("d", new PortProbeResult(PORT.port(), 2, 0)));
  }

  /** As when a policy is created together with its cluster. */
  @Test
  void aPortThatDoesNotAnswerAtFirstIsProbedAgainSoon() {
    a.reaches("b", "c");
    b.reaches("a", "c");
    nodePortProber.register("policy", PORT);
    await().until(() -> nodePortProber.probe(PORT, OTHERS, _ -> {}).containsKey("c"));

    a.reaches("b", "c", "d");
    b.reaches("a", "c", "d");

    await()
        .atMost(Duration.ofSeconds(25)) // The next regular round comes later.
        .until(() -> nodePortProber.probe(PORT, OTHERS, _ -> {}).containsKey("d"));
  }

  @Test
  void aPortThatWasNeverSeenOpenIsNotReported() {
    a.reaches("b", "c");
    b.reaches("a", "c");
    nodePortProber.register("policy", PORT);
    await().until(() -> nodePortProber.probe(PORT, OTHERS, _ -> {}).containsKey("c"));

    assertThat(nodePortProber.probe(PORT, OTHERS, _ -> {})).doesNotContainKey("d");
  }

  @Test
  void anAgentThatHangsDoesNotHoldUpTheOther() {
    registerPort();
    a.hangs();

    awaitProbe(
        found -> assertThat(found).containsEntry("c", new PortProbeResult(PORT.port(), 1, 1)));
  }
}
