package io.kserf.healing.actions.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.Fence.PlugSource;
import io.kserf.healing.Healings;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlugsTest {
  @ParameterizedTest
  @CsvSource({
    "PROVIDER_ID, aws:///zone/i-0a, i-0a",
    "PROVIDER_ID, gce://project/zone/n1, n1",
    "NODE_NAME, aws:///zone/i-0a, n1",
    "NODE_NAME, , n1"
  })
  void thePlugIsTheNameOrTheEndOfTheProviderId(PlugSource source, String id, String plug) {
    var plugs = new Plugs(List.of(node("n1", id), node("n2", null)));
    assertThat(plugs.of("n1", source)).isEqualTo(new Plugs.Plug(plug));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"x://", "x://a,b", "x://a\n", "x://a b", "x://-a", "x://a*", "x://$(A)"})
  void aPlugIsASingleIdentifier(String id) {
    assertThat(new Plugs(List.of(node("n1", id))).of("n1", PlugSource.PROVIDER_ID))
        .isInstanceOf(Plugs.Refused.class);
  }

  @ParameterizedTest
  @CsvSource({
    "PROVIDER_ID, n2, aws:///other/I-0A",
    "PROVIDER_ID, i-0a, ",
    "NODE_NAME, renamed, aws:///zone/i-0a",
    "NODE_NAME, n1.example.org, "
  })
  void aMachineThatTwoNodesClaimIsRefused(PlugSource source, String other, String otherId) {
    var plugs = new Plugs(List.of(node("n1", "aws:///zone/i-0a"), node(other, otherId)));
    assertThat(plugs.of("n1", source)).asString().contains("Node " + other + " also claims");
  }

  private static Node node(String name, String providerId) {
    var node = Healings.alive(name, Instant.EPOCH).node();
    node.getSpec().setProviderID(providerId);
    return node;
  }
}
