package io.kserf.operator.kubernetes.watches;

import static io.kserf.operator.cluster.members.SampleMembers.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpec;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpecBuilder;
import io.kserf.api.v1alpha1.common.LabelExpression;
import io.kserf.api.v1alpha1.common.LabelExpression.Operator;
import io.kserf.api.v1alpha1.common.LabelSelector;
import io.kserf.api.v1alpha1.common.Toleration;
import io.kserf.operator.common.resources.ClusterNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClusterNodeTest {
  private static final Node PLAIN = node("b", "10.0.0.2");

  private static final Node WINDOWS =
      node(
          "w",
          "10.0.0.9",
          node -> node.editMetadata().addToLabels("kubernetes.io/os", "windows").endMetadata());

  private static final Node TAINTED =
      node(
          "a",
          "10.0.0.1",
          node -> node.editSpec().addNewTaint("NoSchedule", "gpu", null, "yes").endSpec());

  private static final Node UNREACHABLE =
      node(
          "c",
          "10.0.0.3",
          node ->
              node.editSpec()
                  .addNewTaint("NoExecute", "node.kubernetes.io/unreachable", null, null)
                  .endSpec());

  @Test
  void byDefaultEveryLinuxNodeTakesPartWhateverItsTaints() {
    assertThat(names(SerfClusterSpec.defaults())).containsExactly("a", "b", "c");
  }

  @Test
  void aNodeIsReadyUnlessItsConditionSaysOtherwise() {
    var notReady =
        new NodeBuilder(TAINTED)
            .editStatus()
            .addNewCondition()
            .withType("Ready")
            .withStatus("False")
            .endCondition()
            .endStatus()
            .build();

    assertThat(select(SerfClusterSpec.defaults(), List.of(notReady, PLAIN)))
        .extracting(ClusterNode::ready)
        .containsExactly(false, true);
  }

  @Test
  void aNodeWithoutRoomForAnyPodRunsNoAgent() {
    var virtual =
        node(
            "v",
            "10.0.0.4",
            node -> node.editStatus().addToAllocatable("pods", new Quantity("0")).endStatus());

    assertThat(select(SerfClusterSpec.defaults(), List.of(virtual, PLAIN)))
        .extracting(ClusterNode::name)
        .containsExactly("b");
  }

  @Test
  void anEmptySelectorTakesEveryNode() {
    assertThat(names(nodes(new LabelSelector(Map.of(), List.of()))))
        .containsExactly("a", "b", "c", "w");
  }

  @Test
  void expressionsNarrowTheChoice() {
    var notLinux = new LabelExpression("kubernetes.io/os", Operator.NOT_IN, List.of("linux"));
    var noZone = new LabelExpression("zone", Operator.DOES_NOT_EXIST, List.of());
    var zone = new LabelExpression("zone", Operator.EXISTS, List.of());
    var linux = new LabelExpression("kubernetes.io/os", Operator.IN, List.of("linux", "other"));

    assertThat(names(nodes(new LabelSelector(Map.of(), List.of(notLinux, noZone)))))
        .containsExactly("w");
    assertThat(names(nodes(new LabelSelector(Map.of(), List.of(zone))))).isEmpty();
    assertThat(names(nodes(new LabelSelector(Map.of(), List.of(linux)))))
        .containsExactly("a", "b", "c");
  }

  @Test
  void withoutATolerationATaintedNodeIsLeftOutButAnUnreachableOneIsNot() {
    assertThat(names(placement(LabelSelector.LINUX, List.of()))).containsExactly("b", "c");
  }

  /** Pods that do not tolerate this taint are deleted, and their volumes are detached by force. */
  @Test
  void withoutATolerationANodeThatIsOutOfServiceIsLeftOut() {
    var outOfService =
        node(
            "o",
            "10.0.0.4",
            node ->
                node.editSpec()
                    .addNewTaint("NoExecute", "node.kubernetes.io/out-of-service", null, "yes")
                    .endSpec());

    assertThat(select(placement(LabelSelector.LINUX, List.of()), List.of(outOfService))).isEmpty();
    assertThat(select(SerfClusterSpec.defaults(), List.of(outOfService))).hasSize(1);
  }

  @Test
  void aTolerationMatchesByKeyValueAndEffect() {
    assertThat(names(tolerating("gpu", Toleration.Operator.EQUAL, "yes"))).contains("a");
    assertThat(names(tolerating("gpu", Toleration.Operator.EQUAL, "no"))).doesNotContain("a");
    assertThat(names(tolerating("gpu", Toleration.Operator.EXISTS, null))).contains("a");
    assertThat(names(tolerating("cpu", Toleration.Operator.EXISTS, null))).doesNotContain("a");
  }

  @Test
  void anEmptyKeyWithOperatorExistsToleratesEveryTaint() {
    assertThat(names(tolerating("", Toleration.Operator.EXISTS, null))).contains("a");
  }

  @Test
  void anAddressIsTheFirstInternalOneAsForItsPods() {
    assertThat(select(SerfClusterSpec.defaults(), List.of(PLAIN)).getFirst().address())
        .contains("10.0.0.2");
    var dual =
        node(
            "d",
            "fd00::2",
            node -> node.editStatus().addNewAddress("10.0.0.2", "InternalIP").endStatus());
    assertThat(select(SerfClusterSpec.defaults(), List.of(dual)).getFirst().address())
        .contains("fd00::2");
    var outside =
        node(
            "o",
            "",
            node ->
                node.editStatus()
                    .withAddresses(new NodeAddress("2001:db8::1", "ExternalIP"))
                    .endStatus());
    assertThat(select(SerfClusterSpec.defaults(), List.of(outside)).getFirst().address())
        .contains("2001:db8::1");
    var withoutAddress = node("n", "", node -> node.editStatus().withAddresses().endStatus());
    assertThat(select(SerfClusterSpec.defaults(), List.of(withoutAddress)).getFirst().address())
        .isEmpty();
  }

  /** From the nodes as the reconciler reads them. */
  private static List<ClusterNode> select(SerfClusterSpec placement, List<Node> nodes) {
    var store = TrimmedItemStore.ofNodes(Set.of(), Set.of());
    nodes.forEach(node -> store.put(node.getMetadata().getName(), new NodeBuilder(node).build()));
    return ClusterNode.select(
        placement, store.values().map(TrimmedItemStore::clusterNode).toList());
  }

  private static SerfClusterSpec nodes(LabelSelector selector) {
    return placement(selector, List.of(Toleration.EVERYTHING));
  }

  private static SerfClusterSpec tolerating(
      String key, Toleration.Operator operator, @Nullable String value) {
    return placement(
        LabelSelector.LINUX, List.of(new Toleration(key, operator, value, null, null)));
  }

  private static List<String> names(SerfClusterSpec wanted) {
    return select(wanted, List.of(WINDOWS, UNREACHABLE, PLAIN, TAINTED)).stream()
        .map(ClusterNode::name)
        .toList();
  }

  private static SerfClusterSpec placement(LabelSelector selector, List<Toleration> tolerations) {
    return SerfClusterSpecBuilder.builder().nodeSelector(selector).tolerations(tolerations).build();
  }
}
