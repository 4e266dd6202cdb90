package io.kserf.operator.healing.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.operator.healing.Healings;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.diagnosis.NodeHealthBuilder;
import io.kserf.operator.healing.diagnosis.NodeHealthEvaluator.Finding;
import io.kserf.operator.healing.traffic.PodReadiness.Scope;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PodReadinessTest {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final NodeHealth UNREACHABLE = Healings.lost("n1", Diagnosis.UNREACHABLE, START);
  private static final NodeHealth DOWN = Healings.lost("n1", Diagnosis.NODE_DOWN, START);
  private static final NodeHealth ALIVE = Healings.alive("n1", START);

  private Instant now = START;
  private final List<Scope> writes = new ArrayList<>();
  private final Deque<Consumer<List<String>>> unfinished = new ArrayDeque<>();
  private final PodReadiness readiness =
      new PodReadiness(
          (_, scope, onDone) -> {
            writes.add(scope);
            unfinished.add(onDone);
          },
          () -> now,
          () -> {});

  private void observe(NodeHealth node) {
    readiness.update(Healings.policy("{}"), List.of(node), Set.of());
  }

  private void observeAndFinish(NodeHealth node) {
    observe(node);
    while (!unfinished.isEmpty()) {
      unfinished.poll().accept(List.of());
    }
  }

  @Test
  void interchangeablePodsAreMarkedAtOnceAndOthersLater() {
    observeAndFinish(UNREACHABLE);
    now = START.plusSeconds(29);
    observeAndFinish(DOWN);
    assertThat(writes).containsExactly(Scope.INTERCHANGEABLE);

    now = START.plusSeconds(30);
    observeAndFinish(DOWN);
    assertThat(writes).containsExactly(Scope.INTERCHANGEABLE, Scope.ALL);
  }

  @Test
  void allPodsOfAFencedNodeAreMarkedAtOnce() {
    readiness.update(Healings.policy("{}"), List.of(DOWN), Set.of("n1"));

    assertThat(writes).containsExactly(Scope.ALL);
  }

  @Test
  void aSuspicionThatEndsDuringTheWriteIsUndoneAndALaterFailureIsMarked() {
    observe(UNREACHABLE);
    observeAndFinish(ALIVE);
    observeAndFinish(UNREACHABLE);

    assertThat(writes).containsExactly(Scope.INTERCHANGEABLE, Scope.NONE, Scope.INTERCHANGEABLE);
  }

  @Test
  void aNodeThatFlapsGetsItsTrafficBackOnlyWhenItIsStable() {
    var flapping = NodeHealthBuilder.builder(ALIVE).isFlapping(true).build();
    observeAndFinish(DOWN);
    now = START.plusSeconds(59);
    observeAndFinish(flapping);
    assertThat(writes).doesNotContain(Scope.NONE);

    now = START.plusSeconds(60);
    observeAndFinish(flapping);
    assertThat(writes).endsWith(Scope.NONE);
  }

  @Test
  void aNodeWhoseMachineAnswersBeforeItsMemberIsStillReleased() {
    observeAndFinish(DOWN);
    observeAndFinish(
        NodeHealthBuilder.builder(DOWN).finding(Finding.of(Diagnosis.AGENT_DOWN, "")).build());
    observeAndFinish(ALIVE);

    assertThat(writes).containsExactly(Scope.INTERCHANGEABLE, Scope.NONE);
  }

  @Test
  void modeObserveOnlyListsTheNodeAndModeEnforceThenMarksIt() {
    readiness.update(Healings.policy("mode: Observe"), List.of(DOWN), Set.of());

    assertThat(writes).isEmpty();
    assertThat(readiness.markedNodes()).containsExactly("n1");

    observeAndFinish(DOWN);
    assertThat(writes).containsExactly(Scope.INTERCHANGEABLE);
  }

  @Test
  void theLabelOverridesTheOwnerEitherWay() {
    var pods =
        List.of(
            pod("web", "ReplicaSet", null),
            pod("db", "StatefulSet", null),
            pod("primary", "ReplicaSet", "false"),
            pod("cache", "StatefulSet", "true"));

    assertThat(PodReadinessMarker.toChange(pods, Scope.INTERCHANGEABLE))
        .extracting(pod -> pod.getMetadata().getName())
        .containsExactly("web", "cache");
    assertThat(PodReadinessMarker.toChange(pods, Scope.ALL)).isEqualTo(pods);
  }

  private static Pod pod(String name, String owner, @Nullable String interchangeable) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .addToLabels("kserf.io/interchangeable", interchangeable)
        .addNewOwnerReference()
        .withKind(owner)
        .endOwnerReference()
        .endMetadata()
        .withNewStatus()
        .addNewCondition()
        .withType("Ready")
        .withStatus("True")
        .endCondition()
        .endStatus()
        .build();
  }
}
