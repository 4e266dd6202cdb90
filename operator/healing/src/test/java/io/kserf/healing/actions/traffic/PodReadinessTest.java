package io.kserf.healing.actions.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.healing.Healings;
import io.kserf.healing.actions.traffic.PodReadiness.Scope;
import io.kserf.healing.diagnosis.Finding;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.diagnosis.NodeHealthBuilder;
import io.kserf.healing.permission.Permissions;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.util.IncidentLog;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

class PodReadinessTest {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final NodeHealth UNREACHABLE = Healings.lost("n1", Diagnosis.UNREACHABLE, START);
  private static final NodeHealth DOWN = Healings.lost("n1", Diagnosis.NODE_DOWN, START);
  private static final NodeHealth ALIVE = Healings.alive("n1", START);

  private Instant now = START;
  private SerfHealingPolicy policy =
      Healings.policy("steps: [{taint: {}}, {after: 30s, evict: {}}]");
  private Set<String> lostNodes = Set.of();
  private final List<Scope> writes = new ArrayList<>();
  private final Deque<Consumer<PodReadiness.Result>> unfinished = new ArrayDeque<>();
  private final PodReadiness readiness =
      new PodReadiness(
          (_, scope, lost, onDone) -> {
            lostNodes = lost;
            writes.add(scope);
            unfinished.add(onDone);
          },
          new Permissions(Leadership.SOLE, () -> now),
          new IncidentLog(NOPLogger.NOP_LOGGER, "", () -> now),
          () -> now);

  private void observe(NodeHealth... nodes) {
    var lost =
        Stream.of(nodes)
            .filter(NodeHealth::isUnhealthy)
            .map(NodeHealth::name)
            .collect(Collectors.toSet());
    readiness.update(policy.getSpec(), List.of(nodes), lost);
  }

  /** As in the operator, the end of a write triggers another pass. */
  private void observeAndFinish(NodeHealth... nodes) {
    observe(nodes);
    while (!unfinished.isEmpty()) {
      unfinished.poll().accept(PodReadiness.Result.of(List.of()));
      observe(nodes);
    }
  }

  private static NodeHealth with(NodeHealth health, String bootId, String ready) {
    var status = new NodeStatusBuilder().withNewNodeInfo().withBootID(bootId).endNodeInfo();
    status.addNewCondition().withType("Ready").withStatus(ready).endCondition();
    return NodeHealthBuilder.builder(health)
        .node(health.node().edit().withStatus(status.build()).build())
        .build();
  }

  @Test
  void sparePodsAreMarkedAtOnceAndOthersAfterTheUsersDelay() {
    observeAndFinish(UNREACHABLE);
    now = START.plusSeconds(29);
    observeAndFinish(DOWN);
    assertThat(writes).containsOnly(Scope.SPARE);

    now = START.plusSeconds(30);
    observeAndFinish(DOWN);
    assertThat(writes).endsWith(Scope.ALL);
  }

  @Test
  void withoutADelayOfTheUserOtherPodsAreLeftToKubernetes() {
    policy = Healings.policy("steps: [{taint: {}}]");
    now = START.plusSeconds(3600);
    observeAndFinish(DOWN);
    assertThat(writes).containsExactly(Scope.SPARE);

    policy = Healings.policy("traffic: {markPodsNotReady: {otherPodsAfter: 5s}}");
    observeAndFinish(DOWN);
    assertThat(writes).containsExactly(Scope.SPARE, Scope.ALL);
  }

  @Test
  void theDelayOfAFenceMarksNoDatabaseBecauseItsMachineMayStillBeOn() {
    policy = Healings.policy("steps: [{after: 30s, fence: {}}, {evict: {}}]");
    now = START.plusSeconds(3600);
    observeAndFinish(DOWN);

    assertThat(writes).containsExactly(Scope.SPARE);
  }

  @Test
  void whichPodsAreSpareIsCheckedAgainWithTheNodesThatAreLostByThen() {
    observeAndFinish(UNREACHABLE, Healings.alive("n2", START));
    assertThat(lostNodes).containsExactly("n1");

    now = START.plusSeconds(1);
    observeAndFinish(UNREACHABLE, Healings.lost("n2", Diagnosis.UNCONFIRMED, now));
    assertThat(writes).containsExactly(Scope.SPARE, Scope.SPARE);
    assertThat(lostNodes).containsExactlyInAnyOrder("n1", "n2");
  }

  @Test
  void noMarkIsWrittenAgainWithoutCurrentEvidence() {
    observeAndFinish(UNREACHABLE);
    now = START.plusSeconds(5);
    observeAndFinish(Healings.lost("n1", Diagnosis.INSUFFICIENT_DATA, START));

    assertThat(writes).containsExactly(Scope.SPARE, Scope.STILL_SPARE);
  }

  @Test
  void thePodsOfANodeThatHasRebootedAreLeftToItsKubelet() {
    observeAndFinish(with(DOWN, "first", "True"));
    observeAndFinish(with(ALIVE, "second", "True"));

    assertThat(writes).containsExactly(Scope.SPARE);
    assertThat(readiness.markedNodes()).isEmpty();
  }

  @Test
  void thePodsOfANodeThatWasNotReadyAreLeftToItsKubelet() {
    observeAndFinish(with(DOWN, "same", "True"));
    now = START.plusSeconds(5);
    observeAndFinish(with(DOWN, "same", "Unknown"));
    observeAndFinish(with(ALIVE, "same", "True"));

    assertThat(writes).containsExactly(Scope.SPARE);
    assertThat(readiness.markedNodes()).isEmpty();
  }

  @Test
  void aKubeletThatRenewsWithoutItsAgentHasTimeToReportAReboot() {
    var kubeletOnly =
        NodeHealthBuilder.builder(Healings.lost("n1", Diagnosis.AGENT_DOWN, START))
            .upSince(Optional.of(START))
            .build();
    observeAndFinish(DOWN);
    observeAndFinish(kubeletOnly);
    assertThat(writes).doesNotContain(Scope.NONE);

    now = START.plusSeconds(2);
    observeAndFinish(kubeletOnly);
    assertThat(writes).endsWith(Scope.NONE);
  }

  @Test
  void aNodeThatFlapsGetsAllButItsSparePodsBackAtOnce() {
    now = START.plusSeconds(30);
    observeAndFinish(DOWN);
    var answering = Healings.lost("n1", Diagnosis.AGENT_DOWN, START);
    observeAndFinish(NodeHealthBuilder.builder(answering).isFlapping(true).build());
    observeAndFinish(NodeHealthBuilder.builder(Healings.alive("n1", now)).isFlapping(true).build());

    assertThat(writes).containsExactly(Scope.ALL, Scope.NONE, Scope.SPARE_WHILE_BACK);
  }

  @Test
  void aSuspicionThatEndsDuringTheWriteIsUndoneAndALaterFailureIsMarked() {
    observe(UNREACHABLE);
    observeAndFinish(ALIVE);
    observeAndFinish(UNREACHABLE);

    assertThat(writes).containsExactly(Scope.SPARE, Scope.NONE, Scope.SPARE);
  }

  @Test
  void aNodeThatFlapsGetsItsSparePodsBackOnlyWhenItIsStable() {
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

    assertThat(writes).containsExactly(Scope.SPARE, Scope.STILL_SPARE, Scope.NONE);
  }

  @Test
  void modeObserveOnlyListsTheNodeAndModeEnforceThenMarksIt() {
    readiness.update(Healings.policy("mode: Observe").getSpec(), List.of(DOWN), Set.of("n1"));

    assertThat(writes).isEmpty();
    assertThat(readiness.markedNodes()).containsExactly("n1");

    observeAndFinish(DOWN);
    assertThat(writes).containsExactly(Scope.SPARE);
  }

  @Test
  void theLabelOverridesTheOwnerEitherWay() {
    var pods =
        List.of(
            pod("web", "ReplicaSet", null),
            pod("db", "StatefulSet", null),
            pod("primary", "ReplicaSet", "false"),
            pod("cache", "StatefulSet", "true"));

    assertThat(changes(pods, Scope.SPARE, true).toMark())
        .extracting(pod -> pod.getMetadata().getName())
        .containsExactly("web", "cache");
    assertThat(changes(pods, Scope.ALL, false).toMark())
        .extracting(pod -> pod.getMetadata().getName())
        .containsExactly("web", "db", "cache");
  }

  @Test
  void aLastEndpointIsReleasedUnlessItWasMarkedAfterTheDelay() {
    var pods = List.of(marked("early", Scope.SPARE), marked("late", Scope.ALL));

    assertThat(changes(pods, Scope.SPARE, false).toRelease()).containsExactly(pods.getFirst());
    assertThat(changes(pods, Scope.ALL, false).toMark()).containsExactly(pods.getFirst());
  }

  @Test
  void aPodIsNotReleasedWhileItsContainersOrAReadinessGateAreNotReady() {
    var ready = marked("ready", Scope.ALL);
    var failing = marked("failing", Scope.SPARE);
    failing.getStatus().getConditions().getFirst().setStatus("False");
    var gated =
        marked("gated", Scope.SPARE)
            .edit()
            .editSpec()
            .addNewReadinessGate("example.com/registered")
            .endSpec()
            .build();

    assertThat(changes(List.of(ready, failing, gated), Scope.NONE, true).toRelease())
        .containsExactly(ready);
  }

  /** The pods run on the lost node n1, behind one Service. */
  private static PodChanges changes(List<Pod> pods, Scope scope, boolean hasOtherEndpoint) {
    var service =
        new ServiceBuilder()
            .withNewMetadata()
            .withName("web")
            .endMetadata()
            .withNewSpec()
            .endSpec()
            .build();
    var slice = new EndpointSliceBuilder().withMetadata(service.getMetadata());
    for (var pod : pods) {
      slice
          .addNewEndpoint()
          .withNodeName("n1")
          .withNewTargetRef()
          .withUid(pod.getMetadata().getUid())
          .endTargetRef()
          .endEndpoint();
    }
    if (hasOtherEndpoint) {
      slice.addNewEndpoint().withNodeName("n2").endEndpoint();
    }
    var namespace = new PodChanges.Namespace(List.of(service), List.of(slice.build()), List.of());
    return PodChanges.of(pods, scope, Map.of("shop", namespace), Set.of("n1"));
  }

  private static Pod marked(String name, Scope scope) {
    return pod(name, "ReplicaSet", null)
        .edit()
        .withNewSpec()
        .endSpec()
        .withNewStatus()
        .addNewCondition()
        .withType("ContainersReady")
        .withStatus("True")
        .endCondition()
        .addNewCondition()
        .withType("Ready")
        .withStatus("False")
        .withReason(PodChanges.reasonOf(scope))
        .endCondition()
        .endStatus()
        .build();
  }

  private static Pod pod(String name, String owner, @Nullable String interchangeable) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace("shop")
        .withUid(name)
        .addToLabels("kserf.io/interchangeable", interchangeable)
        .addNewOwnerReference()
        .withKind(owner)
        .withController(true)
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
