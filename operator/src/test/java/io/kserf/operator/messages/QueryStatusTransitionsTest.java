package io.kserf.operator.messages;

import static io.kserf.operator.cluster.members.SampleMembers.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.messages.SerfQuery;
import io.kserf.operator.agents.QueryProgress;
import io.kserf.operator.handler.Delivery;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class QueryStatusTransitionsTest {
  @Test
  void aQueryThatOnlyScriptsHaveAnsweredIsDelivered() {
    var delivered = deliveredAfterAnswersOf("a");

    assertThat(delivered.isTrue()).isTrue();
    assertThat(delivered.message()).contains("1 have answered");
  }

  @Test
  void aQueryThatNobodyHasAnsweredIsNotDelivered() {
    var delivered = deliveredAfterAnswersOf();

    assertThat(delivered.isTrue()).isFalse();
    assertThat(delivered.reason()).isEqualTo("NoHandler");
  }

  private static Condition deliveredAfterAnswersOf(String... answered) {
    var all = new TreeSet<>(List.of("a", "b"));
    var members =
        new QueryProgress(
            QueryProgress.State.OVER,
            all,
            all,
            new TreeSet<>(List.of(answered)),
            new TreeMap<>(),
            false);
    var noPods = new Delivery.Progress(true, Optional.empty(), List.of());
    return new QueryStatusTransitions(new SerfQuery(), 1, NOON)
        .progress(new SentMessage.Progress(NOON, Optional.empty(), Optional.of(members), noPods))
        .condition("Delivered")
        .orElseThrow();
  }
}
