package io.kserf.operator.cluster.workload;

import static io.kserf.operator.cluster.members.SampleMembers.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.cluster.Encryption;
import io.kserf.api.v1alpha1.cluster.Seeds;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatusBuilder;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.cluster.members.SampleMembers;
import io.kserf.operator.common.resources.ClusterNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The address of a node is its name; its zone is the name's first letter. */
class SeedListTest {
  @Test
  void nodesOfDifferentZonesAndTheExternalSeedsAreSeeds() {
    var cluster = cluster(new Seeds(List.of("vm.example.com"), 4));

    assertThat(choose(cluster, nodes("a1", "a2", "a3", "b1", "b2", "c1")))
        .containsExactly("a1:9747", "a2:9747", "b1:9747", "c1:9747", "vm.example.com");
  }

  @Test
  void thoseThatAreAliveComeFirst() {
    assertThat(seeds(2, nodes("a1", "a2", "b1"), gone("a1"))).containsExactly("a2:9747", "b1:9747");
  }

  @Test
  void whereTooFewAreAliveTheOthersFillUp() {
    assertThat(seeds(3, nodes("a1", "b1", "b2"), gone("a1"), gone("b1")))
        .containsExactly("a1:9747", "b1:9747", "b2:9747");
  }

  @Test
  void afterATotalOutageAllNodesAreSeedsStill() {
    assertThat(seeds(5, nodes("a1", "b1"), gone("a1"), gone("b1")))
        .containsExactly("a1:9747", "b1:9747");
  }

  @Test
  void aSeedStaysOneWhenAnotherNodeIsBack() {
    var cluster = cluster(new Seeds(List.of(), 2));
    cluster.setStatus(
        SerfClusterStatusBuilder.builder(SerfClusterStatus.empty())
            .seeds(List.of("a2:9747", "b1:9747"))
            .build());

    assertThat(choose(cluster, nodes("a1", "a2", "b1"))).containsExactly("a2:9747", "b1:9747");
  }

  @Test
  void anIpv6AddressIsBracketed() {
    var node = new ClusterNode("a", Optional.of("fd00::1"), Map.of(), List.of(), true, true);

    assertThat(choose(SampleMembers.cluster(), List.of(node))).containsExactly("[fd00::1]:9747");
  }

  @Test
  void aNodeWithoutAddressIsNoSeed() {
    var node = new ClusterNode("a", Optional.empty(), Map.of(), List.of(), true, true);

    assertThat(choose(SampleMembers.cluster(), List.of(node))).isEmpty();
  }

  private static List<String> seeds(int count, List<ClusterNode> nodes, ObservedMember... known) {
    return choose(cluster(new Seeds(List.of(), count)), nodes, known);
  }

  private static List<String> choose(
      SerfCluster cluster, List<ClusterNode> nodes, ObservedMember... known) {
    return new SeedList(cluster.getSpec(), nodes, Map.of())
        .choose(cluster, MemberList.of(List.of(known)));
  }

  private static SerfCluster cluster(Seeds seeds) {
    return SampleMembers.cluster(
        SampleMembers.spec(Map.of(), List.of(), seeds, Encryption.MANAGED));
  }

  private static ObservedMember gone(String name) {
    return member(name, ObservedMemberStatus.FAILED);
  }

  private static List<ClusterNode> nodes(String... names) {
    return List.of(names).stream()
        .map(
            name ->
                new ClusterNode(
                    name,
                    Optional.of(name),
                    Map.of(ClusterNode.ZONE_LABEL, name.substring(0, 1)),
                    List.of(),
                    true,
                    true))
        .toList();
  }
}
