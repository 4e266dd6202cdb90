package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.binaries.Repository;
import io.kserf.e2e.Loss.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Measures what each {@link Shape} loses besides requests while a node's link is down, with
 * Kubernetes alone and with a sample policy, and fails on any {@link Loss#harm}. Run it with {@code
 * kserf-bench losses}.
 */
final class LossesBenchmark {
  private static final String OUTAGES = System.getProperty("losses.outages", "6,15,90");
  private static final String SAMPLE =
      System.getProperty("losses.sample", "serfhealingpolicy.yaml");
  private static final String FAILING = FaultsBenchmark.NODES.failing();

  /** The policy must act within this time. Kubernetes has not noticed the outage by then. */
  private static final int SECONDS_TO_ACT = 15;

  /** The shortest measurement after the node's return, in which its kubelet reports again. */
  private static final Duration AFTERMATH = Duration.ofSeconds(10);

  private final StringBuilder table =
      new StringBuilder(
          """
          | link down for | workload | deleted pods | restarts | failed Jobs | lost sessions | missed events | split writes | verdict |
          |---|---|---|---|---|---|---|---|---|
          """);
  private final StringBuilder csv = new StringBuilder("seconds,kserf,shape,loss,detail\n");
  private final List<String> failures = new ArrayList<>();

  @Test
  void kserfTakesNothingButTheNamedPrices() throws IOException, InterruptedException {
    assumeFalse(OUTAGES.equals("none"));
    var outages = Stream.of(OUTAGES.split(",", -1)).map(Integer::valueOf).toList();
    assertThat(Repository.path("deploy/samples").resolve(SAMPLE)).as("-Dlosses.sample").exists();
    var results = Files.createDirectories(FaultsBenchmark.RESULTS);
    try (var fleet = Fleet.withoutKserf(5)) {
      FaultsBenchmark.installKserf(fleet);
      fleet.patch("serfcluster/fleet", "spec: {allowedNamespaces: {from: All}}");
      RunningShapes.awaitThat("all agents have started").until(fleet::isSettled);
      try (var drill = new Drill(fleet, FaultsBenchmark.NODES, List.of())) {
        for (int seconds : outages) {
          var alone = new ArrayList<Loss>();
          var withKserf = new ArrayList<Loss>();
          drill.measure(Optional.empty(), () -> alone.addAll(measure(fleet, seconds, false)));
          drill.measure(Optional.of(SAMPLE), () -> withKserf.addAll(measure(fleet, seconds, true)));
          compare(seconds, alone, withKserf);
          Files.writeString(results.resolve("losses.md"), table);
          Files.writeString(results.resolve("losses.csv"), csv);
        }
      }
    }
    System.out.printf(
        "%nKubernetes alone → with %s. The files are in %s.%n%n%s", SAMPLE, results, table);
    assertThat(failures).withFailMessage(() -> String.join("\n", failures)).isEmpty();
  }

  private List<Loss> measure(Fleet fleet, int seconds, boolean withKserf) {
    try (var shapes = new RunningShapes(fleet)) {
      shapes.start();
      System.out.printf(
          "%tT link down for %d s: %s%n",
          LocalTime.now(), seconds, withKserf ? SAMPLE : "Kubernetes alone");
      // The purge is sent late, so that Kserf has marked the cache's pod by then.
      var late =
          CompletableFuture.delayedExecutor(
              Math.min(seconds, SECONDS_TO_ACT) - 1L, TimeUnit.SECONDS);
      var purge = CompletableFuture.supplyAsync(() -> shapes.purgeDuringOutage("during"), late);
      fleet.cluster.command("interrupt", FAILING, "link", String.valueOf(seconds));
      var losses = new ArrayList<>(shapes.doubledSingletons());
      if (withKserf && seconds >= SECONDS_TO_ACT && !shapes.hasReplacement(Shape.MEMORY)) {
        failures.add(
            "%d s: the policy did not replace the consenting single replica".formatted(seconds));
      }
      boolean wasCacheMarked = purge.join();
      if (withKserf && seconds >= SECONDS_TO_ACT && !wasCacheMarked) {
        failures.add(
            "%d s: the policy had not marked the cache before the purge".formatted(seconds));
      }

      awaitEndOfHealing(fleet);
      shapes.awaitRecovery();
      losses.addAll(shapes.missed("during"));
      losses.addAll(shapes.lossesOfPods());
      losses.addAll(shapes.lossesOfClients());
      System.out.printf("%tT recovered with %d losses%n", LocalTime.now(), losses.size());
      for (var loss : losses) {
        csv.append(
            "%d,%b,%s,%s,%s\n"
                .formatted(seconds, withKserf, loss.shape(), loss.kind(), loss.detail()));
      }
      return losses;
    }
  }

  /** The healing must end by itself, because undoing its steps can delete pods, too. */
  private static void awaitEndOfHealing(Fleet fleet) {
    RunningShapes.awaitThat("the node is back, and its healing has ended")
        .pollDelay(AFTERMATH)
        .until(
            () ->
                fleet.isWhole()
                    && fleet.condition(FAILING, "Ready").equals("True")
                    && fleet.api.resources(SerfHealing.class).list().getItems().stream()
                        .allMatch(
                            healing ->
                                healing.getStatus() != null
                                    && healing.getStatus().outcome() != null));
  }

  private void compare(int seconds, List<Loss> alone, List<Loss> withKserf) {
    for (var shape : Shape.values()) {
      var without = alone.stream().filter(loss -> loss.shape() == shape).toList();
      var with = withKserf.stream().filter(loss -> loss.shape() == shape).toList();
      table.append("| %d s | %s |".formatted(seconds, shape.description));
      for (var kind : Kind.values()) {
        table.append(" %d → %d |".formatted(count(without, kind), count(with, kind)));
      }
      var harm = Loss.harm(seconds, without, with);
      if (harm.isEmpty()) {
        table.append(without.containsAll(with) ? " not worse |\n" : " named price |\n");
      } else {
        table.append(" **worse** |\n");
      }
      for (var loss : harm) {
        failures.add("%d s, %s, %s: %s".formatted(seconds, shape, loss.kind(), loss.detail()));
      }
    }
  }

  private static long count(List<Loss> losses, Kind kind) {
    return losses.stream().filter(loss -> loss.kind() == kind).count();
  }
}
