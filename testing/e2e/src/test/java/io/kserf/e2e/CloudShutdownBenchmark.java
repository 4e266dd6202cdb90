package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the time from the cloud controller's shutdown taint to the release of a StatefulSet's
 * pod. The benchmark stands in for that controller. Run it with {@code kserf-bench faults}.
 */
final class CloudShutdownBenchmark {
  private static final String NODE = "node-5";
  private static final String POD = "database-0";
  private static final String TAINT = "node.cloudprovider.kubernetes.io/shutdown:NoSchedule";
  private static final String RELEASED = "pod released";

  @Test
  void aPodIsReleasedSoonAfterANewTaintAndNeverWithoutOne(@TempDir Path directory)
      throws IOException {
    assumeFalse("none".equals(System.getProperty("faults.cloud")));
    try (var fleet = Fleet.withoutKserf(5)) {
      FaultsBenchmark.installKserf(fleet);
      try (var failover = new Failover(fleet, directory)) {
        afterPowerCut(fleet, failover);
        afterShutdown(fleet, failover);
      }
    }
  }

  private static void afterPowerCut(Fleet fleet, Failover failover) throws IOException {
    failover.useShutdownTaint();
    failover.placePodsOn(NODE);
    var uid = failover.pod(POD).getMetadata().getUid();
    BooleanSupplier podExists =
        () -> failover.pod(POD) instanceof Pod pod && pod.getMetadata().getUid().equals(uid);
    BooleanSupplier isHeld = () -> podExists.getAsBoolean() && !failover.isOutOfService(NODE);

    // The taint of an earlier shutdown is left on a machine that keeps writing to its disk.
    fleet.kubectl("taint", "node", NODE, TAINT);
    var cut = Instant.now();
    fleet.cluster.unplug(NODE);
    await("the Node is not Ready, and the fence has removed the stale taint")
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () ->
                assertThat(fleet.fences().flatMap(it -> it.condition("Ready").stream()))
                    .anyMatch(it -> it.message().contains("has not added a new taint")));
    assertStaysHeld(fleet, "link lost, with a stale shutdown taint", isHeld);

    fleet.cluster.cutPower(NODE);
    assertStaysHeld(fleet, "machine off, without the shutdown taint", isHeld);

    var race = fleet.times.after("new shutdown taint");
    fleet.kubectl("taint", "node", NODE, TAINT);
    race.expect("node out of service", () -> failover.isOutOfService(NODE))
        .expect(RELEASED, () -> !podExists.getAsBoolean())
        .expect(
            "pod with a disk ready elsewhere",
            () -> failover.isReadyOn(POD, Predicate.not(NODE::equals)))
        .await();
    failover.assertOneWriter(NODE, cut);

    bootAgain(fleet, NODE);
  }

  /** This fence starts only after the taint, so it needs the controller's next round. */
  private static void afterShutdown(Fleet fleet, Failover failover) {
    fleet.times.until("the healing has ended", fleet::isSettled);
    var node = failover.pod(POD).getSpec().getNodeName();
    var uid = failover.pod(POD).getMetadata().getUid();
    fleet.cluster.command("node", "shutdown", node);
    fleet.kubectl("wait", "--for=condition=Ready=Unknown", "--timeout=2m", "node/" + node);
    assertStaysHeld(
        fleet, "shut down, without the shutdown taint", () -> !failover.isOutOfService(node));

    try (var controller = Executors.newSingleThreadScheduledExecutor()) {
      var _ =
          controller.scheduleAtFixedRate(
              () -> fleet.kubectl("taint", "--overwrite", "node", node, TAINT),
              0,
              5,
              TimeUnit.SECONDS);
      fleet
          .times
          .after("first taint after an orderly shutdown")
          .expect(
              RELEASED,
              () ->
                  !(failover.pod(POD) instanceof Pod pod && pod.getMetadata().getUid().equals(uid)))
          .await();
    }
    bootAgain(fleet, node);
  }

  private static void bootAgain(Fleet fleet, String node) {
    fleet.cluster.boot(node);
    fleet.kubectl("taint", "node", node, TAINT + "-");
    fleet.times.until("the fence has ended", fleet::haveAllFencesEnded);
  }

  private static void assertStaysHeld(Fleet fleet, String situation, BooleanSupplier isHeld) {
    await("nothing is released: " + situation)
        .during(Duration.ofSeconds(6))
        .atMost(Duration.ofSeconds(30))
        .pollInterval(Duration.ofMillis(500))
        .until(isHeld::getAsBoolean);
    fleet.times.note(situation, "not released");
  }
}
