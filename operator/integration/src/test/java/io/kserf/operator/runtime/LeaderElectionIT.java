package io.kserf.operator.runtime;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.failed;
import static io.kserf.operator.fixtures.PackagedOperator.LEASE_SECONDS;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.common.leadership.LeaderElection;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.PackagedOperator;
import io.kserf.operator.kube.ApiServer;
import io.kserf.rpc.protocol.RpcRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Two packaged operators, one of which leads, and what happens when the leader fails. Operators
 * that survive a test are reused by the next one, because each start takes seconds of CPU time.
 * This class has its own API server, because the tests kill it.
 */
@Order(2) // Runs after the busiest part of the build, during which a start can take minutes.
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@Tag("full")
class LeaderElectionIT {
  private static final Duration SOON = Duration.ofMinutes(5);
  private static final String CONNECTED = "serf_operator_agents{state=\"answering\"} 1.0";

  private final Map<String, PackagedOperator> operators = new HashMap<>();
  private final Set<PackagedOperator> ended = new HashSet<>();
  private ApiServer api;
  private ClusterFixture fixture;
  private FakeAgent agent;
  private String node;

  @BeforeAll
  void startTwo() {
    api = ApiServer.start();
    fixture = new ClusterFixture(api, "leadership");
    start("one");
    start("two");
    node = fixture.fakeNodes.node("a");
    fixture.cluster("");
    var agents = fixture.client.apps().daemonSets().inNamespace(fixture.namespace);
    awaitThat("a leader has made the DaemonSet", () -> !agents.list().getItems().isEmpty());
    agent = fixture.fakeNodes.agent(node);
  }

  /** Waits until both operators run, and returns the name of the one that leads. */
  private String awaitLeaderAndStandby() {
    ended.clear();
    agent.sees(alive(node), alive("vm"));
    awaitCluster(2, 0);
    awaitThat(
        "both are there, and one leads",
        () ->
            holder().map(operators::get).filter(PackagedOperator::isAlive).isPresent()
                && operators.get(other(leading())).statusOf("/q/health/started") == 200);
    return leading();
  }

  /** As Kubernetes does: an operator that has lost its Lease exits. */
  private void restartEndedOperators() {
    for (var name : List.of("one", "two")) {
      if (!operators.get(name).isAlive() && !ended.contains(operators.get(name))) {
        operators.get(name).close();
        start(name);
      }
    }
  }

  /** Marks an operator that is not to be restarted. */
  private PackagedOperator forGood(PackagedOperator operator) {
    ended.add(operator);
    return operator;
  }

  private void awaitThat(String what, BooleanSupplier condition) {
    await(what)
        .atMost(SOON)
        .untilAsserted(
            () -> {
              restartEndedOperators();
              assertThat(condition.getAsBoolean()).as(this::logs).isTrue();
            });
  }

  private String logs() {
    return operators.values().stream().map(PackagedOperator::output).collect(joining("\n"));
  }

  private void awaitCluster(int alive, int failed) {
    awaitThat(
        "%d alive and %d failed".formatted(alive, failed),
        () -> ClusterFixture.has(fixture.status(), alive, failed));
  }

  private void awaitLeads(String name) {
    awaitThat(
        name + " leads", () -> operators.get(name).output().contains("this operator leads now"));
  }

  private void awaitSent(String event) {
    awaitThat(
        event + " is sent", () -> fixture.eventStatus(event).phase() == MessagePhase.BROADCAST);
  }

  @AfterAll
  void stop() {
    operators.values().forEach(PackagedOperator::close);
    if (fixture != null) {
      fixture.close();
    }
    if (api != null) {
      api.close();
    }
  }

  private void start(String name) {
    operators.put(
        name,
        PackagedOperator.startWithElection(
            api.operatorKubeconfig(),
            Map.of("KSERF_INSTANCE", name, "KSERF_NODE_NAME", "machine-" + name)));
  }

  private Optional<Lease> lease() {
    return Optional.ofNullable(
        api.client()
            .resources(Lease.class)
            .inNamespace("kserf-system")
            .withName(LeaderElection.LEASE_NAME)
            .get());
  }

  private Optional<String> holder() {
    return lease().map(lease -> lease.getSpec().getHolderIdentity());
  }

  /** The name of the operator that leads. */
  private String leading() {
    return holder().orElseThrow();
  }

  private static String other(String name) {
    return name.equals("one") ? "two" : "one";
  }

  /** How often another operator has taken the lease. */
  private int transitions() {
    return lease().orElseThrow().getSpec().getLeaseTransitions();
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void theStandbyReplacesALeaderWhoseMachineIsGone() {
    // Only the agents of a cluster that a policy names are believed.
    fixture.policy("trust", "mode: Observe");
    var killed = awaitLeaderAndStandby();
    awaitThat(
        "the standby is connected to the agent",
        () -> operators.get(other(killed)).get("/metrics").body().contains(CONNECTED));
    awaitThat(
        "the policy is known",
        () -> !fixture.healingPolicy("trust").get().getStatus().conditions().isEmpty());
    // The report comes first. Otherwise the Lease may expire before the standby has received it.
    agent.sees(alive(node), alive("vm"), failed("machine-" + killed));
    awaitCluster(2, 1);

    forGood(operators.get(killed)).kill();
    long since = System.nanoTime();

    var standby = operators.get(other(killed));
    standby.awaitLogged("the machine of operator %s is gone".formatted(killed));
    agent.sees(alive(node), alive("vm"), FakeAgent.member("machine-" + killed, "left", Map.of()));
    awaitCluster(2, 0);
    printHandOver("killed", since);
    fixture.healingPolicy("trust").delete();
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void aLeaderThatIsStoppedHandsOver() {
    var name = awaitLeaderAndStandby();
    var stopped = forGood(operators.get(name));
    long since = System.nanoTime();
    stopped.terminate();
    agent.sees(alive(node), failed("vm"));

    awaitCluster(1, 1);
    printHandOver("stopped", since);
    awaitLeads(other(name));
    awaitThat("the stopped one ends by itself", () -> !stopped.isAlive());
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void aPausedLeaderExitsWhenItResumesAndDoesNoHarm() throws IOException {
    var name = awaitLeaderAndStandby();
    var paused = forGood(operators.get(name));
    signal("STOP", paused);
    agent.sees(alive(node), failed("vm"));
    awaitCluster(1, 1);
    fixture.event("meanwhile", "");
    awaitSent("meanwhile");
    int transitions = transitions();

    signal("CONT", paused);

    awaitThat("it notices that it no longer leads", () -> !paused.isAlive());
    fixture.event("after", "");
    awaitSent("after");
    assertThat(fixture.eventStatus("after").attempts()).isEqualTo(1);
    assertThat(agent.requests(RpcRequest.Event.class)).hasSize(2);
    assertThat(ClusterFixture.has(fixture.status(), 1, 1)).isTrue();
    assertThat(leading()).isEqualTo(other(name));
    assertThat(transitions()).as("the other has led all the time").isEqualTo(transitions);
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void theLeaderPausesDuringAnOutageAndThenContinues() throws IOException {
    var name = awaitLeaderAndStandby();
    var leader = forGood(operators.get(name));
    var standby = operators.get(other(name));
    int logged = leader.output().length();

    api.kill();

    awaitThat(
        "it pauses", () -> leader.output().substring(logged).contains("this operator pauses"));
    assertThat(leader.get("/q/health/ready").body()).contains("DOWN", "brokenWatches");
    agent.sees(alive(node), failed("vm"));

    // The standby would rightly take over from a leader that a busy machine delays by 4 s.
    signal("STOP", standby);
    try {
      api.startAgain();

      awaitThat(
          "it continues",
          () -> leader.output().substring(logged).contains("still leads, and continues"));
    } finally {
      signal("CONT", standby);
    }
    awaitCluster(1, 1);
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void theStandbyIsReadyAndConnectedToTheAgents() {
    awaitLeaderAndStandby();

    // On a busy machine the leader may have exited in the meantime.
    await()
        .atMost(SOON)
        .ignoreExceptionsInstanceOf(UncheckedIOException.class)
        .untilAsserted(
            () -> {
              restartEndedOperators();
              var leader = operators.get(leading());
              var standby = operators.get(other(leading()));
              assertThat(standby.statusOf("/q/health/ready")).isEqualTo(200);
              assertThat(leader.get("/metrics").body()).contains("serf_operator_leader 1.0");
              assertThat(standby.get("/metrics").body())
                  .contains("serf_operator_leader 0.0", CONNECTED);
            });
  }

  private static void signal(String name, PackagedOperator operator) throws IOException {
    var kill = new ProcessBuilder("kill", "-" + name, Long.toString(operator.pid())).start();
    assertThat(kill.onExit().join().exitValue()).isZero();
  }

  private static void printHandOver(String how, long since) {
    System.out.printf(
        "hand-over of a leader that was %s, with a lease of %d s: status was right again after %d ms%n",
        how, LEASE_SECONDS, Duration.ofNanos(System.nanoTime() - since).toMillis());
  }
}
