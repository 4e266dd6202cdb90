package io.kserf.operator.agents;

import static org.awaitility.Awaitility.await;

import io.kserf.operator.agents.membership.ClusterView;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.agents.AgentTimeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;

/** Connections to fake agents that a test starts. */
abstract class AgentConnectionsFixture {
  /** Only for tests that expect a request to time out, and that wait for retries of the others. */
  static final AgentTimeouts QUICK =
      new AgentTimeouts(
          Duration.ofMillis(300),
          Duration.ofMillis(300),
          Duration.ofMillis(200),
          Duration.ofSeconds(2),
          Duration.ofMillis(400),
          Duration.ofMillis(10),
          Duration.ofMillis(20),
          Duration.ofMillis(100));

  /**
   * These timeouts exceed the deadline of a test. So agents do not count as unreachable on a busy
   * machine, and are polled again only after an event in their streams.
   */
  static final AgentTimeouts PATIENT =
      new AgentTimeouts(
          Duration.ofMinutes(10),
          Duration.ofMinutes(10),
          Duration.ofMinutes(10),
          Duration.ofMinutes(10),
          Duration.ofMinutes(10),
          QUICK.debounce(),
          QUICK.backoffMin(),
          QUICK.backoffMax());

  final AtomicInteger changes = new AtomicInteger();
  AgentConnections cluster =
      new AgentConnections(
          patientWithPauses(QUICK.refresh(), QUICK.backoffMin(), QUICK.backoffMax()),
          changes::incrementAndGet,
          (_, _) -> {});
  private final List<FakeAgent> agents = new ArrayList<>();

  @AfterEach
  void close() {
    cluster.close();
    agents.forEach(FakeAgent::close);
  }

  FakeAgent start(String name) {
    var agent = FakeAgent.start(name, "token");
    agents.add(agent);
    return agent;
  }

  /** With the names a000, a001 and so on. */
  List<FakeAgent> startMany(int count) {
    return IntStream.range(0, count).mapToObj(i -> start("a%03d".formatted(i))).toList();
  }

  void clusterOf(FakeAgent... agents) {
    cluster.update(
        Arrays.stream(agents).map(FakeAgent::agent).toList(),
        Map.of(),
        FakeAgent.credentials("token"));
  }

  void patientClusterOf(FakeAgent... agents) {
    useTimeouts(PATIENT);
    clusterOf(agents);
  }

  void quickClusterOf(FakeAgent... agents) {
    useTimeouts(QUICK);
    clusterOf(agents);
  }

  /** Replaces the connections by new ones, without any agent yet. */
  void useTimeouts(AgentTimeouts timeouts) {
    cluster.close();
    cluster = new AgentConnections(timeouts, changes::incrementAndGet, (_, _) -> {});
  }

  /** As {@link #PATIENT}, with these pauses. */
  static AgentTimeouts patientWithPauses(
      Duration refresh, Duration backoffMin, Duration backoffMax) {
    return new AgentTimeouts(
        PATIENT.connect(),
        PATIENT.call(),
        PATIENT.verifyAlive(),
        PATIENT.slowCall(),
        refresh,
        QUICK.debounce(),
        backoffMin,
        backoffMax);
  }

  /** Waits until so many agents report their view; returns their names. */
  List<String> awaitVoters(int wanted) {
    var last = new AtomicReference<ClusterView>();
    awaitThat(
        () -> {
          last.set(view());
          return last.get().voters().size() == wanted;
        });
    return last.get().voters();
  }

  /** A busy machine may have reported another problem before. */
  void awaitProblem(String agent, String words) {
    awaitThat(
        () ->
            !report(agent).answers()
                && Objects.requireNonNullElse(report(agent).problem(), "").contains(words));
  }

  AgentReport report(String agent) {
    return cluster.reports().of(agent).orElseThrow();
  }

  ClusterView view() {
    return ClusterView.merge(cluster.reports().views());
  }

  static void awaitThat(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(10)).until(condition);
  }
}
