package io.kserf.e2e;

import static io.kserf.e2e.FaultsBenchmark.NODES;
import static io.kserf.e2e.RunningShapes.awaitThat;
import static io.kserf.e2e.Setup.INGRESS;
import static io.kserf.e2e.Setup.REPLICAS;
import static io.kserf.e2e.Setup.SCALE_DOWN;
import static io.kserf.e2e.Setup.SINGLE;
import static io.kserf.e2e.Setup.SLOW_START;
import static io.kserf.e2e.Setup.SPREAD;
import static io.kserf.e2e.Setup.TOLERANT;
import static io.kserf.e2e.Setup.WEBHOOK;
import static io.kserf.e2e.Setup.ZONAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.e2e.Recovery.Downtime;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Measures how long the requests of each {@link Setup} fail after a power cut, beside the plain
 * workloads and Kubernetes alone, and fails if a replacement is lost or misreported. Run it with
 * {@code kserf-bench setups}.
 */
final class SetupsBenchmark {
  private static final String SAMPLE = "serfhealingpolicy.yaml";
  private static final int RUNS = Integer.getInteger("setups.runs", 1);
  private static final String ZONE = "topology.kubernetes.io/zone";

  private static final double MAX_RATIO = 1.3;
  private static final double MAX_SECONDS_AFTER_WEBHOOK = 5;
  private static final Duration WEBHOOK_ABSENCE = Duration.ofSeconds(20);

  /** A single replica's measurement ends after this time, which is far beyond its target. */
  private static final Duration SHORT_CUT = Duration.ofSeconds(30);

  /** The spread has another working pod, so its replacement is created only after a minute. */
  private static final Duration LONG_CUT = Duration.ofSeconds(90);

  private static final Duration BASELINE_CUT =
      Duration.ofSeconds(Integer.getInteger("setups.baseline-seconds", 480));

  /** The time that the operator and the controllers get to react to a change. */
  private static final Duration REACTION = Duration.ofSeconds(10);

  private enum Cut {
    ORDINARY,
    SCALE_DOWN,
    NODE_DELETION,
    KUBERNETES_ALONE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  private final Map<Setup, Downtime> alone = new EnumMap<>(Setup.class);
  private final Map<Setup, List<Downtime>> withKserf = new EnumMap<>(Setup.class);
  private final Map<Setup, String> findings = new EnumMap<>(Setup.class);
  private final Set<Setup> missed = EnumSet.noneOf(Setup.class);
  private Fleet fleet;

  @Test
  void commonSetupsRecoverAsFastAsPlainOnes() throws IOException, InterruptedException {
    var cuts = FaultsBenchmark.selected(Cut.values(), "setups.cuts");
    assumeFalse(cuts.isEmpty());
    try (var started = Fleet.withoutKserf(5)) {
      fleet = started;
      FaultsBenchmark.installKserf(fleet);
      try (var drill = new Drill(fleet, NODES, List.of())) {
        for (var cut : cuts) {
          if (cut == Cut.KUBERNETES_ALONE) {
            drill.measure(Optional.empty(), () -> measure(cut));
            continue;
          }
          for (int run = 0; run < RUNS; run++) {
            drill.measure(Optional.of(SAMPLE), () -> measure(cut));
          }
        }
      } finally {
        fleet.kubectl("label", "nodes", "--all", ZONE + "-");
      }
    }
    // A missed time is only printed, because times depend on the machine.
    var misbehaving = Set.copyOf(missed);
    judgeTimes();
    Files.writeString(
        Files.createDirectories(FaultsBenchmark.RESULTS).resolve("setups.md"), table());
    System.out.printf(
        "%nHow long requests fail after a power cut, with %s:%n%n%s", SAMPLE, table());
    assertThat(misbehaving).as("setups whose replacement was lost or misreported").isEmpty();
  }

  private void measure(Cut cut) throws InterruptedException {
    System.out.printf("%tT power cut: %s%n", LocalTime.now(), cut);
    fleet.kubectl("label", "nodes", NODES.client(), NODES.failing(), ZONE + "=a");
    fleet.kubectl("label", "nodes", "node-2", NODES.stable(), NODES.second(), ZONE + "=b");
    try (var setups = new RunningSetups(fleet)) {
      switch (cut) {
        case ORDINARY -> cutOrdinary(setups);
        case SCALE_DOWN -> cutAfterScaleDown(setups);
        case NODE_DELETION -> cutAndDeleteNode(setups);
        case KUBERNETES_ALONE -> cutWithoutPolicy(setups);
      }
    }
  }

  private void cutOrdinary(RunningSetups setups) throws InterruptedException {
    Setup[] all = {REPLICAS, INGRESS, ZONAL, SINGLE, WEBHOOK, SPREAD};
    setups.start(all);
    setups.cutPowerWithWebhookAway(WEBHOOK_ABSENCE);
    setups.runUntil(
        LONG_CUT,
        () -> Stream.of(all).allMatch(setups::isServed) && runsOrIsReported(setups, SPREAD));
    judgeReplacement(setups, SPREAD);
    addDowntimes(setups);
  }

  private void cutAfterScaleDown(RunningSetups setups) {
    scaleDown();
    try {
      setups.start(SCALE_DOWN);
      setups.cutPower();
      setups.runUntil(SHORT_CUT, () -> setups.isServed(SCALE_DOWN));
      addDowntimes(setups);
    } finally {
      NodeRemoval.finish(fleet, NODES.second());
    }
  }

  private void cutAndDeleteNode(RunningSetups setups) {
    setups.start(TOLERANT, SLOW_START);
    setups.cutPower();
    setups.runUntil(SHORT_CUT, () -> setups.isServed(TOLERANT));
    judgeReplacement(setups, TOLERANT);
    addDowntimes(setups);

    var replacement = setups.awaitNewPod(SLOW_START);
    Supplier<List<String>> kept = () -> setups.pods(SLOW_START).map(RunningSetups::name).toList();
    fleet.kubectl("delete", "node", NODES.failing());
    setups.runUntil(setups.sinceCut().plus(REACTION), () -> !kept.get().contains(replacement));
    if (!kept.get().contains(replacement)) {
      judge(SLOW_START, false, "the replacement was deleted");
      return;
    }
    setups.finishStart(replacement);
    BooleanSupplier hasTakenOver =
        () ->
            kept.get().equals(List.of(replacement))
                && setups.pods(SLOW_START).allMatch(Readiness::isPodReady);
    setups.runUntil(setups.sinceCut().plus(REACTION), hasTakenOver);
    judge(
        SLOW_START,
        hasTakenOver.getAsBoolean(),
        "the replacement is %s, and the remaining pods are %s".formatted(replacement, kept.get()));
  }

  /**
   * One cut serves all rows: Kubernetes limits evictions by zone, and the removed node is in the
   * other zone. The pod that tolerates everything is never replaced, so the run does not wait for
   * it.
   */
  private void cutWithoutPolicy(RunningSetups setups) throws InterruptedException {
    scaleDown();
    try {
      setups.start(REPLICAS, INGRESS, ZONAL, SINGLE, SCALE_DOWN, WEBHOOK, TOLERANT, SPREAD);
      setups.cutPowerWithWebhookAway(WEBHOOK_ABSENCE);
      setups.runUntil(
          BASELINE_CUT, () -> Stream.of(SINGLE, SCALE_DOWN, WEBHOOK).allMatch(setups::isServed));
      alone.putAll(setups.downtimes());
      System.out.println("    " + alone);
    } finally {
      NodeRemoval.finish(fleet, NODES.second());
    }
  }

  private void scaleDown() {
    NodeRemoval.CLUSTER_AUTOSCALER.drain(fleet, NODES.second());
    NodeRemoval.CLUSTER_AUTOSCALER.turnOff(fleet, NODES.second());
    awaitThat("the removed node's member is gone").until(() -> fleet.members().alive() < 5);
  }

  private void addDowntimes(RunningSetups setups) {
    var downtimes = setups.downtimes();
    System.out.println("    " + downtimes);
    for (var entry : downtimes.entrySet()) {
      withKserf.computeIfAbsent(entry.getKey(), _ -> new ArrayList<>()).add(entry.getValue());
    }
  }

  private void judgeReplacement(RunningSetups setups, Setup setup) {
    var finding =
        setups.replacements(setup).anyMatch(Readiness::isPodReady)
            ? "the replacement is ready"
            : "no replacement is ready, and the healing says "
                + readyConditions().map(it -> it.reason() + ": " + it.message()).toList();
    judge(setup, runsOrIsReported(setups, setup), finding);
  }

  private boolean runsOrIsReported(RunningSetups setups, Setup setup) {
    return setups.replacements(setup).anyMatch(pod -> Readiness.isPodReady(pod) || isReported(pod));
  }

  /** The healing must name the pod, and the scheduler's reason if the pod has no node. */
  private boolean isReported(Pod pod) {
    return readyConditions()
        .filter(it -> !it.isTrue() && it.reason().equals("ReplacementPending"))
        .map(Condition::message)
        .filter(message -> message.contains(RunningSetups.name(pod)))
        .anyMatch(
            message -> pod.getSpec().getNodeName() != null || message.contains("topology spread"));
  }

  private Stream<Condition> readyConditions() {
    return fleet.api.resources(SerfHealing.class).list().getItems().stream()
        .flatMap(healing -> healing.statusOrEmpty().condition("Ready").stream());
  }

  private void judgeTimes() {
    for (var setup : withKserf.keySet()) {
      var downtime = median(setup);
      switch (setup) {
        case REPLICAS, SINGLE -> judge(setup, downtime.seconds() < SHORT_CUT.toSeconds(), "");
        case INGRESS, ZONAL, SCALE_DOWN -> {
          if (withKserf.containsKey(setup.plain())) {
            double ratio = downtime.seconds() / median(setup.plain()).seconds();
            judge(
                setup,
                downtime.ended() && ratio <= MAX_RATIO,
                String.format(
                    Locale.ROOT, "%.2f times the plain workload (at most %.1f)", ratio, MAX_RATIO));
          } else {
            judge(setup, downtime.ended(), "the plain workload was not measured");
          }
        }
        case WEBHOOK -> {
          // A negative time would mean that the webhook has refused nothing.
          double late = downtime.seconds() - WEBHOOK_ABSENCE.toSeconds();
          judge(
              setup,
              late >= 0 && late <= MAX_SECONDS_AFTER_WEBHOOK,
              String.format(
                  Locale.ROOT,
                  "%.1f s after the webhook is back (at most %.0f s)",
                  late,
                  MAX_SECONDS_AFTER_WEBHOOK));
        }
        case TOLERANT, SPREAD, SLOW_START -> {}
      }
    }
  }

  /** A later run does not overwrite a missed target. */
  private void judge(Setup setup, boolean isMet, String finding) {
    if (!missed.contains(setup)) {
      findings.put(setup, isMet ? finding : "**missed:** " + finding);
    }
    if (!isMet) {
      missed.add(setup);
    }
  }

  private Downtime median(Setup setup) {
    return Downtime.median(withKserf.getOrDefault(setup, List.of()));
  }

  private String table() {
    var table =
        new StringBuilder(
            "| setup | Kubernetes alone | with Kserf | target |\n|---|---|---|---|\n");
    for (var setup : Setup.values()) {
      table.append(
          "| %s | %s | %s | %s |\n"
              .formatted(
                  setup.description,
                  Objects.toString(alone.get(setup), ""),
                  withKserf.containsKey(setup) ? median(setup) : "",
                  findings.getOrDefault(setup, "")));
    }
    return table.toString();
  }
}
