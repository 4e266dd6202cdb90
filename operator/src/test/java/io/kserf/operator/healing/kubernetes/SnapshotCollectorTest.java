package io.kserf.operator.healing.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.kserf.api.v1alpha1.MemberSelector;
import io.kserf.api.v1alpha1.ObservedMember;
import io.kserf.api.v1alpha1.ObservedMemberBuilder;
import io.kserf.api.v1alpha1.ObservedMemberStatus;
import io.kserf.api.v1alpha1.StepState;
import io.kserf.operator.agentclient.AgentReport;
import io.kserf.operator.agentclient.PortProbeResult;
import io.kserf.operator.healing.Healing;
import io.kserf.operator.healing.StepProgress;
import io.kserf.operator.healing.StepProgress.StepRisk;
import io.kserf.operator.membership.TargetMatcher;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotCollectorTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final Clock CLOCK = Clock.fixed(NOW, Clock.systemUTC().getZone());

  private static final NodeReports NOT_PROBED =
      new NodeReports() {
        @Override
        public List<AgentReport> reports() {
          return List.of();
        }

        @Override
        public Map<String, PortProbeResult> probe(Collection<String> nodes) {
          throw new AssertionError("no probe is needed, as all steps are done, for " + nodes);
        }
      };

  private final ControlPlane controlPlane = new ControlPlane();
  private int leaseLists;
  private final NodeReader nodeReader =
      new NodeReader() {
        @Override
        public Optional<Node> watched(String name) {
          return read(name);
        }

        @Override
        public Optional<Node> read(String name) {
          return Optional.of(controlPlane.node(name));
        }

        @Override
        public Collection<Lease> leases(List<String> nodes) {
          return nodes.stream().map(controlPlane::lease).toList();
        }

        @Override
        public Collection<Lease> leases() {
          leaseLists++;
          return controlPlane.leases();
        }
      };

  private static final NodeReports SILENT =
      new NodeReports() {
        @Override
        public List<AgentReport> reports() {
          return List.of();
        }

        @Override
        public Map<String, PortProbeResult> probe(Collection<String> nodes) {
          return Map.of();
        }
      };

  private static ObservedMember member(String name, ObservedMemberStatus status) {
    return ObservedMemberBuilder.builder()
        .name(name)
        .node(name)
        .address("10.0.0.1:7946")
        .status(status)
        .lastTransitionTime(NOW)
        .build();
  }

  /** Its kubelet may be back without its agent. */
  @Test
  void theLeaseOfANodeThatIsBeingHealedIsReadAsWell() {
    controlPlane.register("n1");
    controlPlane.renew("n1", Duration.ofSeconds(40), CLOCK);
    var done = new StepProgress(StepRisk.REVERSIBLE, StepState.DONE, "", Optional.of(NOW));
    var healing = new Healing("n1", "", false, NOW, NOW, "it is gone", List.of(done));
    var member = member("n1", ObservedMemberStatus.FAILED);
    var leases = new NodeLeaseTracker(ControlPlane.UNUSED_CLIENT, CLOCK);

    var snapshot =
        new SnapshotCollector(leases, CLOCK, CLOCK)
            .collect(
                TargetMatcher.of(MemberSelector.ALL),
                List.of(member),
                NOT_PROBED,
                List.of(healing),
                nodeReader);

    assertThat(snapshot.leasesReadAt()).contains(NOW);
    assertThat(snapshot.nodes().getFirst().lease()).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"100, 20, 0", "100, 21, 1", "1000, 50, 0", "1000, 51, 1"})
  void allLeasesAreListedOnlyIfManyOfTheNodesHaveFailed(int nodes, int failed, int lists) {
    var members = new ArrayList<ObservedMember>();
    for (int i = 0; i < nodes; i++) {
      controlPlane.register("n" + i);
      controlPlane.renew("n" + i, Duration.ofSeconds(40), CLOCK);
      members.add(
          member("n" + i, i < failed ? ObservedMemberStatus.FAILED : ObservedMemberStatus.ALIVE));
    }

    var snapshot =
        new SnapshotCollector(new NodeLeaseTracker(ControlPlane.UNUSED_CLIENT, CLOCK), CLOCK, CLOCK)
            .collect(TargetMatcher.of(MemberSelector.ALL), members, SILENT, List.of(), nodeReader);

    assertThat(leaseLists).isEqualTo(lists);
    assertThat(snapshot.nodes())
        .filteredOn(node -> node.hasFailed() && node.lease().isPresent())
        .hasSize(failed);
  }

  /**
   * Most kubelets cannot renew their Leases, so neither can that of a node whose agent has crashed.
   */
  @Test
  void anApiServerThatMostLivingNodesDoNotReachIsNoEvidence() {
    var time = new AtomicReference<>(NOW);
    var clock = ((InstantSource) time::get).withZone(ZoneOffset.UTC);
    var leases = new NodeLeaseTracker(ControlPlane.UNUSED_CLIENT, clock);
    for (var node : List.of("n1", "n2", "n3")) {
      controlPlane.register(node);
      leases.observe(controlPlane.renew(node, Duration.ofSeconds(40), clock));
    }
    var members =
        List.of(
            member("n1", ObservedMemberStatus.FAILED),
            member("n2", ObservedMemberStatus.ALIVE),
            member("n3", ObservedMemberStatus.ALIVE));
    var snapshotCollector = new SnapshotCollector(leases, clock, clock);

    time.set(NOW.plusSeconds(60));
    var snapshot =
        snapshotCollector.collect(
            TargetMatcher.of(MemberSelector.ALL), members, SILENT, List.of(), nodeReader);
    assertThat(snapshot.leasesReadAt()).isEmpty();

    controlPlane.renew("n2", Duration.ofSeconds(40), clock);
    controlPlane.renew("n3", Duration.ofSeconds(40), clock);
    snapshot =
        snapshotCollector.collect(
            TargetMatcher.of(MemberSelector.ALL), members, SILENT, List.of(), nodeReader);
    assertThat(snapshot.leasesReadAt()).isPresent();
    assertThat(snapshot.nodes().getFirst().lease().orElseThrow().lastRenewal())
        .as("its kubelet tries again some seconds later")
        .isEqualTo(time.get());
  }

  @Test
  void theLeasesOfOtherClustersDoNotShowThatKubeletsReachTheApiServer() {
    var time = new AtomicReference<>(NOW);
    var clock = ((InstantSource) time::get).withZone(ZoneOffset.UTC);
    var leases = new NodeLeaseTracker(ControlPlane.UNUSED_CLIENT, clock);
    for (var node : List.of("n1", "n2", "dead", "other")) {
      controlPlane.register(node);
      leases.observe(controlPlane.renew(node, Duration.ofSeconds(40), clock));
    }
    for (int i = 0; i < 6; i++) {
      time.set(time.get().plusSeconds(5));
      leases.observe(controlPlane.renew("other", Duration.ofSeconds(40), clock));
    }
    var members =
        List.of(
            member("n1", ObservedMemberStatus.FAILED), member("n2", ObservedMemberStatus.ALIVE));

    var snapshot =
        new SnapshotCollector(leases, clock, clock)
            .collect(TargetMatcher.of(MemberSelector.ALL), members, SILENT, List.of(), nodeReader);

    assertThat(snapshot.leasesReadAt()).isEmpty();
    assertThat(leases.of("dead", Instant.MIN).orElseThrow().lastRenewal()).isEqualTo(NOW);
  }

  @Test
  void aLeaseThatWasQuietInAnOutageIsNoEvidenceWhenItsMemberFailsLater() {
    var time = new AtomicReference<>(NOW);
    var clock = ((InstantSource) time::get).withZone(ZoneOffset.UTC);
    var leases = new NodeLeaseTracker(ControlPlane.UNUSED_CLIENT, clock);
    for (var node : List.of("n1", "n2", "n3")) {
      controlPlane.register(node);
      leases.observe(controlPlane.renew(node, Duration.ofSeconds(40), clock));
    }
    var snapshotCollector = new SnapshotCollector(leases, clock, clock);
    time.set(NOW.plusSeconds(60));
    var well =
        List.of(
            member("n1", ObservedMemberStatus.ALIVE),
            member("n2", ObservedMemberStatus.ALIVE),
            member("n3", ObservedMemberStatus.ALIVE));
    snapshotCollector.collect(
        TargetMatcher.of(MemberSelector.ALL), well, SILENT, List.of(), nodeReader);

    leases.observe(controlPlane.renew("n2", Duration.ofSeconds(40), clock));
    leases.observe(controlPlane.renew("n3", Duration.ofSeconds(40), clock));
    var members = List.of(member("n1", ObservedMemberStatus.FAILED), well.get(1), well.get(2));
    var snapshot =
        snapshotCollector.collect(
            TargetMatcher.of(MemberSelector.ALL), members, SILENT, List.of(), nodeReader);

    assertThat(snapshot.leasesReadAt()).isPresent();
    assertThat(snapshot.nodes().getFirst().lease().orElseThrow().lastRenewal())
        .isEqualTo(time.get());
  }
}
