package io.kserf.operator.agents.membership;

import static io.kserf.operator.agents.membership.Views.alive;
import static io.kserf.operator.agents.membership.Views.failed;
import static io.kserf.operator.agents.membership.Views.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.operator.common.agents.AgentView;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PartitionsTest {
  @Test
  void agentsThatHoldEachOtherAliveAreOneCluster() {
    assertThat(
            clusters("a b", view("a", alive("a"), alive("b")), view("b", alive("a"), alive("b"))))
        .containsExactly(Set.of("a", "b"));
  }

  @Test
  void eachAgentThatHasNotJoinedIsAClusterOfItsOwn() {
    assertThat(clusters("a b", view("a", alive("a")), view("b", alive("b"))))
        .containsExactly(Set.of("a"), Set.of("b"));
  }

  @Test
  void theLargestClusterComesFirst() {
    assertThat(
            clusters(
                "a b c",
                view("a", alive("a"), failed("b"), failed("c")),
                view("b", alive("b"), alive("c"), failed("a")),
                view("c", alive("b"), alive("c"), failed("a"))))
        .containsExactly(Set.of("b", "c"), Set.of("a"));
  }

  @Test
  void oneThatHoldsAnotherAliveIsEnough() {
    assertThat(
            clusters("a b", view("a", alive("a"), alive("b")), view("b", alive("b"), failed("a"))))
        .containsExactly(Set.of("a", "b"));
  }

  @Test
  void anAgentWithoutAViewIsPlacedByTheViewsOfOthers() {
    assertThat(clusters("a b c", view("a", alive("a"), alive("b"))))
        .containsExactly(Set.of("a", "b"), Set.of("c"));
  }

  @Test
  void clustersThatShareAMemberAreOne() {
    assertThat(
            clusters("a b c", view("a", alive("a"), alive("c")), view("b", alive("b"), alive("c"))))
        .containsExactly(Set.of("a", "b", "c"));
  }

  private static List<Set<String>> clusters(String agents, AgentView... views) {
    return Partitions.of(Arrays.asList(agents.split(" ")), Arrays.asList(views)).stream()
        .<Set<String>>map(cluster -> cluster)
        .toList();
  }
}
