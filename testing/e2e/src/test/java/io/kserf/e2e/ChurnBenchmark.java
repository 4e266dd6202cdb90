package io.kserf.e2e;

import static io.kserf.e2e.FaultsBenchmark.NODES;
import static io.kserf.e2e.RunningShapes.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.kserf.e2e.ActionLog.Action;
import io.kserf.e2e.ActionLog.Kind;
import io.kserf.e2e.Recovery.Downtime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Adds and removes nodes, and finally cuts the power of another node. Fails unless Kserf acts on
 * that failure and on nothing else. Run it with {@code kserf-bench churn}.
 */
final class ChurnBenchmark {
  private static final Duration CHURN_TIME =
      Duration.ofMinutes(Integer.getInteger("churn.minutes", 30));
  private static final Optional<String> SAMPLE =
      Optional.of(System.getProperty("churn.sample", "gray-failures.yaml"));

  /** The time that Kserf gets to misjudge a join or a removal, before the next change. */
  private static final Duration PAUSE = Duration.ofSeconds(15);

  private static final Duration LONGEST_CUT = Duration.ofSeconds(45);
  private static final int PERMANENT_NODES = 5;

  /** The cluster has credentials for 20 nodes, so a long run also reuses names and addresses. */
  private static final int SPARE_NAMES = 15;

  /** The added nodes whose Node objects still exist, oldest first. */
  private final Deque<String> added = new ArrayDeque<>();

  private final List<Downtime> downtimes = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private Fleet fleet;
  private Drill drill;

  @Test
  void onlyTheRealFailureIsHealed() throws InterruptedException {
    assumeFalse(CHURN_TIME.isZero());
    try (var started = Fleet.withoutKserf(PERMANENT_NODES)) {
      fleet = started;
      FaultsBenchmark.installKserf(fleet);
      try (var running = new Drill(fleet, NODES, List.of(Workload.REPLICAS, Workload.SINGLE))) {
        drill = running;
        drill.measure(SAMPLE, () -> measure("before the churn", false));
        drill.measure(SAMPLE, () -> measure("during a removal", true));
      }
      fleet.times.note(
          "ratio of the single replica's downtimes",
          "%.2f".formatted(downtimes.getLast().seconds() / downtimes.getFirst().seconds()));
    }
    assertThat(failures).isEmpty();
    assertThat(downtimes).as("the single replica's downtimes").allMatch(Downtime::ended);
  }

  private void measure(String when, boolean withChurn) throws InterruptedException {
    Instant cut;
    try (var log = new ActionLog(fleet)) {
      if (withChurn) {
        churn(log);
      } else {
        Thread.sleep(PAUSE);
      }
      cut = Instant.now();
      fleet.cluster.cutPower(NODES.failing());
      downtimes.add(awaitSingleReplica(cut));
      fleet.times.note(
          "power cut %s: the single replica is down for".formatted(when),
          downtimes.getLast().toString());
      judge(when, log.actions(), cut);
    } finally {
      while (!added.isEmpty()) {
        deleteOldestNode();
      }
      fleet.cluster.boot(NODES.failing());
    }
    fleet.awaitRecovery(NODES.failing(), cut);
  }

  /**
   * Each Node outlasts its machine for over a round, so that Kubernetes marks it not ready. Two
   * removed Nodes remain at the end: with the real failure, they would exceed {@code maxUnhealthy}.
   */
  private void churn(ActionLog log) throws InterruptedException {
    var start = Instant.now();
    var removals = NodeRemoval.values();
    int round = 0;
    for (; round < removals.length || Instant.now().isBefore(start.plus(CHURN_TIME)); round++) {
      if (added.size() == 2) {
        deleteOldestNode();
      }
      var node = "node-" + (PERMANENT_NODES + 1 + round % SPARE_NAMES);
      log.setDrained(node, false);
      join(node);
      Thread.sleep(PAUSE);
      var removal = removals[round % removals.length];
      System.out.printf("%tT %s is removed: %s%n", LocalTime.now(), node, removal);
      removal.drain(fleet, node);
      log.setDrained(node, true);
      removal.turnOff(fleet, node);
      scaleReplicas(PERMANENT_NODES);
      Thread.sleep(PAUSE);
    }
    fleet.times.note(
        "nodes that joined and were removed",
        "%d in %d minutes".formatted(round, Duration.between(start, Instant.now()).toMinutes()));
  }

  /** The additional replica prefers the new node, which then has a pod to drain. */
  private void join(String node) {
    System.out.printf("%tT %s joins%n", LocalTime.now(), node);
    fleet.cluster.command("node", "add", node);
    added.addLast(node);
    awaitThat("the policy watches " + node)
        .until(() -> fleet.condition(node, "SerfReachable").equals("True"));
    scaleReplicas(PERMANENT_NODES + 1);
  }

  private void scaleReplicas(int count) {
    fleet.kubectl.run(List.of("scale", "deployment/replicas", "--replicas=" + count));
  }

  private void deleteOldestNode() {
    var node = added.removeFirst();
    fleet.cluster.command("node", "remove", node);
    NodeRemoval.finish(fleet, node);
  }

  private Downtime awaitSingleReplica(Instant cut) {
    var requests = drill.log(Workload.SINGLE);
    awaitThat("the single replica is lost").until(() -> !requests.isSteady());
    awaitThat("the single replica is back")
        .until(() -> requests.isSteady() || Instant.now().isAfter(cut.plus(LONGEST_CUT)));
    var end = Instant.now();
    return Downtime.of(requests.read(cut, end), cut, end);
  }

  /** The actions against the real failure also prove that the log would notice wrong actions. */
  private void judge(String when, Map<Action, Instant> actions, Instant cut) {
    var wrong =
        actions.entrySet().stream()
            .filter(
                it -> !NODES.failing().equals(it.getKey().node()) || it.getValue().isBefore(cut))
            .toList();
    fleet.times.note("actions against healthy or removed nodes", String.valueOf(wrong.size()));
    if (!wrong.isEmpty()) {
      failures.add("actions against healthy or removed nodes: " + wrong);
    }
    for (var kind : List.of(Kind.MARKED_POD, Kind.HEALING, Kind.TAINT, Kind.DETACHED_POD)) {
      var what = "power cut %s: %s".formatted(when, kind);
      var time = actions.get(new Action(NODES.failing(), kind));
      if (time == null) {
        failures.add(what + " is missing");
      } else {
        fleet.times.note(
            what, "after %.1f s".formatted(Duration.between(cut, time).toMillis() / 1e3));
      }
    }
  }
}
