package io.kserf.operator.agents.membership;

import static io.kserf.operator.agents.membership.Views.alive;
import static io.kserf.operator.agents.membership.Views.failed;
import static io.kserf.operator.agents.membership.Views.seen;
import static io.kserf.operator.agents.membership.Views.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.common.agents.AgentView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class ClusterViewTest {
  @Test
  void agentsThatAgreeGiveWhatEachOfThemSees() {
    var view =
        ClusterView.merge(
            List.of(view("a", alive("a"), failed("b")), view("c", alive("a"), failed("b"))));

    assertThat(view.members().keySet()).containsOnly("a", "b");
    assertThat(view.isAlive("a")).isTrue();
    assertThat(view.isAlive("b")).isFalse();
    assertThat(view.disputed()).isEmpty();
    assertThat(view.voters()).containsExactly("a", "c");
  }

  @Test
  void aMemberThatAgentsReportDifferentlyIsDisputed() {
    var view =
        ClusterView.merge(
            List.of(view("a", alive("a"), alive("b")), view("b", failed("a"), alive("b"))));

    assertThat(view.disputed()).containsExactly("a");
    assertThat(view.isAlive("a")).isTrue();
  }

  @Test
  void aFreshAgentThatKnowsOnlyItselfDoesNotHideTheOthers() {
    var view =
        ClusterView.merge(
            List.of(
                view("a", alive("a"), alive("b")),
                view("b", alive("a"), alive("b")),
                view("c", alive("c"))));

    assertThat(view.members().keySet()).containsOnly("a", "b");
    assertThat(view.disputed()).containsExactly("a", "b", "c");
  }

  @Test
  void withoutAnAnswerNothingIsKnown() {
    assertThat(ClusterView.merge(List.of()).isUnknown()).isTrue();
    assertThat(ClusterView.merge(List.of(view("a"))).isUnknown()).isFalse();
  }

  @Property
  void mergingInAnyOrderGivesTheSameView(
      @ForAll("views") List<AgentView> views, @ForAll Random random) {
    var shuffled = new ArrayList<>(views);
    Collections.shuffle(shuffled, random);

    assertThat(ClusterView.merge(shuffled)).isEqualTo(ClusterView.merge(views));
  }

  @Provide
  Arbitrary<List<AgentView>> views() {
    var member =
        Combinators.combine(
                Arbitraries.of("a", "b", "c", "d"), Arbitraries.of(ObservedMemberStatus.class))
            .as((name, status) -> seen(name, status));
    return member
        .list()
        .ofMaxSize(6)
        .list()
        .ofMinSize(1)
        .ofMaxSize(5)
        .map(
            lists ->
                IntStream.range(0, lists.size())
                    .mapToObj(i -> AgentView.of("agent-" + i, lists.get(i)))
                    .toList());
  }
}
