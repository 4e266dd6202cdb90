package io.kserf.operator.messages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.common.MemberSelector;
import io.kserf.api.v1alpha1.messages.MessageSpec;
import io.kserf.api.v1alpha1.messages.SerfEventSpecBuilder;
import io.kserf.api.v1alpha1.messages.SerfQuerySpecBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The messages are in the namespace shop, and their name has five bytes. */
class PayloadTest {
  @ParameterizedTest
  @CsvSource({", 507", "shop, 507", "kserf-system, 16384"})
  void theLimitOfAnEventDependsOnItsPath(String clusterNamespace, int largest) {
    var event =
        SerfEventSpecBuilder.builder()
            .clusterRef(new ClusterRef(clusterNamespace, "fleet"))
            .name("purge")
            .build();

    assertThat(refusalAbove(largest, event)).contains("512 bytes", "16384 bytes");
  }

  @ParameterizedTest
  @CsvSource({", 1019", "shop, 1019", "kserf-system, 16384"})
  void theLimitOfAQueryDependsOnItsPath(String clusterNamespace, int largest) {
    var query =
        SerfQuerySpecBuilder.builder()
            .clusterRef(new ClusterRef(clusterNamespace, "fleet"))
            .name("state")
            .build();

    assertThat(refusalAbove(largest, query)).contains("1024 bytes", "16384 bytes");
  }

  @Test
  void aGossipedEventWithAMemberSelectorMustFitIntoAQuery() {
    var selector = new MemberSelector(Map.of("a", "ä".repeat(250)), List.of("n".repeat(98)));
    var event =
        SerfEventSpecBuilder.builder()
            .clusterRef(new ClusterRef("shop", "fleet"))
            .name("purge")
            .memberSelector(selector)
            .build();

    assertThat(refusalAbove(419, event)).contains("1025 bytes", "travels as a query");
  }

  private static String refusalAbove(int largest, MessageSpec message) {
    assertThat(Payload.sizeProblem(message, "shop", new byte[largest])).isEmpty();
    return Payload.sizeProblem(message, "shop", new byte[largest + 1]).orElseThrow().message();
  }
}
