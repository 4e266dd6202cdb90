package io.kserf.operator.common.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.members.ObservedFailureCause;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostMachinesTest {
  /** One observer for each state: alive, unreachable, failed, or the cause of a failure. */
  private static List<AgentView> views(String states) {
    return Stream.of(states.split(" ")).map(LostMachinesTest::view).toList();
  }

  private static AgentView view(String state) {
    boolean isAlive = state.equals("alive") || state.equals("unreachable");
    var member =
        new MemberObservation(
            "lost",
            "10.0.0.1:7946",
            isAlive ? ObservedMemberStatus.ALIVE : ObservedMemberStatus.FAILED,
            isAlive || state.equals("failed") ? null : ObservedFailureCause.valueOf(state),
            Map.of(),
            state.equals("unreachable"));
    return AgentView.of("observer", List.of(member));
  }

  @ParameterizedTest
  @CsvSource({
    "alive alive,             false, false",
    "unreachable alive,       true,  false",
    "unreachable unreachable, true,  false",
    "UNREACHABLE alive,       true,  false",
    "UNREACHABLE failed,      true,  true",
    "UNREACHABLE HUNG,        true,  false",
    "CRASHED CRASHED,         false, false",
  })
  void oneObserverRaisesASuspicionAndAllMustConfirm(
      String states, boolean isSuspected, boolean isGone) {
    assertThat(LostMachines.suspected(List.of("lost", "other"), views(states)))
        .isEqualTo(isSuspected ? List.of("lost") : List.of());
    assertThat(LostMachines.isGone("lost", views(states))).isEqualTo(isGone);
  }

  @Test
  void aNodeThatNoObserverListsIsNotGone() {
    assertThat(LostMachines.isGone("other", views("failed"))).isFalse();
  }
}
