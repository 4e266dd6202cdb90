package io.kserf.operator.kubernetes.watches;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Taint;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TrimmedItemStoreTest {
  @Test
  void aNodeKeepsWhatHealingReads() {
    var node =
        new NodeBuilder()
            .withNewMetadata()
            .withLabels(Map.of("zone", "x"))
            .withAnnotations(Map.of("healing.kserf.io/a", "1", "wanted", "2", "other", "3"))
            .endMetadata()
            .withNewSpec()
            .withUnschedulable(true)
            .withPodCIDR("10.1.0.0/24")
            .addNewTaint("NoSchedule", "gpu", null, "yes")
            .endSpec()
            .withNewStatus()
            .withConditions(condition("Ready"), condition("Wanted"), condition("Other"))
            .endStatus()
            .build();

    TrimmedItemStore.ofNodes(Set.of("wanted"), Set.of("Wanted")).put("a", node);

    assertThat(node.getMetadata().getLabels()).containsOnlyKeys("zone");
    assertThat(node.getMetadata().getAnnotations())
        .containsOnlyKeys("healing.kserf.io/a", "wanted");
    assertThat(node.getSpec().getUnschedulable()).isTrue();
    assertThat(node.getSpec().getPodCIDR()).isNull();
    assertThat(node.getSpec().getTaints()).extracting(Taint::getKey).containsExactly("gpu");
    assertThat(node.getStatus().getConditions())
        .extracting(NodeCondition::getType, NodeCondition::getStatus, NodeCondition::getMessage)
        .containsExactly(
            tuple("Ready", "True", "text"),
            tuple("Wanted", "True", "text"),
            tuple("Other", "True", null));
  }

  private static NodeCondition condition(String type) {
    var condition = new NodeCondition();
    condition.setType(type);
    condition.setStatus("True");
    condition.setMessage("text");
    return condition;
  }
}
