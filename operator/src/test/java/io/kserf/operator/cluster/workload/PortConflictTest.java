package io.kserf.operator.cluster.workload;

import static io.kserf.operator.cluster.members.SampleMembers.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.cluster.Ports;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpec;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpecBuilder;
import io.kserf.api.v1alpha1.cluster.Spectate;
import io.kserf.api.v1alpha1.common.LabelSelector;
import io.kserf.operator.cluster.members.SampleMembers;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PortConflictTest {
  private static final List<ClusterNode> NODES =
      List.of(ClusterNode.of(node("a", "10.0.0.1")), ClusterNode.of(node("b", "10.0.0.2")));

  private final SerfCluster old = cluster("old", "2026-01-01T00:00:00Z", Ports.DEFAULT, Map.of());
  private final SerfCluster young =
      cluster("young", "2026-01-02T00:00:00Z", Ports.DEFAULT, Map.of());

  @Test
  void theYoungerOfTwoReportsWhichPortsOnWhichNodeAreTaken() {
    var problem = clash(young, old, young).orElseThrow();

    assertThat(problem.reason()).isEqualTo("PortsTaken");
    assertThat(problem.message()).contains("here/old", "7373", "node a", "spec.ports");
  }

  @Test
  void theOlderKeepsItsPorts() {
    assertThat(clash(old, old, young)).isEmpty();
  }

  @Test
  void otherPortsDoNotClash() {
    var apart =
        cluster("apart", "2026-01-02T00:00:00Z", new Ports(8946, 8373, 8746, 9748, 9749), Map.of());

    assertThat(clash(apart, old, apart)).isEmpty();
  }

  @Test
  void anyTwoPortsMayClash() {
    var crossed =
        cluster(
            "crossed", "2026-01-02T00:00:00Z", new Ports(8946, 9747, 8746, 9748, 9749), Map.of());

    assertThat(clash(crossed, old, crossed).orElseThrow().message()).contains("port 9747");
  }

  @Test
  void otherNodesDoNotClash() {
    var elsewhere =
        cluster("elsewhere", "2026-01-02T00:00:00Z", Ports.DEFAULT, Map.of("cluster", "other"));

    assertThat(clash(elsewhere, old, elsewhere)).isEmpty();
  }

  @Test
  void anExternalClusterTakesNoPorts() {
    var external = new Spectate(List.of("consul:8301"), null, null);
    old.setSpec(SerfClusterSpecBuilder.builder(old.getSpec()).spectate(external).build());

    assertThat(clash(young, old, young)).isEmpty();
  }

  @Test
  void aClusterThatIsBeingDeletedGivesItsPortsUp() {
    old.getMetadata().setDeletionTimestamp("2026-01-03T00:00:00Z");

    assertThat(clash(young, old, young)).isEmpty();
  }

  private static Optional<Problem> clash(SerfCluster cluster, SerfCluster... all) {
    return PortConflict.of(cluster, Stream.of(all), NODES);
  }

  private static SerfCluster cluster(
      String name, String created, Ports ports, Map<String, String> labels) {
    var cluster =
        SampleMembers.cluster(
            SerfClusterSpecBuilder.builder(SerfClusterSpec.defaults())
                .ports(ports)
                .nodeSelector(new LabelSelector(labels, List.of()))
                .build());
    cluster.getMetadata().setName(name);
    cluster.getMetadata().setCreationTimestamp(created);
    return cluster;
  }
}
