package io.kserf.operator.cluster.plan;

import static io.kserf.operator.agents.membership.Views.alive;
import static io.kserf.operator.agents.membership.Views.left;
import static io.kserf.operator.cluster.members.SampleMembers.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.kserf.api.v1alpha1.cluster.AgentSettingsBuilder;
import io.kserf.api.v1alpha1.cluster.AgentUpdate;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpec;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpecBuilder;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatusBuilder;
import io.kserf.api.v1alpha1.cluster.UpdateStatus;
import io.kserf.operator.cluster.members.SampleMembers;
import io.kserf.operator.cluster.workload.PodTemplateRevision;
import io.kserf.operator.common.agents.MemberObservation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Nodes a1, a2, a3 are of zone a, and so on. */
class RolloutTest {
  @Test
  void whereAllAgentsAreNewNothingIsUnderWay() {
    var rollout = Rollout.from(gossipCluster("a1", "b1").now());

    assertThat(rollout.isComplete()).isTrue();
    assertThat(rollout.podsToDelete()).isEmpty();
    assertThat(rollout.update()).isEmpty();
  }

  @Test
  void oneAgentOfTheFirstZoneGoesFirst() {
    var observed = gossipCluster("a1", "a2", "b1").old("a1").old("a2").old("b1");

    var rollout = Rollout.from(observed.now());

    assertThat(rollout.podsToDelete()).containsExactly("pod-a1");
    assertThat(rollout.update()).hasValue(new UpdateStatus("a", 0, 3, List.of(), NOON));
    assertThat(rollout.isComplete()).isFalse();
  }

  @Test
  void upToMaxUnavailableAgentsOfOneZoneAreReplacedTogether() {
    var observed = gossipCluster("a1", "a2", "a3", "b1").old("a1").old("a2").old("a3").old("b1");

    assertThat(replaced(observed, new IntOrString(2))).containsExactly("pod-a1", "pod-a2");
    assertThat(replaced(observed, new IntOrString(4)))
        .containsExactly("pod-a1", "pod-a2", "pod-a3");
    // 30% of four agents is 1.2, which is rounded up.
    assertThat(replaced(observed, new IntOrString("30%"))).containsExactly("pod-a1", "pod-a2");
  }

  @Test
  void noFurtherAgentIsReplacedWhileOneIsNotReady() {
    assertThat(replaced(gossipCluster("a1", "a2").old("a2").deleting("a1"))).isEmpty();
    assertThat(replaced(gossipCluster("a1", "a2").old("a2").withoutPod("a1"))).isEmpty();
    assertThat(replaced(gossipCluster("a1", "a2").old("a2").starting("a1"))).isEmpty();
  }

  @Test
  void aReadyPodIsNotEnough() {
    var left = Observed.nodes().node("a1", zone("a")).node("a2", zone("a")).old("a2");
    left.sees("a1", left("a1"), alive("a2")).sees("a2", left("a1"), alive("a2"));
    var silent = Observed.nodes().node("a1", zone("a")).node("a2", zone("a")).old("a2");
    silent.sees("a2", alive("a1"), alive("a2"));

    assertThat(replaced(left)).as("its member has left").isEmpty();
    assertThat(replaced(silent)).as("the agent that is alive is the one before").isEmpty();
    assertThat(Rollout.from(left.now()).update().orElseThrow().waitingFor()).containsExactly("a1");
  }

  @Test
  void theNextZoneWaitsForTheLastAgentOfTheOneBefore() {
    var observed = gossipCluster("a1", "b1", "b2").starting("a1").old("b1").old("b2");

    assertThat(replaced(observed, new IntOrString(3))).isEmpty();
    assertThat(replaced(gossipCluster("a1", "b1", "b2").old("b1").old("b2")))
        .containsExactly("pod-b1");
  }

  @Test
  void theUpdateLastsUntilTheLastAgentIsBack() {
    var running = updating(NOON.minusSeconds(10), "b1");

    assertThat(Rollout.from(gossipCluster("a1", "b1").of(running).starting("b1").now()).update())
        .hasValue(new UpdateStatus("b", 2, 2, List.of("b1"), NOON.minusSeconds(10)));
    assertThat(Rollout.from(gossipCluster("a1", "b1").of(running).now()).update()).isEmpty();
  }

  @Test
  void anAgentThatFailsLaterIsNoUpdate() {
    assertThat(Rollout.from(gossipCluster("a1", "b1").starting("b1").now()).update()).isEmpty();
  }

  @Test
  void anAgentThatTakesTooLongStallsIt() {
    var inTime =
        gossipCluster("a1", "b1").of(updating(NOON.minusSeconds(300), "a1")).starting("a1");
    var late = gossipCluster("a1", "b1").of(updating(NOON.minusSeconds(301), "a1")).starting("a1");
    var back = gossipCluster("a1", "b1").of(updating(NOON.minusSeconds(301), "a1"));
    var another =
        gossipCluster("a1", "b1").of(updating(NOON.minusSeconds(301), "a1")).starting("b1");
    var changed = updating(NOON.minusSeconds(301), "a1");
    changed.getMetadata().setGeneration(4L);

    assertThat(isOverdue(inTime)).isFalse();
    assertThat(isOverdue(late)).isTrue();
    assertThat(isOverdue(back)).isFalse();
    assertThat(isOverdue(another)).as("waits for another node").isFalse();
    assertThat(isOverdue(gossipCluster("a1", "b1").of(changed).starting("a1")))
        .as("a new spec may fix it")
        .isFalse();
  }

  @Test
  void agentsThatDoNotRunGoFirstWhicheverTheirZone() {
    var observed = gossipCluster("a1", "a2", "b1", "b2").old("a1").old("a2").broken("b2").old("b1");

    assertThat(replaced(observed)).containsExactly("pod-b2");
    assertThat(replaced(observed, new IntOrString(2)))
        .as("one is away already")
        .containsExactly("pod-b2", "pod-b1");
  }

  @Test
  void agentsWithBrokenSettingsAreReplacedWithNewSettings() {
    // All agents are broken. Still, no more than maxUnavailable are replaced at once.
    var observed = Observed.nodes().node("a1", zone("a")).node("a2", zone("a"));
    observed.broken("a1").broken("a2").silent("a1", 60, "refused").silent("a2", 60, "refused");

    assertThat(replaced(observed)).containsExactly("pod-a1");
  }

  @Test
  void aNodeThatIsDownIsNotWaitedFor() {
    assertThat(replaced(gossipCluster("a1", "b1").down("a1").starting("a1").old("b1")))
        .containsExactly("pod-b1");
    assertThat(replaced(gossipCluster("a1", "b1").down("a1").old("a1"))).isEmpty();
  }

  @Test
  void anUpdateFinishesWhileANodeIsDown() {
    assertThat(Rollout.from(gossipCluster("a1", "b1").down("a1").old("a1").now()).isComplete())
        .isTrue();
  }

  @Test
  void anOperatorThatHasJustStartedReplacesNothingYet() {
    var observed =
        Observed.nodes().node("a1", zone("a")).of(updating(NOON, "a1")).old("a1").watchedFor(1);

    var rollout = Rollout.from(observed.now());

    assertThat(rollout.podsToDelete()).isEmpty();
    assertThat(rollout.update().orElseThrow().waitingFor()).containsExactly("a1");
  }

  @Test
  void noPodIsReplacedUntilTheControllerHasSeenTheNewTemplate() {
    assertThat(
            replaced(gossipCluster("a1").old("a1").template(new PodTemplateRevision(false, "new"))))
        .isEmpty();
  }

  @Test
  void duringTheWholeUpdateAtMostMaxUnavailableAgentsOfOneZoneAreReplaced() {
    var nodes = List.of("a1", "a2", "a3", "b1", "b2", "c1");
    var old = new TreeSet<>(nodes);
    var order = new ArrayList<String>();
    while (!old.isEmpty()) {
      var observed = gossipCluster(nodes.toArray(String[]::new));
      old.forEach(observed::old);
      var next = replaced(observed, new IntOrString(2)).stream().map(p -> p.substring(4)).toList();
      assertThat(next).isNotEmpty().hasSizeLessThanOrEqualTo(2);
      assertThat(next.stream().map(node -> node.charAt(0)).distinct()).hasSize(1);
      order.addAll(next);
      next.forEach(old::remove);
    }
    assertThat(order).isEqualTo(nodes);
  }

  private static List<String> replaced(Observed observed) {
    return replaced(observed, new IntOrString(1));
  }

  private static List<String> replaced(Observed observed, IntOrString maxUnavailable) {
    return Rollout.from(observed.of(cluster(new AgentUpdate(maxUnavailable, "5m"))).now())
        .podsToDelete();
  }

  private static boolean isOverdue(Observed observed) {
    var now = observed.now();
    return Rollout.from(now).isOverdue(now);
  }

  private static SerfCluster updating(Instant since, String... waitingFor) {
    var cluster = cluster(AgentUpdate.DEFAULT);
    cluster.setStatus(
        SerfClusterStatusBuilder.builder(SerfClusterStatus.empty())
            .observedGeneration(cluster.getMetadata().getGeneration())
            .update(new UpdateStatus("b", 1, 2, List.of(waitingFor), since))
            .build());
    return cluster;
  }

  private static SerfCluster cluster(AgentUpdate update) {
    var spec = SerfClusterSpec.defaults();
    return SampleMembers.cluster(
        SerfClusterSpecBuilder.builder(spec)
            .agent(AgentSettingsBuilder.builder(spec.agent()).update(update).build())
            .build());
  }

  /** Agents that all are new, answer and see each other alive. */
  private static Observed gossipCluster(String... names) {
    var observed = Observed.nodes();
    for (var name : names) {
      observed.node(name, zone(name.substring(0, 1)));
    }
    var members = Arrays.stream(names).map(name -> alive(name)).toArray(MemberObservation[]::new);
    for (var name : names) {
      observed.sees(name, members);
    }
    return observed;
  }

  private static Map<String, String> zone(String name) {
    return Map.of("topology.kubernetes.io/zone", name);
  }

  @Test
  void agentsLostInOtherZonesCountAsAway() {
    var observed =
        Observed.nodes().node("a1", zone("a")).node("a2", zone("a")).node("b1", zone("b"));
    for (var name : List.of("a1", "a2", "b1")) {
      observed.old(name).sees(name, alive("a1"), left("a2"), left("b1"));
    }

    assertThat(replaced(observed, new IntOrString(2))).containsExactly("pod-a2");
  }
}
